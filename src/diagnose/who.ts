import type { NodeId } from '../core/machine.ts'
import { idsIn, type Message, nodeOf, sequenceOf } from '../formats/corosync-messages.ts'
import { readRing } from '../runtime/ring/ring-name.ts'

/** What a log shows about the node that wrote it. */
export interface Identity {
  /** The line of the last process start with another node id or without stored state. */
  readonly since?: number
  /** The id that a line states: of the initial ring, of a ring with a single member, or in votequorum's own record. */
  stated?: NodeId | undefined
  /** The nodes that are in every member list, and those that are logged as peers. */
  always?: ReadonlySet<NodeId> | undefined
  readonly peers: Set<NodeId>
}

/** The sequence number of the first ring of a node that has no stored state. */
const firstSequence = 5

/**
 * Infers which node wrote a log. The inference begins again where corosync starts under another node id, or without its stored
 * ring sequence, as after the package's default configuration or a new setup.
 */
export function whoWrites(): {
  readonly hear: (message: Message, line: number) => void
  readonly identity: () => Identity
} {
  let now: Identity = { peers: new Set() }
  /** The line of a process start whose first ring is still to come. */
  let started: number | undefined
  let highest = 0
  let members: readonly NodeId[] = []
  let joined: readonly NodeId[] = []

  function renew(since: number, stated: NodeId | undefined): void {
    now = { since, peers: new Set(), stated }
    highest = 0
  }

  function state(id: NodeId | undefined): void {
    if (id === undefined) return
    const differs = now.stated === undefined ? candidatesOf(now)?.has(id) === false : now.stated !== id
    if (differs && started !== undefined) renew(started, id)
    now.stated ??= id
  }

  function hear({ kind, values = [], whole }: Message, line: number): void {
    const [first, second, third] = values
    const peers = (text: string | undefined) => idsIn(text).map(id => now.peers.add(id))
    if (kind === 'start') started = line
    else if (kind === 'loaded') state(readRing(first ?? '')?.rep)
    else if (kind === 'ownId') state(nodeOf(first))
    else if (['linkUp', 'linkDown', 'noLinks', 'bestLink', 'leaveMissed'].includes(kind) && started === undefined)
      peers(first)
    else if (kind === 'syncLeft') peers(second)
    else if (kind === 'syncJoined') joined = idsIn(second)
    else if (kind === 'formed' && first !== undefined) {
      const sequence = sequenceOf(first)
      if (started !== undefined && sequence <= firstSequence && highest >= sequence) renew(started, idsIn(second)[0])
      highest = Math.max(highest, sequence)
      peers(third)
      joined = idsIn(second)
    } else if ((kind === 'members' || kind === 'syncMembers') && whole && idsIn(second).length === Number(first)) {
      members = idsIn(second)
      if (members.length === 1) state(members[0])
      if (kind === 'members') started = undefined
      now.always = new Set(members.filter(id => now.always?.has(id) ?? true))
    }
    // On its first ring a node logs itself as joined. On a later ring, all joining nodes are peers.
    if (joined.length === 0 || joined.length >= members.length || !joined.every(id => members.includes(id))) return
    peers(joined.join(' '))
    joined = []
  }
  return { hear, identity: () => now }
}

/** The candidates for the writer, or `undefined` if the log has no member list. */
export function candidatesOf({ always, peers }: Identity): ReadonlySet<NodeId> | undefined {
  return always && new Set([...always].filter(id => !peers.has(id)))
}

export function writerOf(identity: Identity): NodeId | undefined {
  const candidates = candidatesOf(identity)
  return identity.stated ?? (candidates?.size === 1 ? [...candidates][0] : undefined)
}
