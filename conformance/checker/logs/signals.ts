import type { Named, NodeId } from '../../../src/core/machine.ts'
import { rec, setOf } from '../../../src/core/value.ts'
import { type MessageKind, nodeOf, sequenceOf } from '../../../src/formats/corosync-messages.ts'
import { readRing } from '../../../src/runtime/ring/ring-name.ts'

/** Returns the signal, `undefined` if a value is invalid, or null if the line is to be ignored. With `short`, it may be truncated. */
type Translation = (values: readonly (string | undefined)[], short: boolean) => Named | null | undefined

/** The signals of `spec/totem/properties/log-events.mu`, by the kind of corosync's message. Node lists are in `listSignals`. */
export const signals: Partial<Record<MessageKind, Translation>> = {
  start: () => named('LogStart'),
  loaded: ([ring]) => withRing('LogLoaded', ring),
  stored: ([text]) => {
    const seq = sequenceOf(`.${text}`)
    return Number.isSafeInteger(seq) ? named('LogStored', { seq }) : undefined
  },
  gather: ([number]) => named('LogGather', { cause: causes[Number(number)] ?? null }),
  commit: () => named('LogCommit'),
  recovery: () => named('LogRecovery'),
  operational: () => named('LogOperational'),
  lostIn: ([state = '']) => (places[state] === undefined ? undefined : named('LogLost', { place: places[state] })),
  consensusTimeout: () => named('LogLost', { place: 'Gathering' }),
  tokenLost: () => named('LogLost', { place: 'Operating' }),
  transitional: ([place, member]) => withMember('LogTransitional', member, { place: Number(place) }),
  position: ([place, member]) => withMember('LogPosition', member, { place: Number(place) }),
  previous: ([ring]) => withRing('LogPrevious', ring),
  formed: ([ring = '', joined, left], short) => {
    if (short) return formed(ring, unknownChanges)
    const [came, went] = [nodesOf(joined), nodesOf(left)]
    return came && went && formed(ring, { joined: setOf(came), left: setOf(went) })
  },
  formedBare: ([ring]) => (ring === undefined ? null : formed(ring, unknownChanges)),
  leaveMissed: ([text], short) => {
    const failed = nodesOf(text)
    return short ? null : failed && named('LogLeaveMissed', { failed: setOf(failed) })
  },
  // corosync logs node id 0 for a leave message that names no node.
  leave: ([member]) => (member === '0' ? null : withMember('LogLeaveHeard', member)),
  syncBegins: () => named('LogSyncBegins'),
  quorumCommitted: () => named('LogSyncCommitted'),
  synced: () => named('LogSynced'),
  primary: () => named('LogPrimary', { primary: true }),
  nonPrimary: () => named('LogPrimary', { primary: false }),
  reload: () => named('LogVotesChange'),
  reconfigure: () => named('LogVotesChange'),
}

/** corosync splits each of these lists into lines of up to 64 characters. */
export const listSignals: Partial<Record<MessageKind, string>> = {
  syncMembers: 'LogSyncMembers',
  syncJoined: 'LogSyncJoined',
  syncLeft: 'LogSyncLeft',
  members: 'LogMembers',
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

const unknownChanges = { joined: null, left: null }

/** Parses node ids separated by spaces. Returns `undefined` if one is invalid or repeated. */
export function nodesOf(text: string | undefined): NodeId[] | undefined {
  const ids = (text ?? '').split(' ').filter(Boolean).map(nodeOf)
  if (ids.includes(undefined) || new Set(ids).size < ids.length) return undefined
  return ids as NodeId[]
}

export function named(kind: string, fields: object = {}): Named {
  return rec({ kind, ...fields }) as Named
}

function withRing(kind: string, text: string | undefined, fields: object = {}): Named | undefined {
  const read = readRing(text ?? '')
  return read && named(kind, { ring: rec(read), ...fields })
}

function withMember(kind: string, member: string | undefined, fields: object = {}): Named | undefined {
  const id = nodeOf(member)
  return id === undefined ? undefined : named(kind, { ...fields, member: id })
}

/** Up to 3.0.2 a ring id is `REP:SEQ` in decimal. corosync 2 has the representative's address there, which is hashed to a number. */
function formed(ring: string, fields: object): Named | undefined {
  const [, rep] = /^(.*):\d+$/.exec(ring) ?? []
  if (rep === undefined) return withRing('LogFormed', ring, fields)
  const seq = sequenceOf(ring)
  if (!Number.isSafeInteger(seq)) return undefined
  const id = /^\d+$/.test(rep) ? nodeOf(rep) : undefined
  const hash = [...rep].reduce((sum, one) => (sum * 31 + one.charCodeAt(0)) % 2 ** 32, 1)
  return named(id === undefined ? 'LogFormedByAddress' : 'LogFormed', {
    ring: rec({ rep: id ?? hash, seq }),
    ...fields,
  })
}
