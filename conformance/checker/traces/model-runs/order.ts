import type { NodeId } from '../../../../src/core/machine.ts'
import { type History, locationOf, messageKey, receivedIn, type Step } from './history.ts'

/** The partial order of the steps of different nodes. */
export interface Order {
  readonly by: 'lines' | 'times' | 'messages'
  /** A step with a lower stamp came earlier. Steps with equal stamps are unordered. */
  readonly stamp: (step: Step) => number
  /** Maps each receiving step to the step that sent its message. */
  readonly causes: ReadonlyMap<Step, Step>
  /** One linearisation of the order. */
  readonly steps: readonly Step[]
  /** If the linearisation is incomplete: the next steps, which receive messages that have not been sent. */
  readonly stuck: readonly Step[]
  /** Steps that receive a message more often than it was sent. */
  readonly repeated: readonly Step[]
  readonly notes: readonly string[]
}

const stamps = { lines: (step: Step) => step.line, times: (step: Step) => step.time ?? 0, messages: () => 0 }

/** Orders steps by their timestamps, or by their lines in a shared file, unless a message would then arrive before it is sent. */
export function orderOf(history: History, duplicating: boolean): Order {
  const notes: string[] = []
  const surplus = surplusOf(history)
  for (const by of evidenceIn(history)) {
    const order = merged(history, by, one => duplicating || (surplus.get(one) ?? 0) < 0)
    const [early] = order.stuck
    if (!early) return { ...order, notes }
    notes.push(`the order of the ${by}: in that order the message of ${locationOf(early)} arrives before it is sent`)
  }
  const order = merged(history, 'messages', () => true)
  return { ...order, notes: order.stuck.length > 0 ? [] : notes }
}

function evidenceIn(history: History): Order['by'][] {
  const all = [...history.values()].flat().sort((a, b) => a.line - b.line)
  const rising = (steps: readonly Step[]) =>
    steps.every(({ time }, i) => (time ?? Number.NaN) >= (steps[i - 1]?.time ?? -Infinity))
  const times = [...history.values()].every(rising)
  const switches = all.filter((step, i) => step.node.self !== all[i - 1]?.node.self).length
  // If each node's lines form one block, the file is a concatenation, and its line order means nothing.
  const lines = all.every(step => step.file === all[0]?.file) && switches > history.size
  if (times && lines) return rising(all) ? ['lines', 'times'] : ['times', 'lines']
  if (times) return ['times']
  return lines ? ['lines'] : []
}

/** The key of the message that a step receives, if its sender has a trace. */
export function receivedKeyOf(step: Step, history: History): string | undefined {
  const got = receivedIn(step)
  return got && history.has(got.from) ? messageKey(got.from, step.node.self, got.message) : undefined
}

/** For each message key, the number of sends minus the number of receipts. */
function surplusOf(history: History): Map<string, number> {
  const surplus = new Map<string, number>()
  const count = (one: string, by: number) => surplus.set(one, (surplus.get(one) ?? 0) + by)
  for (const step of [...history.values()].flat()) {
    for (const one of step.sentKeys) count(one, 1)
    const awaited = receivedKeyOf(step, history)
    if (awaited !== undefined) count(awaited, -1)
  }
  return surplus
}

/** Matches the nth receipt of equal messages with the nth send. A receipt counts as a duplicate only if no other step is enabled. */
function merged(history: History, by: Order['by'], mayRepeat: (messageKey: string) => boolean): Omit<Order, 'notes'> {
  const stamp = stamps[by]
  const sent = new Map<string, { readonly by: Step[]; taken: number }>()
  const heads = new Map<NodeId, { readonly step: Step; readonly at: number; readonly awaited: string }>()
  const made = { by, stamp, causes: new Map<Step, Step>(), steps: [] as Step[], repeated: [] as Step[] }

  function moveTo(node: NodeId, at: number): void {
    // Move the node to the end of the map, so that nodes are served round-robin.
    heads.delete(node)
    const step = history.get(node)?.[at]
    if (step) heads.set(node, { step, at, awaited: receivedKeyOf(step, history) ?? '' })
  }

  function take(step: Step, awaited: string): void {
    const known = sent.get(awaited)
    if (known) {
      if (known.taken < known.by.length) known.taken++
      else made.repeated.push(step)
      made.causes.set(step, known.by[known.taken - 1] as Step)
    }
    for (const one of step.sentKeys) {
      if (!sent.has(one)) sent.set(one, { by: [], taken: 0 })
      sent.get(one)?.by.push(step)
    }
    made.steps.push(step)
  }

  const inFlight = (one: string) => (sent.get(one)?.taken ?? 0) < (sent.get(one)?.by.length ?? 0)
  for (const node of history.keys()) moveTo(node, 0)
  for (;;) {
    const all = [...heads.values()]
    const least = Math.min(...all.map(({ step }) => stamp(step)))
    const first = all.filter(({ step }) => stamp(step) === least)
    const next =
      first.find(({ awaited }) => awaited === '' || inFlight(awaited)) ??
      first.find(({ awaited }) => sent.has(awaited) && mayRepeat(awaited))
    if (!next) return { ...made, stuck: first.map(({ step }) => step) }
    take(next.step, next.awaited)
    moveTo(next.step.node.self, next.at + 1)
  }
}
