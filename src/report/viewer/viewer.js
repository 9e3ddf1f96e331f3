// biome-ignore-all lint/correctness/noUnusedVariables lint/style/useConst: viewer-controls.js follows in the same script
// Draws the story that stands in the page as a diagram of space and time. Only what can be seen is drawn, so that thousands
// of steps scroll as smoothly as ten.
const story = JSON.parse(document.getElementById('story').textContent)
const rowHeight = 24
const laneWidth = 112
const gutter = 58
const textWidth = 420
/** The label of a phase stands to the right of its line, and the last one needs room before the text. */
const labelRoom = 44
/** Colours that people who see colours differently tell apart (Okabe and Ito); the phase's name stands beside each. */
const palette = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#f0e442', '#7f7f7f']

const by = id => document.getElementById(id)
const scroll = by('scroll')
const svg = by('picture')
const phases = [
  ...new Set([...story.start, ...story.steps.flatMap(step => step.pictures)].map(one => one.phase)),
].filter(Boolean)
const kinds = [...new Set(story.steps.flatMap(step => (step.takes ? [kindOf(step.takes.name)] : [])))].sort()
const shown = { nodes: new Set(story.nodes.map((_, i) => i)), kinds: new Set(kinds) }
let rows = []
let chosen = -1
let query = ''

/** By node, the pictures it had and from which step on. */
const histories = story.nodes.map((_, node) => [
  { from: -1, picture: story.start[node] },
  ...story.steps.flatMap((step, i) =>
    step.pictures.filter(one => one.node === node).map(picture => ({ from: i, picture })),
  ),
])

function pictureAt(node, step) {
  const history = histories[node]
  let [low, high] = [0, history.length - 1]
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (history[middle].from <= step) low = middle
    else high = middle - 1
  }
  return history[low].picture
}

function fieldsAt(node, step) {
  let fields = {}
  for (const { from, picture } of histories[node])
    if (from <= Math.max(step, -1)) fields = Object.assign(picture.partial ? fields : {}, picture.fields)
  return fields
}

function kindOf(name) {
  return name.replace(/\(.*$/s, '')
}
function nameOf(node) {
  return story.names?.[node] ?? `node ${story.nodes[node]}`
}
const ruler = document.createElement('canvas').getContext('2d')
ruler.font = '12px system-ui, sans-serif'
/** Shortens a text to a width, so that it runs into no other. */
function fitted(text, width) {
  let shown = text.slice(0, 400)
  while (shown.length > 1 && ruler.measureText(`${shown}…`).width > width) shown = shown.slice(0, shown.length * 0.95)
  return shown === text ? text : `${shown}…`
}
function color(phase) {
  return palette[phases.indexOf(phase) % palette.length] ?? 'var(--down)'
}
function lanes() {
  return story.nodes.flatMap((_, i) => (shown.nodes.has(i) ? [i] : []))
}
function laneAt(node) {
  return gutter + lanes().indexOf(node) * laneWidth + laneWidth / 2
}

/** Which steps are drawn at all, after the filters. */
function filter() {
  rows = story.steps.flatMap((step, i) => {
    const hidden = step.at !== undefined && !shown.nodes.has(step.at)
    const silent = step.takes && !shown.kinds.has(kindOf(step.takes.name))
    return hidden || silent ? [] : [i]
  })
  places = new Map(rows.map((step, place) => [step, place]))
  by('space').style.height = `${(rows.length + 1) * rowHeight}px`
  by('space').style.minWidth = `${gutter + lanes().length * laneWidth + textWidth}px`
  by('count').textContent = `${rows.length} of ${story.steps.length} steps`
  heads()
  draw()
}
let places = new Map()

function element(name, attributes, text) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value)
  if (text !== undefined) made.textContent = text
  return made
}

function heads() {
  const head = by('headings')
  head.replaceChildren()
  const width = gutter + lanes().length * laneWidth + textWidth
  head.setAttribute('width', width)
  for (const node of lanes())
    head.append(
      element('text', { x: laneAt(node), y: 18, 'text-anchor': 'middle' }, fitted(nameOf(node), laneWidth - 8)),
    )
}

function y(place) {
  return place * rowHeight + rowHeight / 2
}

function draw() {
  const first = Math.max(0, Math.floor(scroll.scrollTop / rowHeight) - 4)
  const last = Math.min(rows.length - 1, Math.ceil((scroll.scrollTop + scroll.clientHeight) / rowHeight) + 4)
  const width = Math.max(scroll.clientWidth - 8, gutter + lanes().length * laneWidth + textWidth)
  svg.setAttribute('width', width)
  svg.setAttribute('height', Math.max(0, last - first + 2) * rowHeight)
  svg.style.top = `${first * rowHeight}px`
  const top = first * rowHeight
  const drawn = []
  for (let place = first; place <= last; place++) drawn.push(...rowOf(place, top, width))
  for (const arrow of arrowsWithin(first, last)) drawn.push(...arrowOf(arrow, top))
  for (let place = first; place <= last; place++) drawn.push(...lanesOf(place, top))
  svg.replaceChildren(...drawn)
  const active = chosen >= 0 && places.has(chosen) ? `step-${chosen}` : ''
  scroll.setAttribute('aria-activedescendant', active)
}

function rowOf(place, top, width) {
  const i = rows[place]
  const step = story.steps[i]
  const classes = ['row', i === chosen ? 'chosen' : '', matches(step) ? 'match' : '', step.rejection ? 'rejected' : '']
    .filter(Boolean)
    .join(' ')
  const row = element('g', { class: classes, id: `step-${i}`, role: 'option', 'aria-selected': String(i === chosen) })
  row.append(element('rect', { x: 0, y: place * rowHeight - top, width, height: rowHeight }))
  const network = step.at === undefined || step.network !== ''
  if (network)
    row.append(
      element('rect', {
        class: 'band',
        x: gutter,
        y: place * rowHeight - top,
        width: lanes().length * laneWidth,
        height: rowHeight,
      }),
    )
  row.append(
    element('text', { class: 'soft', x: gutter - 10, y: y(place) - top + 4, 'text-anchor': 'end' }, String(i + 1)),
  )
  const x = gutter + lanes().length * laneWidth + labelRoom
  const prefix = step.rejection ? '✕ rejected: ' : story.loop === i ? '↻ for ever: ' : ''
  row.append(element('text', { x, y: y(place) - top + 4, class: step.kind }, fitted(prefix + step.text, width - x)))
  row.append(element('title', {}, step.text))
  row.addEventListener('click', () => choose(i, false))
  const found = [row]
  if (story.loop === i)
    found.push(
      element('line', { class: 'again', x1: 0, x2: width, y1: place * rowHeight - top, y2: place * rowHeight - top }),
    )
  return found
}

function lanesOf(place, top) {
  const i = rows[place]
  return lanes().flatMap(node => {
    const picture = pictureAt(node, i)
    const before = pictureAt(node, i - 1)
    const x = laneAt(node)
    // The upper half of a row has the state before its step. The line of a node that is down ends.
    const found = [before, picture].flatMap(({ up, unknown, phase }, half) => {
      const [y1, y2] = [half, half + 1].map(n => (place + n / 2) * rowHeight - top)
      const look = up ? { stroke: color(phase), 'stroke-width': 6 } : { class: 'unknown' }
      return up || unknown ? element('line', { x1: x, x2: x, y1, y2, 'data-node': node, ...look }) : []
    })
    const [step, middle] = [story.steps[i], y(place) - top]
    if (step.at === node && step.kind.startsWith('crash'))
      found.push(element('path', { class: 'end', d: `M${x - 6} ${middle - 6}l12 12m0 -12l-12 12` }))
    else if (step.at === node && step.kind !== 'lose') found.push(element('circle', { cx: x, cy: middle, r: 5 }))
    if (picture.phase !== '' && (picture.phase !== before.phase || place === 0))
      found.push(element('text', { x: x + 9, y: middle + 4, class: 'phase' }, fitted(picture.phase, laneWidth - 22)))
    for (const one of found) one.style.pointerEvents = 'none'
    return found
  })
}

const arrows = story.steps.flatMap((step, i) =>
  step.takes ? [{ from: step.takes.sent, to: i, takes: step.takes, lost: step.kind === 'lose' }] : [],
)
for (const takes of story.undelivered ?? [])
  arrows.push({ from: takes.sent, to: Math.max(0, takes.sent), takes, open: true })

function arrowsWithin(first, last) {
  return arrows.flatMap(arrow => {
    const end = places.get(arrow.to)
    if (end === undefined || !shown.nodes.has(arrow.takes.from) || !shown.nodes.has(arrow.takes.to)) return []
    const start = arrow.from < 0 ? -1 : (places.get(arrow.from) ?? end - 1)
    return end < first || start > last ? [] : [{ ...arrow, start, end }]
  })
}

function arrowOf({ start, end, takes, lost, open, to, from }, top) {
  const [x1, x2] = [laneAt(takes.from), laneAt(takes.to) + (open || lost ? 24 * Math.sign(takes.from - takes.to) : 0)]
  const [y1, y2] = [y(start) - top, y(open ? start + 0.6 : end) - top]
  const lit = to === chosen || from === chosen
  const classes = ['arrow', lost ? 'lost' : '', open ? 'open' : '', lit ? 'lit' : ''].filter(Boolean).join(' ')
  const bend = x1 === x2 ? -34 : 0
  const path = bend
    ? `M${x1} ${y1} C${x1 + bend} ${y1} ${x2 + bend} ${y2} ${x2 - 5} ${y2}`
    : `M${x1} ${y1} L${x2 + (x1 < x2 ? -5 : 5)} ${y2}`
  const line = element('path', { class: classes, d: path, 'marker-end': lost ? 'none' : 'url(#head)' })
  line.style.pointerEvents = 'none'
  return lost ? [line, element('path', { class: 'end lost', d: `M${x2 - 4} ${y2 - 4}l8 8m0 -8l-8 8` })] : [line]
}
