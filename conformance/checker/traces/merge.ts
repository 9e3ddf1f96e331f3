import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { NodeId } from '../../../src/core/machine.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import type { Line, LineLocation } from '../../../src/trace/read.ts'
import { joinSegments } from './segments.ts'

/** The next item in the merged order of all nodes. */
export type Next =
  | { readonly kind: 'header'; readonly header: Header; readonly life: IncarnationKey; readonly at: LineLocation }
  | { readonly kind: 'event'; readonly event: Event; readonly life: IncarnationKey; readonly at: LineLocation }
  /** The incarnation has no more events. */
  | { readonly kind: 'over'; readonly life: IncarnationKey }
  /** Every file continues with the receipt of a message that was not sent. This is the earliest of those events. */
  | { readonly kind: 'stuck'; readonly event: Event; readonly life: IncarnationKey; readonly at: LineLocation }
  | { readonly kind: 'problem'; readonly diagnostic: Diagnostic }

export interface IncarnationKey {
  readonly node: NodeId
  readonly incarnation: number
  /** How often the node has lost its persistent state in this file, which resets its incarnation number. */
  readonly losses: number
}

interface Head {
  readonly event: Event
  readonly life: IncarnationKey
  readonly at: LineLocation
  /** Tests whether the event's message has been sent. `sent` caches a positive result. */
  readonly wasSent: () => boolean
  sent: boolean
}

interface Source {
  readonly lines: Iterator<Line>
  /** The current incarnation of each node in this file. */
  readonly lives: Map<NodeId, IncarnationKey>
  /** The time of each node's last event. */
  readonly times: Map<NodeId, number>
  /** The line that was read ahead, if any. */
  readonly ahead: Line[]
  head?: Head
}

/**
 * Merges the events of several files into one causal order. The lines of a file keep their order, and a message is received after it was
 * sent, which `causalityTest` decides from the events yielded so far. Among the enabled events, the lowest time comes first, then the
 * lowest node id. An incarnation waits until the node's earlier ones in other files have ended. Each file is read once.
 */
export function* merge(files: readonly string[], causalityTest: (event: Event) => () => boolean): Generator<Next> {
  const sources: Source[] = joinSegments(files).map(lines => ({
    lines,
    lives: new Map(),
    times: new Map(),
    ahead: [],
  }))
  for (const source of sources) {
    yield* advance(source, causalityTest)
  }
  for (;;) {
    const free = sources.filter(({ head }) => head && !heldBack(head, sources))
    if (free.length === 0) return
    const first = free.reduce(earlier)
    // Test the others only if the earliest is not enabled: most of them wait for a message that it is about to send.
    const ready = isSent(first) ? first : free.filter(isSent).reduce<Source | undefined>(earlier, undefined)
    const source = ready ?? first
    const { event, life, at } = source.head as Head
    if (!ready) return yield { kind: 'stuck', event, life, at }
    yield { kind: 'event', event, life, at }
    yield* advance(source, causalityTest)
  }
}

/** Reads up to the next event, and yields the headers, ends of incarnations and problems before it. */
function* advance(source: Source, causalityTest: (event: Event) => () => boolean): Generator<Next> {
  delete source.head
  for (;;) {
    const line = source.ahead.pop() ?? read(source)
    if (!line) {
      for (const life of source.lives.values()) yield { kind: 'over', life }
      source.lives.clear()
      return
    }
    if (line.kind === 'problem') yield { kind: 'problem', diagnostic: line.diagnostic }
    if (line.kind === 'header') {
      const { node, incarnation } = line.header
      const last = source.lives.get(node)
      if (last) yield { kind: 'over', life: last }
      const lost = last !== undefined && incarnation <= last.incarnation && startsLater(source, node)
      const life = { node, incarnation, losses: (last?.losses ?? 0) + Number(lost) }
      source.lives.set(node, life)
      yield { kind: 'header', header: line.header, life, at: line.at }
    }
    if (line.kind === 'event') {
      const life = source.lives.get(line.event.node) as IncarnationKey
      source.times.set(life.node, line.event.time)
      source.head = { event: line.event, life, at: line.at, wasSent: causalityTest(line.event), sent: false }
      return
    }
  }
}

function read({ lines }: Source): Line | undefined {
  const next = lines.next()
  return next.done ? undefined : next.value
}

/** Whether the header just read begins a later run of the node, and not a copy of an earlier one. */
function startsLater(source: Source, node: NodeId): boolean {
  const line = read(source)
  if (line) source.ahead.push(line)
  return line?.kind === 'event' && line.event.node === node && line.event.time > (source.times.get(node) ?? 0)
}

/** Whether an earlier incarnation of the same node is still open in another file. */
function heldBack({ life }: Head, sources: readonly Source[]): boolean {
  for (const { head } of sources)
    if (head && head.life.node === life.node && head.life.incarnation < life.incarnation) return true
  return false
}

function isSent({ head }: Source): boolean {
  const one = head as Head
  one.sent ||= one.wasSent()
  return one.sent
}

/** Returns the source whose next event has the lower time, then the lower node id. `best` wins a tie. */
function earlier(best: Source | undefined, one: Source): Source {
  if (!best) return one
  const [a, b] = [(best.head as Head).event, (one.head as Head).event]
  return b.time < a.time || (b.time === a.time && b.node < a.node) ? one : best
}
