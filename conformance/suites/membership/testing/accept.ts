import type { NodeId } from '../../../../src/core/machine.ts'

/** An event at the interface between membership and application. The ids of one node's messages increase. */
export type Event =
  | { readonly kind: 'view'; readonly ring: string; readonly members: readonly NodeId[] }
  | { readonly kind: 'sent'; readonly id: number }
  | { readonly kind: 'delivered'; readonly from: NodeId; readonly id: number }
  | { readonly kind: 'died' }

/** The events of each node, in local order. */
export type History = ReadonlyMap<NodeId, readonly Event[]>

/** The period that one node spends in one ring. */
interface Period {
  readonly node: NodeId
  readonly ring: string
  readonly members: readonly NodeId[]
  readonly delivered: string[]
  /** The node's next ring; absent while it is still in this one, and `died` if it crashed. */
  next?: string
}

/**
 * Returns why the abstract membership of a world of views does not permit this history, or `undefined` if it does. This restates "Views"
 * in src/docs/language.md declaratively: each ring has one total order, and each group of members that move on together
 * delivers a prefix of it, followed only by the messages of the group's own members.
 */
export function violation(history: History): string | undefined {
  const periods: Period[] = []
  for (const [node, events] of history) {
    const own = periodsOf(node, events)
    if (typeof own === 'string') return own
    periods.push(...own)
  }
  const rings = new Map<string, Period[]>()
  for (const period of periods) rings.set(period.ring, [...(rings.get(period.ring) ?? []), period])
  for (const [ring, all] of rings) {
    const why = ringViolation(ring, all)
    if (why !== undefined) return why
  }
  return messageViolation(history, periods)
}

function periodsOf(node: NodeId, events: readonly Event[]): Period[] | string {
  const periods: Period[] = []
  for (const event of events) {
    const last = periods.at(-1)
    if (event.kind === 'view') {
      if (last && last.next === undefined) last.next = event.ring
      periods.push({ node, ring: event.ring, members: event.members, delivered: [] })
    } else if (event.kind === 'died') {
      if (last) last.next ??= 'died'
    } else if (event.kind === 'delivered') {
      if (!last || last.next !== undefined) return `node ${node} hears something outside of any ring`
      last.delivered.push(`${event.from} ${event.id}`)
    }
  }
  return periods
}

/** Checks that a ring has one set of members, and a total order that fits the deliveries of each. */
function ringViolation(ring: string, periods: readonly Period[]): string | undefined {
  const [first] = periods
  if (periods.some(one => one.members.join() !== first?.members.join())) return `ring ${ring} has two sets of members`
  if (periods.some(one => !one.members.includes(one.node))) return `ring ${ring} is installed outside of it`
  if (new Set(periods.map(one => one.node)).size < periods.length) return `ring ${ring} is installed twice`
  const messages = [...new Set(periods.flatMap(one => one.delivered))]
  for (const order of permutations(messages))
    if (isFifo(order) && periods.every(one => fits(one, periods, order))) return undefined
  return `ring ${ring} has no order: ${periods.map(one => `${one.node} hears ${one.delivered.join(', ')} to ${one.next}`).join('; ')}`
}

/** Whether the order keeps each sender's messages in the order in which they were sent. */
function isFifo(order: readonly string[]): boolean {
  const last = new Map<string, number>()
  for (const message of order) {
    const [from = '', id] = message.split(' ')
    if ((last.get(from) ?? 0) > Number(id)) return false
    last.set(from, Number(id))
  }
  return true
}

/** Whether the total order permits a node's deliveries. */
function fits({ delivered, next }: Period, periods: readonly Period[], order: readonly string[]): boolean {
  const moved = next !== undefined && next !== 'died'
  const group = periods.filter(one => one.next === next).map(one => one.node)
  for (let prefix = 0; prefix <= order.length; prefix++) {
    const rest = order.slice(prefix)
    if (delivered.slice(0, prefix).join() !== order.slice(0, prefix).join()) return false
    const after = delivered.slice(prefix)
    const own = rest.filter(one => group.some(node => one.startsWith(`${node} `)))
    // A node that is still in the ring, or crashed, may have delivered only some of the rest.
    if (moved ? after.join() === own.join() : isSubsequence(after, rest)) return true
  }
  return false
}

function isSubsequence(part: readonly string[], whole: readonly string[]): boolean {
  let at = 0
  for (const one of whole) if (one === part[at]) at++
  return at === part.length
}

/** Checks that each delivered message was sent by a member, is delivered once and in order, and skips none of the same incarnation. */
function messageViolation(history: History, periods: readonly Period[]): string | undefined {
  const where = new Map<string, string>()
  for (const { delivered, ring } of periods)
    for (const message of delivered) {
      if ((where.get(message) ?? ring) !== ring) return `${message} is heard in two rings`
      where.set(message, ring)
    }
  for (const { delivered, node, ring } of periods)
    if (new Set(delivered).size < delivered.length) return `node ${node} hears something twice in ring ${ring}`
  const known = new Set<string>()
  for (const [node, events] of history) {
    let [at, last] = ['', -1]
    const open: number[] = []
    const ringIndex = new Map(periods.filter(one => one.node === node).map((one, i) => [one.ring, i]))
    for (const event of events) {
      if (event.kind === 'view') at = event.ring
      if (event.kind === 'died') open.length = 0
      if (event.kind !== 'sent') continue
      const message = `${node} ${event.id}`
      known.add(message)
      const ring = where.get(message)
      if (ring === undefined) {
        open.push(event.id)
        continue
      }
      const i = ringIndex.get(ring)
      if (i === undefined || i < (ringIndex.get(at) ?? 0))
        return `${message} is heard in ring ${ring}, where it was not said`
      if (i < last) return `${message} is heard before what was said before it`
      if (open.length > 0) return `${message} is heard, and ${open[0]}, said before it, never was`
      last = i
    }
  }
  const unsent = [...where.keys()].find(message => !known.has(message))
  return unsent && `${unsent} is heard and was never said`
}

function* permutations(items: readonly string[]): Generator<readonly string[]> {
  if (items.length === 0) yield []
  for (const [i, one] of items.entries()) for (const rest of permutations(items.toSpliced(i, 1))) yield [one, ...rest]
}
