import type { SchedulerState } from '../../../gen/policy/state.ts'
import { escapeAttribute as escaped } from '../../formats/cib/escape.ts'
import { grouped, hostAt } from '../lookup.ts'
import type { Box } from './layout.ts'

/** In pixels. */
const size = { letter: 7.3, box: 22, row: 28, gap: 44, margin: 8 }
/** More lines than this hide the boxes and slow the browser. */
const maxEdges = 3000

/** Draws one lane for each node that has actions, with time running from left to right. */
export function drawingOf(work: SchedulerState, boxes: readonly Box[]): string {
  const lanes = groupsOf(boxes, box => box.host)
  const heights = lanes.map(([, some]) => (maxOf(some.map(box => box.row)) + 1) * size.row + size.margin)
  const widths = groupsOf(boxes, box => box.column).map(
    ([, some]) => Math.ceil(maxOf(some.map(box => captionOf(box).length)) * size.letter) + 2 * size.margin,
  )
  const [tops, lefts] = [offsets(heights), offsets(widths.map(width => width + size.gap))]
  const topOf = new Map(lanes.map(([host], at) => [host, tops[at] ?? 0]))
  const frameOf = ({ host, column, row }: Box): Frame => ({
    x: (lefts[column] ?? 0) + size.margin,
    y: (topOf.get(host) ?? 0) + row * size.row + size.margin,
    width: widths[column] ?? 0,
  })
  const numbers = new Map(boxes.map((box, at) => [box, at]))
  const count = boxes.reduce((sum, box) => sum + box.inputs.size, 0)
  const edges = (count > maxEdges ? [] : boxes).flatMap((to, at) =>
    [...to.inputs].map(from => `<path class="b${numbers.get(from)} b${at}" d="${curve(frameOf(from), frameOf(to))}"/>`),
  )
  return [
    count > maxEdges ? `<p>The ${count} ordering edges are omitted. --save-dotfile writes the whole graph.</p>` : '',
    '<div class="graph"><div class="lanes">',
    ...lanes.map(([host], at) => `<div style="height:${heights[at]}px">${escaped(hostAt(work, host).name)}</div>`),
    `</div><svg width="${lefts.at(-1)}" height="${tops.at(-1)}" aria-label="Actions by node, in their order">`,
    ...tops.slice(1).map(y => `<line x2="100%" y1="${y - 0.5}" y2="${y - 0.5}"/>`),
    ...edges,
    ...boxes.map((box, at) => boxShape(box, at, frameOf(box))),
    '</svg></div>',
  ].join('\n')
}

interface Frame {
  readonly x: number
  readonly y: number
  readonly width: number
}

const maxOf = (all: readonly number[]) => all.reduce((a, b) => Math.max(a, b), 0)

function groupsOf(boxes: readonly Box[], key: (box: Box) => number) {
  return [...grouped(boxes.map(box => [key(box), box] as const))].sort(([a], [b]) => a - b)
}

/** The start offset of each length, followed by the total. */
function offsets(lengths: readonly number[]): readonly number[] {
  const all = [0]
  for (const length of lengths) all.push((all.at(-1) ?? 0) + length)
  return all
}

function captionOf({ kind, labels }: Box): string {
  return labels.length > 1 ? `${labels.length} ${kind}` : labels.join('')
}

function curve(from: Frame, to: Frame): string {
  const [x, y, end] = [from.x + from.width, from.y + size.box / 2, to.y + size.box / 2]
  return `M${x} ${y}C${x + size.gap / 2} ${y} ${to.x - size.gap / 2} ${end} ${to.x} ${end}`
}

function boxShape(box: Box, at: number, { x, y, width }: Frame): string {
  const title = [...box.labels.slice(0, 30), ...(box.labels.length > 30 ? ['…'] : [])].join('\n')
  return (
    `<g id="b${at}" class="${box.kind}" transform="translate(${x} ${y})"><title>${escaped(title)}</title>` +
    `<rect width="${width}" height="${size.box}" rx="4"/><text x="${size.margin}" y="15">${escaped(captionOf(box))}</text></g>`
  )
}
