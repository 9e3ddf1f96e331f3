// Filters the rows of an incident's timeline. The page is complete without it.
const by = id => document.getElementById(id)
const rows = [...document.querySelectorAll('.row')].map(row => ({
  row,
  text: row.textContent.toLowerCase(),
  linked: row.querySelector('.linked') !== null,
}))

function filter() {
  const words = by('search').value.toLowerCase().split(/\s+/)
  const chains = by('chains').checked
  for (const { row, text, linked } of rows) row.hidden = (chains && !linked) || !words.every(one => text.includes(one))
  const shown = rows.filter(({ row }) => !row.hidden).length
  by('count').textContent = `${shown} of ${rows.length} events`
  by('rows').classList.toggle('filtered', shown < rows.length)
}
by('search').addEventListener('input', filter)
by('chains').addEventListener('change', filter)

// A link leads to its event even if a filter hides it.
by('answers').addEventListener('click', ({ target }) => {
  if (!target.hash || !by(target.hash.slice(1)).hidden) return
  by('search').value = ''
  filter()
})

const root = document.documentElement
root.dataset.theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
by('theme').addEventListener('click', () => {
  root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark'
})

filter()
// The timeline opens where the first answer begins, or else at its end.
const first = document.querySelector('.answer a[href]')
// Below a timeline they are out of sight, and measuring them would delay it.
if (!location.hash && !by('summary'))
  by('scroll').scrollTop = first ? by(first.hash.slice(1)).offsetTop - 90 : by('scroll').scrollHeight
