// The selection, the filters and the keys of the diagram. It follows viewer.js in the same script.

// ------------------------------------------------------------------ one step

function choose(i, move = true) {
  chosen = Math.max(-1, Math.min(story.steps.length - 1, i))
  const place = places.get(chosen) ?? (chosen < 0 ? 0 : undefined)
  if (move && place !== undefined) {
    const top = place * rowHeight
    if (top < scroll.scrollTop + rowHeight) scroll.scrollTop = Math.max(0, top - 2 * rowHeight)
    else if (top > scroll.scrollTop + scroll.clientHeight - 3 * rowHeight)
      scroll.scrollTop = top - scroll.clientHeight + 4 * rowHeight
  }
  if (parent === window) history.replaceState(null, '', `#step=${chosen + 1}`)
  draw()
  panel()
}

/** To the next step that is drawn, in one direction. */
function move(by_) {
  const place = places.get(chosen)
  const next = place === undefined ? rows.findIndex(i => i > chosen) : place + by_
  if (chosen < 0 && by_ > 0) choose(rows[0] ?? -1)
  else if (rows[next] !== undefined) choose(rows[next])
  else if (next < 0) choose(-1)
}

function html(name, text, ...inside) {
  const made = document.createElement(name)
  if (text !== undefined) made.textContent = text
  made.append(...inside)
  return made
}

function panel() {
  const step = story.steps[chosen]
  const found = [html('h2', step ? `${chosen + 1}. ${step.text}` : 'Before the first step')]
  if (step?.rejection) found.push(Object.assign(html('p', `Rejected: ${step.rejection}`), { className: 'rejection' }))
  // A simulated run counts from 0, and a real one from 1970.
  if (step?.time !== undefined)
    found.push(
      html(
        'p',
        `${step.event === undefined ? '' : `event ${step.event}, `}at ${step.time > 1e12 ? new Date(step.time).toJSON() : `${step.time} ms`}`,
      ),
    )
  if (step?.takes)
    found.push(
      html(
        'p',
        `${step.kind === 'lose' ? 'lost' : 'taken'}: ${step.takes.name}${step.takes.sent >= 0 ? `, sent in step ${step.takes.sent + 1}` : ', sent before step 1'}`,
      ),
    )
  if (step?.network) found.push(html('p', `network: ${step.network}`))
  if (step && step.changes.length > 0)
    found.push(html('h2', 'State changes'), html('ul', undefined, ...step.changes.map(one => html('li', one))))
  if (step && step.sends.length > 0)
    found.push(
      html('h2', 'Messages sent'),
      html(
        'ul',
        undefined,
        ...step.sends.map(one => html('li', `to ${story.names?.[one.to] ?? story.nodes[one.to]}: ${one.name}`)),
      ),
    )
  for (const node of lanes()) found.push(nodePanel(node, step))
  by('step').replaceChildren(...found)
  by('said').textContent = step ? `step ${chosen + 1}: ${step.text}` : 'before the first step'
}

function nodePanel(node, step) {
  const [now, before] = [pictureAt(node, chosen), fieldsAt(node, chosen - 1)]
  const details = html('details')
  const violates = story.property !== undefined && chosen === story.steps.length - 1
  details.open = violates || (step === undefined ? node === 0 : step.pictures.some(one => one.node === node))
  const state = now.up ? now.phase : now.unknown ? 'not recorded' : 'down'
  details.append(html('summary', `${nameOf(node)}${state ? `: ${state}` : ''}`))
  const table = html('table')
  for (const [name, value] of Object.entries(fieldsAt(node, chosen))) {
    const row = html('tr', undefined, html('td', name), html('td', value))
    if (before[name] !== value) row.className = 'changed'
    table.append(row)
  }
  details.append(table)
  return details
}

// ------------------------------------------------------------------ searching and filtering

function matches(step) {
  if (query === '') return false
  return [step.text, ...step.changes, step.takes?.name ?? ''].some(text => text.toLowerCase().includes(query))
}
function nextMatch(by_) {
  const at = rows.indexOf(chosen)
  for (let n = 1; n <= rows.length; n++) {
    const i = rows[(at + by_ * n + rows.length * 2) % rows.length]
    if (i !== undefined && matches(story.steps[i])) return choose(i)
  }
}

function boxes(id, names, set, label) {
  const field = by(id)
  if (names.length < 2) field.hidden = true
  for (const [key, name] of names) {
    const box = html('input')
    box.type = 'checkbox'
    box.checked = true
    box.addEventListener('change', () => {
      if (box.checked) set.add(key)
      else set.delete(key)
      filter()
      panel()
    })
    field.append(html('label', undefined, box, ` ${name}`))
  }
  field.querySelector('legend').textContent = label
}

// ------------------------------------------------------------------ the page

by('title').textContent = story.title
by('what').textContent =
  story.property === undefined ? (story.text ?? '') : `${story.property} is violated: ${story.text}`
by('what').append(...(story.remarks ?? []).map(one => html('div', one)))
boxes(
  'nodes',
  story.nodes.map((id, i) => [i, story.names?.[i] ?? String(id)]),
  shown.nodes,
  'nodes',
)
boxes(
  'kinds',
  kinds.map(one => [one, one]),
  shown.kinds,
  'messages',
)
by('legend').append(
  ...phases.map(phase => {
    const dot = html('i')
    dot.style.background = color(phase)
    return html('span', undefined, dot, phase)
  }),
)
scroll.addEventListener('scroll', () => requestAnimationFrame(draw))
addEventListener('resize', draw)
by('search').addEventListener('input', event => {
  query = event.target.value.trim().toLowerCase()
  draw()
})
by('search').addEventListener('keydown', event => {
  if (event.key === 'Enter') nextMatch(event.shiftKey ? -1 : 1)
  if (event.key === 'Escape') scroll.focus()
  event.stopPropagation()
})
by('theme').addEventListener('click', theme)
by('help').addEventListener('click', () => by('keys').showModal())
addEventListener('keydown', event => {
  if (event.target instanceof HTMLInputElement && event.target.type !== 'checkbox') return
  if (event.ctrlKey || event.metaKey || event.altKey || by('keys').open) return
  const page = Math.max(1, Math.floor(scroll.clientHeight / rowHeight) - 3)
  const does = {
    ArrowDown: () => move(1),
    j: () => move(1),
    ArrowRight: () => move(1),
    ArrowUp: () => move(-1),
    k: () => move(-1),
    ArrowLeft: () => move(-1),
    Home: () => choose(-1),
    End: () => choose(rows.at(-1) ?? -1),
    PageDown: () => choose(rows[Math.min(rows.length - 1, (places.get(chosen) ?? -1) + page)] ?? -1),
    PageUp: () => choose(rows[(places.get(chosen) ?? 0) - page] ?? -1),
    n: () => nextMatch(1),
    N: () => nextMatch(-1),
    '/': () => by('search').focus(),
    t: theme,
    '?': () => by('keys').showModal(),
  }[event.key]
  if (!does) return
  event.preventDefault()
  does()
})
function theme() {
  const root = document.documentElement
  root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark'
}
document.documentElement.dataset.theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
filter()
by('what').classList.toggle('note', story.property === undefined)
/** The page of a history embeds this one, and opens it on an event of a node, or else on the step that the node took at a time. */
window.showStep = ({ at, node, index }) => {
  const own = rows.filter(i => story.nodes[story.steps[i].at] === node)
  const distance = i => Math.abs(story.steps[i].time - at)
  const isLater = i => story.steps[i].time >= at - 0.001
  // Each start of a node numbers its events from 0.
  const [exact] = own
    .filter(i => story.steps[i].event === index && distance(i) < 1000)
    .sort((a, b) => distance(a) - distance(b))
  choose(
    (index === undefined ? undefined : exact) ??
      own.find(i => isLater(i) && distance(i) <= 1) ??
      rows.find(isLater) ??
      rows.at(-1) ??
      -1,
  )
  scroll.scrollTop = Math.max(0, (places.get(chosen) ?? 0) * rowHeight - scroll.clientHeight / 3)
  scroll.focus()
}
// A counterexample opens on its last step, where the property is violated, and a rejected trace on its step.
const opening = story.property === undefined ? story.steps.findIndex(one => one.rejection) + 1 : story.steps.length
const chooseLinked = () => choose(Number(/step=(\d+)/.exec(location.hash)?.[1] ?? opening) - 1)
addEventListener('hashchange', chooseLinked)
chooseLinked()
scroll.focus()
