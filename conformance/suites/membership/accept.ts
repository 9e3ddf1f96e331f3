import type { NodeId } from '../../../src/core/machine.ts'

/** An event at the interface between membership and application. The ids of one node's messages increase. */
export type Event =
  | { readonly kind: 'view'; readonly ring: string; readonly members: readonly NodeId[] }
  | { readonly kind: 'said'; readonly id: number }
  | { readonly kind: 'heard'; readonly from: NodeId; readonly id: number }
  | { readonly kind: 'died' }

/** The events of each node, in local order. */
export type History = ReadonlyMap<NodeId, readonly Event[]>

/** The period that one node spends in one ring. */
interface Stay {
  readonly node: NodeId
  readonly ring: string
  readonly members: readonly NodeId[]
  readonly heard: string[]
  /** The node's next ring; absent while it is still in this one, and `died` if it crashed. */
  next?: string
}

/**
 * Returns why the abstract membership of a world of views does not permit this history, or `undefined` if it does. This restates "Views"
 * in src/docs/reference/language.md declaratively: each ring has one total order, and each group of members that move on together
 * delivers a prefix of it, followed only by the messages of the group's own members.
 */
export function refused(history: History): string | undefined {
  const stays: Stay[] = []
  for (const [node, events] of history) {
    const own = staysOf(node, events)
    if (typeof own === 'string') return own
    stays.push(...own)
  }
  const rings = new Map<string, Stay[]>()
  for (const stay of stays) rings.set(stay.ring, [...(rings.get(stay.ring) ?? []), stay])
  for (const [ring, all] of rings) {
    const why = ringRefused(ring, all)
    if (why !== undefined) return why
  }
  return wordsRefused(history, stays)
}

function staysOf(node: NodeId, events: readonly Event[]): Stay[] | string {
  const stays: Stay[] = []
  for (const event of events) {
    const last = stays.at(-1)
    if (event.kind === 'view') {
      if (last && last.next === undefined) last.next = event.ring
      stays.push({ node, ring: event.ring, members: event.members, heard: [] })
    } else if (event.kind === 'died') {
      if (last) last.next ??= 'died'
    } else if (event.kind === 'heard') {
      if (!last || last.next !== undefined) return `node ${node} hears something outside of any ring`
      last.heard.push(`${event.from} ${event.id}`)
    }
  }
  return stays
}

/** Checks that a ring has one set of members, and a total order that fits the deliveries of each. */
function ringRefused(ring: string, stays: readonly Stay[]): string | undefined {
  const [first] = stays
  if (stays.some(one => one.members.join() !== first?.members.join())) return `ring ${ring} has two sets of members`
  if (stays.some(one => !one.members.includes(one.node))) return `ring ${ring} is installed outside of it`
  if (new Set(stays.map(one => one.node)).size < stays.length) return `ring ${ring} is installed twice`
  const said = [...new Set(stays.flatMap(one => one.heard))]
  for (const order of permutations(said))
    if (keeps(order) && stays.every(one => fits(one, stays, order))) return undefined
  return `ring ${ring} has no order: ${stays.map(one => `${one.node} hears ${one.heard.join(', ')} to ${one.next}`).join('; ')}`
}

/** Whether the order keeps each sender's messages in the order in which they were sent. */
function keeps(order: readonly string[]): boolean {
  const last = new Map<string, number>()
  for (const word of order) {
    const [from = '', id] = word.split(' ')
    if ((last.get(from) ?? 0) > Number(id)) return false
    last.set(from, Number(id))
  }
  return true
}

/** Whether the total order permits a node's deliveries. */
function fits({ heard, next }: Stay, stays: readonly Stay[], order: readonly string[]): boolean {
  const moved = next !== undefined && next !== 'died'
  const group = stays.filter(one => one.next === next).map(one => one.node)
  for (let hole = 0; hole <= order.length; hole++) {
    const rest = order.slice(hole)
    if (heard.slice(0, hole).join() !== order.slice(0, hole).join()) return false
    const after = heard.slice(hole)
    const own = rest.filter(one => group.some(node => one.startsWith(`${node} `)))
    // A node that is still in the ring, or crashed, may have delivered only some of the rest.
    if (moved ? after.join() === own.join() : isPart(after, rest)) return true
  }
  return false
}

function isPart(part: readonly string[], whole: readonly string[]): boolean {
  let at = 0
  for (const one of whole) if (one === part[at]) at++
  return at === part.length
}

/** Checks that each delivered message was sent by a member, is delivered once and in order, and skips none of the same incarnation. */
function wordsRefused(history: History, stays: readonly Stay[]): string | undefined {
  const where = new Map<string, string>()
  for (const { heard, ring } of stays)
    for (const word of heard) {
      if ((where.get(word) ?? ring) !== ring) return `${word} is heard in two rings`
      where.set(word, ring)
    }
  for (const { heard, node, ring } of stays)
    if (new Set(heard).size < heard.length) return `node ${node} hears something twice in ring ${ring}`
  const known = new Set<string>()
  for (const [node, events] of history) {
    let [at, last] = ['', -1]
    const open: number[] = []
    const place = new Map(stays.filter(one => one.node === node).map((one, i) => [one.ring, i]))
    for (const event of events) {
      if (event.kind === 'view') at = event.ring
      if (event.kind === 'died') open.length = 0
      if (event.kind !== 'said') continue
      const word = `${node} ${event.id}`
      known.add(word)
      const ring = where.get(word)
      if (ring === undefined) {
        open.push(event.id)
        continue
      }
      const i = place.get(ring)
      if (i === undefined || i < (place.get(at) ?? 0)) return `${word} is heard in ring ${ring}, where it was not said`
      if (i < last) return `${word} is heard before what was said before it`
      if (open.length > 0) return `${word} is heard, and ${open[0]}, said before it, never was`
      last = i
    }
  }
  const made = [...where.keys()].find(word => !known.has(word))
  return made && `${made} is heard and was never said`
}

function* permutations(items: readonly string[]): Generator<readonly string[]> {
  if (items.length === 0) yield []
  for (const [i, one] of items.entries()) for (const rest of permutations(items.toSpliced(i, 1))) yield [one, ...rest]
}
