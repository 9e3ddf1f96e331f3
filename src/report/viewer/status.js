// Draws the Overview of src/runtime/node/overview.ts. Names and messages come from users and agents: they only ever become text nodes.

const pollMs = 2000
const timeoutMs = 5000
const stale = document.querySelector('#stale')
/** What each element shows, as JSON: redrawing what has not changed would drop a selection in it. */
const drawn = new WeakMap()
let answered

function element(name, ...children) {
  const made = document.createElement(name)
  made.append(...children)
  return made
}

function cell(name, value) {
  if (typeof value === 'string') return element(name, value)
  return Object.assign(element(name, value.text), { className: value.tone })
}

function update(target, value, childrenOf) {
  const json = JSON.stringify(value)
  if (drawn.get(target) === json) return
  drawn.set(target, json)
  target.replaceChildren(...childrenOf(value))
}

function tableOf({ title, columns, rows }) {
  const row = (name, cells) => element('tr', ...cells.map(one => cell(name, one)))
  const body = element('tbody')
  for (const cells of rows) body.append(row('td', cells))
  return [element('h2', title), element('table', element('thead', row('th', columns)), body)]
}

function draw({ title, summary, notes, tables }) {
  document.title = `${title}: ${summary[0].text} – Muster`
  update(document.querySelector('h1'), `Muster on ${title}`, text => [text])
  update(document.querySelector('#summary'), summary, all => all.map(one => cell('span', one)))
  update(document.querySelector('#notes'), notes, all => all.map(one => element('li', one)))
  const main = document.querySelector('main')
  while (main.children.length > tables.length) main.lastChild.remove()
  for (const [i, table] of tables.entries()) {
    const section = main.children[i] ?? main.appendChild(element('section'))
    section.ariaLabel = table.title
    update(section, table, tableOf)
  }
}

async function poll() {
  try {
    const response = await fetch('overview.json', { signal: AbortSignal.timeout(timeoutMs) })
    if (!response.ok) throw new Error(await response.text())
    draw(await response.json())
    answered = new Date()
    stale.hidden = true
  } catch {
    const since = answered ? ` This is its status of ${answered.toISOString().slice(11, 19)} UTC.` : ''
    update(stale, `The node does not answer.${since}`, text => [text])
    stale.hidden = false
    document.title = 'No answer – Muster'
  }
  document.body.classList.toggle('stale', !stale.hidden)
  setTimeout(poll, pollMs)
}

poll()
