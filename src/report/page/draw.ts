import type { Bar, Mark, Shown, Span, Track } from '../tracks/tracks.ts'
import { coloured, make, placed, widthOf } from './dom.ts'
import { laneHeight, padding, type Row } from './rows.ts'

/** The visible part of the time, and its position in pixels. */
export interface Frame extends Span {
  readonly width: number
  readonly x: (at: number) => number
}

/** A bar or mark with its track. */
export interface Item {
  readonly track: Track
  readonly of: Bar | Mark
}

const glyphs: Readonly<Record<Mark['sign'], string>> = { start: '▲', stop: '▼', failure: '✕', change: '◆', event: '●' }
const items = new WeakMap<EventTarget, Item>()

/** The bar or mark that an element of the plot stands for. */
export function itemAt(target: EventTarget | null): Item | undefined {
  return items.get((target as Element).closest('.bar, .mark, .length') ?? document)
}

/** Draws only what lies in the frame, and of the bars and marks that share a pixel only the first. */
export function drawRow({ top, height, track }: Row, frame: Frame, selected: Bar | Mark | undefined): HTMLElement {
  const row = placed(make('div', track ? 'track' : 'section'), { top, height })
  if (!track) return row
  const taken = new Set<string>()
  const isFree = (spot: string): boolean => !taken.has(spot) && Boolean(taken.add(spot))
  const add = (element: HTMLElement, of: Bar | Mark): void => {
    items.set(element, { track, of })
    element.title = of.details.title
    element.classList.toggle('selected', of === selected)
    row.append(element)
  }
  const visible = track.bars.filter(one => one.until >= frame.from && one.from <= frame.until)
  const edgesOf = ({ from, until }: Span): [number, number] => [
    Math.max(-2, frame.x(from)),
    Math.min(frame.width + 2, frame.x(until)),
  ]
  const marks = track.marks.filter(one => one.at >= frame.from && one.at <= frame.until)
  const positionsIn = (lane: number): number[] =>
    marks.flatMap(one => ((one.lane ?? 0) === lane ? frame.x(one.at) : [])).sort((a, b) => a - b)
  for (const bar of visible) {
    const [left, right] = edgesOf(bar)
    if (right - left < 1 && (bar.look === 'phase' || !isFree(`${bar.lane} ${bar.look} ${Math.round(left)}`))) continue
    const width = Math.max(right - left, bar.look === 'outage' ? 2 : 1)
    const box =
      bar.look === 'outage'
        ? { left, width, top: 0, height: height - 1 }
        : { left, width, top: padding + bar.lane * laneHeight }
    const element = placed(coloured(make('div', `bar ${bar.look}`), bar.colour), box)
    if (bar.look !== 'outage' && width >= 30) element.append(...labelOf(bar, left, right, positionsIn(bar.lane)))
    add(element, bar)
  }
  // The length stands beside its outage, where it covers no phase and no other length.
  const outages = visible.filter(one => one.look === 'outage')
  let freeFrom = 0
  for (const [i, bar] of outages.entries()) {
    const [[left, right], width] = [edgesOf(bar), widthOf(bar.label) + 16]
    const next = outages[i + 1] ? edgesOf(outages[i + 1] as Bar)[0] : frame.width
    const isAlone = outages.length === 1
    const at =
      right + 4 + width <= next
        ? right + 4
        : left - 4 - width >= freeFrom
          ? left - 4 - width
          : isAlone
            ? frame.width - width
            : undefined
    freeFrom = Math.max(right, (at ?? 0) + width)
    if (at !== undefined)
      add(placed(make('div', 'length', bar.label), { left: at, width, top: padding + bar.lane * laneHeight }), bar)
  }
  for (const mark of marks.toSorted((a, b) => Number(b.sign === 'failure') - Number(a.sign === 'failure'))) {
    const x = frame.x(mark.at)
    if (mark === selected || isFree(`mark ${mark.sign === 'stop'} ${Math.round(x / 8)}`))
      add(
        placed(make('div', `mark ${mark.sign}`, glyphs[mark.sign]), {
          left: x,
          top: padding + (mark.lane ?? 0) * laneHeight,
        }),
        mark,
      )
  }
  return row
}

/** A label takes the widest stretch of its bar that has no mark. It is cut at a word, or left out, if it does not fit. */
function labelOf({ label, brief }: Bar, left: number, right: number, marks: readonly number[]): HTMLElement[] {
  const near = marks.filter(x => x > left - 8 && x < right + 8)
  const stretches = [left - 5, ...near].map((x, i) => ({ from: x + 11, room: (near[i] ?? right + 6) - x - 20 }))
  const { from, room } = stretches.reduce((a, b) => (b.room > a.room ? b : a))
  const cuts = [/, .*/, / (?:since|by) .*| [\d.]+ m?s$/, /[ ,].*/].map(end => label.replace(end, ''))
  const shorter = [label, ...(brief === undefined ? cuts : [brief])]
  const text = shorter.find(one => one.length > 2 && widthOf(one) <= room)
  return text ? [placed(make('span', '', text), { left: from - left })] : []
}

/** The numbered events of an incident: a flag above the tracks, in the first free line, and a line across them. */
export function drawFlags(
  { events }: Shown,
  frame: Frame,
): { flags: HTMLElement[]; lines: HTMLElement[]; height: number } {
  const ends: number[] = []
  const drawn = events.flatMap(({ at, latest, number, text }, i) => {
    if (at < frame.from || at > frame.until) return []
    const dated = latest === undefined ? text : `after this, ${text}`
    const brief = dated.replace(/ \((?![^)]*\) (?:lost|took|gave)).*/, '').slice(0, 90)
    // A flag always touches its line, so a text that fits on neither side is cut.
    const x = frame.x(at)
    const width = Math.min(widthOf(brief) + 32, Math.max(x, frame.width - x))
    const left = x + width > frame.width + 0.5 ? x - width : x
    const free = ends.findIndex(end => end + 4 <= left)
    const line = free < 0 ? ends.length : free
    ends[line] = left + width
    const flag = make(
      'div',
      left < x ? 'flag flipped' : 'flag',
      make('b', 'number', `${number ?? i + 1}`),
      make('span', '', brief),
    )
    flag.title = text
    const pole = placed(make('div', 'pole'), { left: x, top: line * 20 + 2 })
    return {
      flag: [pole, placed(flag, { left, width, top: line * 20 + 2 })],
      line: placed(make('div', latest === undefined ? 'pole' : 'pole wide'), {
        left: x,
        top: 0,
        ...(latest !== undefined && { width: frame.x(Math.min(latest, frame.until)) - x }),
      }),
    }
  })
  return {
    flags: drawn.flatMap(one => one.flag),
    lines: drawn.map(one => one.line),
    height: Math.max(1, ends.length) * 20 + 4,
  }
}
