import type { Named, NodeId } from '../../../src/core/machine.ts'
import { rec, setOf } from '../../../src/core/value.ts'
import { nodeOf } from '../../../src/logs/who.ts'
import { readRing } from '../../../src/runtime/ring/ring-name.ts'

/** The format of one kind of corosync message, and its translation into a signal. */
export interface Word {
  /** A line is of this kind if it has this subsystem and starts with `begins`. */
  readonly subsystem: string
  readonly begins: string
  /** The format of the whole message: `form` is shown to the user, and `pattern` is matched. */
  readonly form: string
  readonly pattern: RegExp
  /**
   * Returns the signal, `undefined` if a value is invalid, or null if the line is to be ignored. With `short`, the line may
   * be truncated.
   */
  readonly says: (groups: readonly string[], short: boolean) => Named | null | undefined
}

/** The reasons for entering GATHER, as corosync numbers them (1 is unused). The names are `Cause` of `spec/totem/evs.mu`. */
const causes: Readonly<Record<number, string>> = {
  0: 'ConsensusTimeout',
  2: 'TokenLostInOperational',
  3: 'TokenLostInGather',
  4: 'TokenLostInCommit',
  5: 'TokenLostInRecovery',
  6: 'FailedToReceive',
  7: 'ForeignInOperational',
  8: 'ForeignInGather',
  9: 'MergeInOperational',
  10: 'MergeInGather',
  11: 'MergeDuringJoin',
  12: 'JoinInOperational',
  13: 'JoinInCommit',
  14: 'JoinInRecovery',
  15: 'InterfaceUp',
}
const places: Readonly<Record<string, string>> = {
  OPERATIONAL: 'Operating',
  COMMIT: 'Committing',
  RECOVERY: 'Recovering',
}

export const listNames = ['Sync members', 'Sync joined', 'Sync left', 'Members'] as const
export type ListName = (typeof listNames)[number]
const listSignals: Readonly<Record<ListName, string>> = {
  'Sync members': 'LogSyncMembers',
  'Sync joined': 'LogSyncJoined',
  'Sync left': 'LogSyncLeft',
  Members: 'LogMembers',
}

/** The signal for a node list. corosync splits such a list into lines of up to 64 characters. */
export function listSignal(name: ListName, nodes: readonly NodeId[]): Named {
  return named(listSignals[name], { members: setOf(nodes) })
}

/** Parses node ids separated by spaces. Returns `undefined` if one is invalid or repeated. */
export function nodesOf(text: string | undefined): NodeId[] | undefined {
  const ids = (text ?? '').split(' ').filter(Boolean).map(nodeOf)
  if (ids.includes(undefined) || new Set(ids).size < ids.length) return undefined
  return ids as NodeId[]
}

/** Parses a ring sequence. It has 64 bits, but the safe integers are enough for any real ring. */
function seqOf(text: string | undefined): number | undefined {
  const seq = Number.parseInt(text ?? '', 16)
  return seq <= Number.MAX_SAFE_INTEGER ? seq : undefined
}

export function named(kind: string, fields: object = {}): Named {
  return rec({ kind, ...fields }) as Named
}
const node = '(\\d+)'
const ring = '([0-9a-f]+\\.[0-9a-f]+)'
const nodes = '((?: \\d+)+)'

export function word(subsystem: string, form: string, says: Word['says']): Word {
  const begins = form.slice(0, form.search(/[<…]|$/))
  const source = form
    .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
    .replaceAll('<node>', node)
    .replaceAll('<ring>', ring)
    .replaceAll('<older>', '([\\da-f.:]+):(\\d+)')
    .replaceAll('<address>', '[\\da-f.:]+')
    .replaceAll('<number>', '(\\d{1,9})')
    .replaceAll('<seq>', '([0-9a-f]+)')
    .replaceAll('<state>', '([A-Z]+)')
    .replaceAll('<nodes>', nodes)
    .replaceAll('<changes>', `(?: joined:${nodes})?(?: left:${nodes})?`)
    .replaceAll('…', '.*')
  return { subsystem, begins, form, pattern: new RegExp(`^${source}\\s*$`), says }
}

function withRing(kind: string, text: string | undefined, fields: object = {}): Named | undefined {
  const read = readRing(text ?? '')
  return read && named(kind, { ring: rec(read), ...fields })
}
function withMember(kind: string, member: string | undefined, fields: object = {}): Named | undefined {
  const id = nodeOf(member)
  return id === undefined ? undefined : named(kind, { ...fields, member: id })
}
function formed([of, joined, left]: readonly string[], short: boolean): Named | undefined {
  if (short) return withRing('LogFormed', of, { joined: null, left: null })
  const [came, went] = [nodesOf(joined), nodesOf(left)]
  if (!came || !went) return undefined
  return withRing('LogFormed', of, { joined: setOf(came), left: setOf(went) })
}

/** corosync logs node id 0 for a leave message that names no node. */
function leave([member]: readonly string[]): Named | null | undefined {
  return member === '0' ? null : withMember('LogLeaveHeard', member)
}

/** The messages about ring formation and quorum that are checked, in the format of corosync 3.1. */
export const words: readonly Word[] = [
  word('MAIN', 'Corosync Cluster Engine … starting up', () => named('LogStart')),
  word('MAIN', 'Corosync Cluster Engine exiting…', () => null),
  word('TOTEM', 'Created or loaded sequence id <ring> for this ring.', ([of]) => withRing('LogLoaded', of)),
  word('MAIN', 'Storing new sequence id for ring <seq>', ([text]) => {
    const seq = seqOf(text)
    return seq === undefined ? undefined : named('LogStored', { seq })
  }),
  word('TOTEM', 'entering GATHER state from <number>(…', ([text]) => {
    const cause = causes[Number(text)]
    return named('LogGather', { cause: cause === undefined ? null : cause })
  }),
  word('TOTEM', 'entering COMMIT state.', () => named('LogCommit')),
  word('TOTEM', 'entering RECOVERY state.', () => named('LogRecovery')),
  word('TOTEM', 'entering OPERATIONAL state.', () => named('LogOperational')),
  word('TOTEM', 'The token was lost in the <state> state.', ([state]) => {
    const place = places[state as string]
    return place === undefined ? undefined : named('LogLost', { place })
  }),
  word('TOTEM', 'The consensus timeout expired…', () => named('LogLost', { place: 'Gathering' })),
  word('TOTEM', 'A processor failed, forming new configuration…', () => named('LogLost', { place: 'Operating' })),
  word('TOTEM', 'TRANS [<number>] member <node>:', ([place, member]) =>
    withMember('LogTransitional', member, { place: Number(place) }),
  ),
  word('TOTEM', 'position [<number>] member <node>:', ([place, member]) =>
    withMember('LogPosition', member, { place: Number(place) }),
  ),
  word('TOTEM', 'previous ringid (<ring>)', ([of]) => withRing('LogPrevious', of)),
  word('TOTEM', 'A new membership (<ring>) was formed. Members<changes>', formed),
  word('TOTEM', 'Failed to receive the leave message. failed:<nodes>', ([text], short) => {
    const failed = nodesOf(text)
    if (short) return null
    return failed && named('LogLeaveMissed', { failed: setOf(failed) })
  }),
  word('TOTEM', 'Received LEAVE message from <node>', leave),
  word('TOTEM', 'Discarding LEAVE message during flush, nodeid=<node>', leave),
  word('SYNC', 'call init for locally known services', () => named('LogSyncBegins')),
  word('SYNC', 'Committing synchronization for corosync cluster quorum service…', () => named('LogSyncCommitted')),
  word('MAIN', 'Completed service synchronization…', () => named('LogSynced')),
  word('QUORUM', 'This node is within the primary component…', () => named('LogPrimary', { primary: true })),
  word('QUORUM', 'This node is within the non-primary component…', () => named('LogPrimary', { primary: false })),
  word('CFG', 'Config reload requested by node…', () => named('LogVotesChange')),
  word('VOTEQ', 'got reconfigure message…', () => named('LogVotesChange')),
]
