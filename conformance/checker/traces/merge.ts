import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { NodeId } from '../../../src/core/machine.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import type { Line, LinePlace } from '../../../src/trace/read.ts'
import { joinSegments } from './segments.ts'

/** What comes next in the one order of all nodes. */
export type Next =
  | { readonly kind: 'header'; readonly header: Header; readonly life: IncarnationKey; readonly at: LinePlace }
  | { readonly kind: 'event'; readonly event: Event; readonly life: IncarnationKey; readonly at: LinePlace }
  /** No more events of this life will come. */
  | { readonly kind: 'over'; readonly life: IncarnationKey }
  /** Every file goes on with a message that nobody has sent. The earliest of them. */
  | { readonly kind: 'stuck'; readonly event: Event; readonly life: IncarnationKey; readonly at: LinePlace }
  | { readonly kind: 'problem'; readonly diagnostic: Diagnostic }

export interface IncarnationKey {
  readonly node: NodeId
  readonly incarnation: number
  /** How often this file has shown the node to lose its persistent state, and with it the count of its incarnations. */
  readonly losses: number
}

interface Head {
  readonly event: Event
  readonly life: IncarnationKey
  readonly at: LinePlace
  /** What was sent once stays sent: asked until it is true, and never again. */
  readonly wasSent: () => boolean
  sent: boolean
}

interface Source {
  readonly lines: Iterator<Line>
  /** The life that each node of this file is in. */
  readonly lives: Map<NodeId, IncarnationKey>
  /** Of the last event of each node. */
  readonly times: Map<NodeId, number>
  /** The line that was read ahead, if any. */
  readonly ahead: Line[]
  head?: Head
}

/**
 * The events of several files in one order: lines of one file stay in their order, a message comes after its sending
 * (what `asksFor` gives answers for what has come out so far), and among those that may come next the one with the lowest time
 * comes first, then that of the lowest node. Deterministic, and reads each file once; lives that are open at the same
 * time in several files are held back until the earlier one is over.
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
    // Others are asked only where it is not this one: most have yet to be sent what the first is about to bring about.
    const ready = isSent(first) ? first : free.filter(isSent).reduce<Source | undefined>(earlier, undefined)
    const source = ready ?? first
    const { event, life, at } = source.head as Head
    if (!ready) return yield { kind: 'stuck', event, life, at }
    yield { kind: 'event', event, life, at }
    yield* advance(source, causalityTest)
  }
}

/** Reads up to the next event; headers, ends of lives and problems on the way come out at once. */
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

/** An earlier life of the same node is still open in another file. */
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

/** The one whose head has the lower time, or the lower node, or that is the first of them. */
function earlier(best: Source | undefined, one: Source): Source {
  if (!best) return one
  const [a, b] = [(best.head as Head).event, (one.head as Head).event]
  return b.time < a.time || (b.time === a.time && b.node < a.node) ? one : best
}
