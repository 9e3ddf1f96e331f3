/* The script of a page's timeline. The build bundles it with d3's modules for scales, axes and zooming. */
import { axisTop } from 'd3-axis'
import { type ScaleTime, scaleUtc } from 'd3-scale'
import { select } from 'd3-selection'
import { type ZoomTransform, zoom, zoomIdentity } from 'd3-zoom'
import type { Bar, Mark, Span, Track, Tracks } from '../tracks/tracks.ts'
import { openDiagram, recordings } from './diagram.ts'
import { by, make, placed, timeText } from './dom.ts'
import { drawFlags, drawRow, type Frame, type Item, itemAt } from './draw.ts'
import { detailsOf, eventsOf, outagesOf, statusOf } from './panel.ts'
import { nameOf, type Row, rowsOf } from './rows.ts'

const data: Tracks = JSON.parse(by('tracks').textContent ?? '')
const [plot, filter, affected] = [by('plot'), by<HTMLInputElement>('filter'), by<HTMLInputElement>('affected')]
const margin = Math.max(500, (data.until - data.from) / 100)
const all: Span = { from: data.from - margin, until: data.until + margin }
const whole = scaleUtc().domain([all.from, all.until])
const resources = data.tracks.filter(one => one.section === 'Resources')
/** With more tracks, groups are folded and untouched resources hidden at first. */
const isCrowded = resources.length > 12
const opened = new Set<Track>(isCrowded ? [] : resources)
let incident = data.opening
let visible: Span = all
let laidOut: Span | undefined
let rows: readonly Row[] = []
let selected: Item | undefined
let cursor: number | undefined

const zooming = zoom<HTMLElement, unknown>()
  .scaleExtent([1, Math.max(1, (all.until - all.from) / 20)])
  .clickDistance(4)
  // The plain wheel scrolls the page, except over the axis.
  .filter(event => (event.type === 'wheel' ? event.ctrlKey || event.metaKey : !event.button))
  .wheelDelta(event => -event.deltaY * (event.deltaMode ? 0.05 : Math.abs(event.deltaY) < 30 ? 0.02 : 0.003))
  .on('zoom', ({ transform }: { transform: ZoomTransform }) => {
    const [from = 0, until = 0] = whole
      .range()
      .map(x => all.from + (transform.invertX(x) / plot.clientWidth) * (all.until - all.from))
    visible = { from, until }
    draw()
  })
  // A click ends a gesture too, and must find its element still there.
  .on('end', () => visible !== laidOut && layOut())

function frameOf(): Frame {
  const { from, until } = visible
  const width = plot.clientWidth
  return { from, until, width, x: at => ((at - from) / (until - from)) * width }
}

function show({ from, until }: Span): void {
  const width = plot.clientWidth
  // A hidden or resizing page has no width, from which no time could be computed again.
  if (width === 0) return
  const extent: [[number, number], [number, number]] = [
    [0, 0],
    [width, 1],
  ]
  whole.range([0, width])
  zooming.extent(extent).translateExtent(extent)
  const length = Math.min(all.until - all.from, Math.max(20, until - from))
  const left = Math.max(all.from, Math.min(from, all.until - length))
  select(plot).call(zooming.transform, zoomIdentity.scale((all.until - all.from) / length).translate(-whole(left), 0))
}

function zoomBy(
  factor: number,
  around = cursor !== undefined && cursor > visible.from && cursor < visible.until
    ? cursor
    : (visible.from + visible.until) / 2,
): void {
  show({ from: around - (around - visible.from) / factor, until: around + (visible.until - around) / factor })
}

function panBy(share: number): void {
  const shift = share * (visible.until - visible.from)
  show({ from: visible.from + shift, until: visible.until + shift })
}

function layOut(): void {
  laidOut = visible
  const words = filter.value
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean)
  rows = rowsOf(data.tracks, { words, opened, visible, isBrief: affected.checked })
  const toggle = (track: Track): void => {
    if (!opened.delete(track)) opened.add(track)
    layOut()
    by('names').children[rows.findIndex(row => row.track === track)]?.querySelector('button')?.focus()
  }
  by('names').replaceChildren(...rows.map(row => nameOf(row, toggle)))
  by('empty').hidden = rows.length > 0
  by('empty').textContent = `No name contains "${words.join('" or "')}".`
  placed(by('board'), { height: rows.reduce((sum, row) => sum + row.height, 0) })
  draw()
}

/** The roundest times of which at least two fit, with room for their labels. */
function ticksOf(scale: ScaleTime<number, number>, width: number): Date[] {
  let ticks: Date[] = []
  for (let count = Math.max(2, width / 150); ticks.length < 2 && count < 40; count *= 1.5) {
    ticks = []
    for (const one of scale.ticks(count).filter(at => scale(at) > 38 && scale(at) < width - 38))
      if (ticks.length === 0 || scale(one) - scale(ticks.at(-1) as Date) >= 76) ticks.push(one)
  }
  return ticks
}

function draw(): void {
  const frame = frameOf()
  const length = frame.until - frame.from
  const format = (date: Date): string =>
    timeText(+date).slice(0, ticks.some(one => +one % 1000 !== 0) ? 12 : length < 900_000 ? 8 : 5)
  const scale = scaleUtc([frame.from, frame.until], [0, frame.width])
  const ticks = ticksOf(scale, frame.width)
  const axis = axisTop<Date>(scale)
    .tickValues(ticks)
    .tickFormat(length > 3 * 86_400_000 ? one => one.toJSON().slice(5, 16).replace('T', ' ') : format)
  select(by<SVGSVGElement>('axis'))
    .selectAll<SVGGElement, number>('g.ticks')
    .data([0])
    .join('g')
    .attr('class', 'ticks')
    .attr('transform', 'translate(0,21)')
    .call(axis.tickSize(4))
  by('clock').textContent =
    data.clock === 'UTC' ? `${new Date(Math.max(frame.from, data.from)).toJSON()?.slice(0, 10)} UTC` : data.clock
  const shown = data.incidents[incident]
  const { flags = [], lines = [], height = 0 } = shown ? drawFlags(shown, frame) : {}
  placed(by('flags'), { height: Math.max(height, by('flags').clientHeight) }).replaceChildren(...flags)
  // Rows that are scrolled far out of sight are not drawn.
  const above = -plot.getBoundingClientRect().top
  const near = rows.filter(row => row.top + row.height > above - innerHeight && row.top < above + 2 * innerHeight)
  plot.replaceChildren(
    ...ticks.map(one => placed(make('div', 'grid'), { left: scale(one) })),
    ...lines,
    ...near.map(row => drawRow(row, frame, selected?.of)),
    ...(cursor === undefined ? [] : [placed(make('div', 'cursor'), { left: frame.x(cursor) })]),
  )
  const box = ({ from, until }: Span): { left: number; width: number } => ({
    left: whole(from),
    width: Math.max(3, whole(until) - whole(from)),
  })
  const incidents = data.incidents.map(one => placed(make('div', `of-${one.severity}`), box(one)))
  by('overview').replaceChildren(placed(make('div', 'window'), box(frame)), ...incidents)
  Object.assign(plot.dataset, { from: frame.from, until: frame.until })
}

function choose(item: Item | undefined, at: number | undefined): void {
  selected = item
  cursor = at
  const shown = data.incidents[incident]
  const summary = shown ?? { ...all, sentence: '', severity: 'minor' as const, events: [], outages: [] }
  by('details').replaceChildren(...(item ? detailsOf(item) : shown ? eventsOf(shown) : []))
  by('panel').classList.toggle('chosen', item !== undefined || at !== undefined)
  by('status').replaceChildren(
    ...(data.cluster && at !== undefined ? statusOf(data.cluster, at) : outagesOf(summary, data.cluster !== undefined)),
  )
  draw()
}

function openIncident(index: number): void {
  const shown = data.incidents[index]
  if (!shown) return
  incident = index
  document.getElementById('incident')?.replaceChildren(shown.sentence)
  by('position').textContent = `incident ${index + 1} of ${data.incidents.length}`
  by<HTMLButtonElement>('previous').disabled = index === 0
  by<HTMLButtonElement>('next').disabled = index === data.incidents.length - 1
  placed(by('flags'), { height: 0 })
  const room = Math.max(2000, (shown.until - shown.from) * 0.28)
  show({ from: shown.from - room, until: shown.until + room })
  choose(undefined, undefined)
}

const timeOf = (of: Bar | Mark): number => ('at' in of ? of.at : of.from)

/** Selects the next or the previous mark or bar of the listed tracks. */
function step(direction: 1 | -1): void {
  const items = rows.flatMap(({ track }) =>
    track ? [...track.marks, ...track.bars].map((of): Item => ({ track, of })) : [],
  )
  items.sort((a, b) => direction * (timeOf(a.of) - timeOf(b.of)))
  const index = items.findIndex(one => one.of === selected?.of)
  const start = cursor ?? (direction > 0 ? visible.from : visible.until)
  const next = index < 0 ? items.find(one => direction * (timeOf(one.of) - start) > 0) : items[index + 1]
  if (!next) return
  const at = timeOf(next.of)
  if (at < visible.from || at > visible.until) panBy((at - visible.from) / (visible.until - visible.from) - 0.5)
  choose(next, at)
  plot.querySelector('.selected')?.scrollIntoView({ block: 'nearest' })
}

function openSteps(): void {
  const step =
    selected?.of.details.step ?? (cursor === undefined ? data.incidents[incident]?.events[0]?.step : undefined)
  void openDiagram(step ?? { recording: recordings[0] ?? '', node: -1, at: cursor ?? visible.from })
}

const pointedAt = ({ clientX }: MouseEvent, { from, until }: Span): number =>
  from + ((clientX - plot.getBoundingClientRect().left) / plot.clientWidth) * (until - from)

const keys: Readonly<Record<string, () => void>> = {
  w: () => zoomBy(1.5),
  '+': () => zoomBy(1.5),
  s: () => zoomBy(1 / 1.5),
  '-': () => zoomBy(1 / 1.5),
  a: () => panBy(-0.2),
  d: () => panBy(0.2),
  '0': () => show(all),
  n: () => openIncident(incident + 1),
  p: () => openIncident(incident - 1),
  arrowright: () => step(1),
  arrowleft: () => step(-1),
  escape: () => choose(undefined, undefined),
  '/': () => filter.focus(),
}
addEventListener('keydown', event => {
  const isTyping = event.target instanceof HTMLInputElement && event.target.type !== 'checkbox'
  if (event.key === 'Escape' && event.target === filter) plot.focus({ preventScroll: true })
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || by<HTMLDialogElement>('steps').open) return
  const act = event.key === 'Enter' && event.target === plot ? openSteps : keys[event.key.toLowerCase()]
  if (!act) return
  event.preventDefault()
  act()
})
const buttons = { previous: keys.p, next: keys.n, in: keys.w, out: keys.s, whole: keys[0], diagram: openSteps }
for (const [id, act] of Object.entries(buttons)) document.getElementById(id)?.addEventListener('click', () => act?.())
plot.addEventListener('click', event => {
  const item = itemAt(document.elementFromPoint(event.clientX, event.clientY) ?? plot)
  choose(item, item && 'at' in item.of ? item.of.at : pointedAt(event, visible))
})
plot.addEventListener('wheel', event => {
  if (event.ctrlKey || Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return
  event.preventDefault()
  panBy(event.deltaX / plot.clientWidth)
})
by('rulers').addEventListener('wheel', event => {
  event.preventDefault()
  zoomBy(event.deltaY < 0 ? 1.3 : 1 / 1.3, pointedAt(event, visible))
})
by('rulers').addEventListener('click', event => {
  if (!by('overview').contains(event.target as Node)) return choose(undefined, pointedAt(event, visible))
  const [at, near] = [pointedAt(event, all), (6 * (all.until - all.from)) / plot.clientWidth]
  const index = data.incidents.findLastIndex(one => one.from - near <= at && at <= one.until + near)
  if (index >= 0) openIncident(index)
  else panBy((at - visible.from) / (visible.until - visible.from) - 0.5)
})
filter.addEventListener('input', layOut)
affected.addEventListener('change', layOut)
addEventListener('resize', () => show(visible))
addEventListener('scroll', () => rows.length > 40 && draw())

affected.checked = isCrowded && incident >= 0
by('few').hidden = !isCrowded
by('stepper').hidden = data.incidents.length === 0
select(plot).call(zooming).on('dblclick.zoom', null)
if (incident >= 0) openIncident(incident)
else show(all)
choose(undefined, undefined)
plot.focus({ preventScroll: true })
