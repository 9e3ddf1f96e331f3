import type { NodeId } from '../core/machine.ts'
import type { LogLine } from '../formats/corosync-log.ts'
import { readRing } from '../runtime/ring/ring-name.ts'

/** Messages that identify their writer: its initial ring, a ring with a single member, and its own id in votequorum. */
const own: readonly (readonly [subsystem: string, pattern: RegExp, read: (text: string) => NodeId | undefined])[] = [
  ['TOTEM', /^Created or loaded sequence id (\S+) for this ring\./, ring => readRing(ring)?.rep],
  ['QUORUM', /^(?:Sync members|Members)\[1\]: (\d+)\s*$/, nodeOf],
  ['VOTEQ', /^(?:lowest|highest) node id: \d+ us: (\d+)\s*$/, nodeOf],
]
const members = /^(?:Sync members|Members)\[(\d+)\]:((?: \d+)+)\s*$/
/** A node that is named in one of these messages is not the writer. */
const others = /^(?:Sync left\[\d+\]:|.*\bleft:|Failed to receive the leave message. failed:)((?: \d+)+)\s*$/
const linked = /^(?:rx|link|host): host: (\d+) (?:link: \d+ is (?:up|down)|has no active links|\(\w+\) best link)/
const joined = /(?:^Sync joined\[\d+\]:|joined:)((?: \d+)+)/

/** A node id is 32 bits wide and never 0. */
export function nodeOf(text: string | undefined): NodeId | undefined {
  const id = text === undefined || text.length > 10 ? 0 : Number(text)
  return id >= 1 && id <= 0xffff_ffff ? id : undefined
}

export function idsIn(text: string | undefined): NodeId[] {
  return text === undefined ? [] : text.split(' ').flatMap(one => nodeOf(one) ?? [])
}

/** Infers which node wrote a log, from a message that identifies it, or by eliminating the nodes that it logs as peers. */
export function whoWrites(): {
  readonly hear: (line: LogLine) => void
  readonly node: () => NodeId | undefined
  /** The candidates for the writer, or `undefined` if the log has no member list. */
  readonly maybe: () => ReadonlySet<NodeId> | undefined
  /** The nodes that the log names as peers. */
  readonly others: ReadonlySet<NodeId>
} {
  let node: NodeId | undefined
  let always: Set<NodeId> | undefined
  let last: readonly NodeId[] = []
  let came: readonly NodeId[] = []
  const strangers = new Set<NodeId>()

  function hear({ subsystem, said }: LogLine): void {
    if (node !== undefined) return
    for (const [of, pattern, read] of own) {
      if (of === subsystem) node ??= read(pattern.exec(said)?.[1] ?? '')
    }
    for (const id of idsIn(others.exec(said)?.[1])) strangers.add(id)
    const link = subsystem === 'KNET' ? nodeOf(linked.exec(said)?.[1]) : undefined
    if (link !== undefined) strangers.add(link)
    const [, count, listed] = members.exec(said) ?? []
    const all = idsIn(listed)
    // A truncated list does not show which nodes are absent.
    if (count !== undefined && all.length === Number(count)) {
      always = new Set(always ? all.filter(id => always?.has(id)) : all)
      last = all
    }
    const joins = joined.exec(said)
    if (joins) came = idsIn(joins[1])
    // On its first ring a node may log itself as joined. On a later ring, all joining nodes are peers.
    if (came.length === 0 || came.length >= last.length || !came.every(id => last.includes(id))) return
    for (const id of came) strangers.add(id)
    came = []
  }
  const maybe = () => always && new Set([...always].filter(id => !strangers.has(id)))
  return {
    hear,
    maybe,
    others: strangers,
    node: () => {
      if (node !== undefined) return node
      const left = maybe()
      return left?.size === 1 ? [...left][0] : undefined
    },
  }
}
