import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { NodeId } from '../../../src/core/machine.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import type { Line, LineLocation } from '../../../src/trace/read.ts'
import { linesOf } from './segments.ts'

/** The next item in the merged order of all nodes. An event belongs to the latest header of its node. */
export type Next =
  /** `time` is that of the node's next event, if it follows at once. */
  | { readonly kind: 'header'; readonly header: Header; readonly at: LineLocation; readonly time: number | undefined }
  | { readonly kind: 'event'; readonly event: Event; readonly at: LineLocation }
  /** The node has no more events, or none within the window. */
  | { readonly kind: 'over'; readonly node: NodeId; readonly isPastWindow: boolean }
  /** Every file continues with the receipt of a message that was not sent. This is the earliest of those events. */
  | { readonly kind: 'stuck'; readonly event: Event; readonly at: LineLocation }
  | { readonly kind: 'problem'; readonly diagnostic: Diagnostic }

/** Its answers may depend on the items that have been yielded so far. */
export interface Order {
  /** The time of an event on a clock that all nodes share. */
  readonly timeOf: (event: Event) => number
  /** Returns a function that says for how many more milliseconds of other events this one waits for its cause. */
  readonly waitOf: (event: Event) => () => number
  readonly isPastWindow: (event: Event) => boolean
}

const byTime: Order = { timeOf: event => event.time, waitOf: () => () => 0, isPastWindow: () => false }

interface Head {
  readonly source: Source
  readonly line: Extract<Line, { kind: 'event' }>
  readonly wait: () => number
}

interface Source {
  readonly lines: Generator<Line>
  readonly nodes: Set<NodeId>
}

/**
 * Merges chains of files into one order. The lines of a chain keep their order. Among the next events, the lowest sum of time and wait
 * comes first, then the lowest node id.
 */
export function* merge(chains: readonly (readonly string[])[], order: Order = byTime): Generator<Next> {
  const sources = chains.map((files): Source => ({ lines: linesOf(files), nodes: new Set() }))
  const heads: Head[] = []
  const timeOf = ({ line }: Head): number => order.timeOf(line.event)
  const turnOf = (head: Head): number => timeOf(head) + head.wait()
  try {
    for (const source of sources) yield* advance(source, order, heads)
    while (heads.length > 0) {
      const first = lowest(heads, timeOf)
      // Test the others only if the earliest has to wait: most of them wait for a message that it is about to send.
      const head = first.wait() === 0 ? first : lowest(heads, turnOf)
      if (head.wait() === Infinity) return yield { ...first.line, kind: 'stuck' }
      heads.splice(heads.indexOf(head), 1)
      yield head.line
      yield* advance(head.source, order, heads)
    }
  } finally {
    for (const { lines } of sources) lines.return(undefined)
  }
}

/** Adds the next event of a source to the heads, and yields the headers and problems before it. */
function* advance(source: Source, order: Order, heads: Head[]): Generator<Next> {
  let line: Line | undefined = source.lines.next().value
  while (line && line.kind !== 'event') {
    if (line.kind === 'problem') yield line
    const next: Line | undefined = source.lines.next().value
    if (line.kind === 'header') {
      const { node } = line.header
      source.nodes.add(node)
      yield { ...line, time: next?.kind === 'event' && next.event.node === node ? next.event.time : undefined }
    }
    line = next
  }
  if (line && !order.isPastWindow(line.event)) heads.push({ source, line, wait: order.waitOf(line.event) })
  else for (const node of source.nodes) yield { kind: 'over', node, isPastWindow: line !== undefined }
}

function lowest(heads: readonly Head[], rankOf: (head: Head) => number): Head {
  let best = heads[0] as Head
  let least = Infinity
  for (const head of heads) {
    const rank = rankOf(head)
    if (rank > least || (rank === least && head.line.event.node > best.line.event.node)) continue
    best = head
    least = rank
  }
  return best
}
