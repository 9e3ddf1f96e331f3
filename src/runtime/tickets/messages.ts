import type { Offer } from '../../../gen/ticket/bids.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import { type Datagram, noOne } from './wire.ts'

/** Maps the messages of `spec/ticket/ticket.mu` to booth's command codes. */
// biome-ignore format: a table of constants
const commands = {
  AskStatus: 'Stat', MyIndex: 'MIdx', RequestVote: 'RVot', VoteFor: 'VtFr', Heartbeat: 'HrtB', Update: 'UpdE',
  Revoke: 'Revk', Ack: 'Ack.', Rejected: 'RJC!', Forward: 'Fwd?', Forwarded: 'Fwd!', Unlisted: 'Unli',
} as const
const requests = { OfHeartbeat: 'HrtB', OfUpdate: 'UpdE', OfRevoke: 'Revk' } as const
const reasons = { Admin: 'Admn', TicketLost: 'TLst', Reacquire: 'Racq', StepDown: 'Spdn' } as const
const refusals = { TermOutdated: 'TOdt', TermStillValid: 'TVld', YouOutdated: 'Outd' } as const
const forwarded = { ToRevoke: 'Revk', ToRelease: 'Rels', ToEndHold: 'Off!' } as const
const progresses = { Accepted: 'More', Completed: 'Done', NotOwner: 'Redr', Unwanted: 'NoTk' } as const
/**
 * Muster's extensions use fields that boothd ignores. `blank` is the reason of an Ack; `drained`, `vacant` and `lastOwned` are options.
 * An offer (registry only) has its value in the validity field, and `B003` or `F003` (fail-back) with its node count as the result.
 */
const blank = 'Blnk'
/** The reasons of a Heartbeat that asks for a hold or ends one, and of an Ack that confirms one. Release 0.7.0 ignores them. */
const [hold, free, blankHold] = ['Hold', 'Free', 'BHld']
/** The reason of a MyIndex that has `lastOwned` in place of the validity. Earlier releases ignore that, since it names no leader. */
const wasOwned = 'Ownd'
/** The reason of a MyIndex that has `round` in place of `vacant`. It answers only a question that had a round. */
const numbered = 'Rond'
/** Added to `lastOwned`, which begins at -1, since 0 means that it is absent. */
const ownedOffset = 2

/** The result of a status request that asks for a statement. */
const compare = 'Cmpr'
/** An incarnation takes the place of the result. It has this bit, which no code has. */
const incarnationBit = 2 ** 31

type Fields = Named & Readonly<Record<string, string | number | boolean | null | undefined>>

function keyOf<T extends string>(table: Readonly<Record<T, string>>, value: string): T | undefined {
  return (Object.keys(table) as T[]).find(one => table[one] === value)
}

/** Converts a message to booth's fields. With `fractions`, times are in milliseconds, else in seconds; all members must agree on that. */
export function toDatagram(message: Named, self: NodeId, ticket: string, fractions: boolean): Datagram {
  if (message.kind === 'AskStatement')
    return { ...toDatagram(rec({ kind: 'AskStatus' }), self, ticket, fractions), result: compare }
  const fields = message as Fields
  const kind = message.kind as keyof typeof commands
  const owner = ['RequestVote', 'Heartbeat', 'Update'].includes(kind) ? self : fields.leader
  const request = {
    MyIndex: 'Stat',
    VoteFor: fields.leader === null ? '' : 'RVot',
    Rejected: 'RVot',
    Ack: requests[fields.request as keyof typeof requests],
  }
  const { offer } = message as { readonly offer?: Offer | null }
  const extensions = {
    ...(offer && {
      result: `${offer.failback ? 'F' : 'B'}${String(Math.min(999, offer.nodes)).padStart(3, '0')}`,
      validFor: offer.value,
    }),
    ...(typeof fields.lastOwned === 'number' &&
      (kind === 'MyIndex'
        ? { reason: wasOwned, validFor: Math.min(noOne, fields.lastOwned) }
        : { options: Math.min(noOne, fields.lastOwned + ownedOffset) })),
    ...(kind === 'MyIndex' && (fields.round ? { reason: numbered } : { options: Number(fields.vacant ?? 0) })),
    ...(fields.holds === true && { reason: fields.blank ? blankHold : hold }),
    ...(fields.holds === false && kind === 'Heartbeat' && { reason: free }),
    ...(fields.incarnation ? { result: codeOf(Number(fields.incarnation)) } : {}),
    ...(fields.command !== undefined && { request: forwarded[fields.command as keyof typeof forwarded] }),
    ...(fields.progress !== undefined && { result: progresses[fields.progress as keyof typeof progresses] }),
  }
  const valid = Number(fields.validFor ?? 0)
  return {
    from: self,
    cmd: commands[kind],
    ticket,
    leader: (owner as number | null | undefined) ?? noOne,
    request: request[kind as keyof typeof request] ?? '',
    options: Number(fields.round ?? fields.drained ?? fields.vacant ?? 0),
    reason: kind === 'Revoke' ? 'Admn' : fields.blank ? blank : (reasons[fields.reason as keyof typeof reasons] ?? ''),
    result: refusals[fields.result as keyof typeof refusals] ?? '',
    term: Math.min(noOne, Math.max(0, Number(fields.term ?? 0))),
    validFor: Math.min(noOne, fractions ? valid : Math.floor(valid / 1000)),
    ...extensions,
  }
}

/** Converts booth's fields to a message of the spec. Refuses a leader that is not a member. */
export function fromDatagram(
  { from, cmd, request, options, reason, result, leader: id, term, validFor: valid }: Datagram,
  members: Pick<ReadonlySet<NodeId>, 'has'>,
  fractions: boolean,
): Named | { readonly refused: string } {
  const leader = id === noOne || id === 0 ? null : id
  if (leader !== null && !members.has(leader)) return { refused: 'its leader is no member' }
  const validFor = fractions ? valid : valid * 1000
  const offer = /^[BF]\d{3}$/.test(result)
    ? rec({ value: valid, failback: result[0] === 'F', nodes: Number(result.slice(1)) })
    : null
  const command = keyOf(forwarded, request)
  const incarnation = incarnationIn(result)
  const holds = reason === hold || reason === blankHold
  switch (keyOf(commands, cmd)) {
    case 'Forward':
      return command ? rec({ kind: 'Forward', command, term }) : { refused: 'it forwards no command' }
    case 'Forwarded': {
      const progress = keyOf(progresses, result)
      return command && progress ? rec({ kind: 'Forwarded', command, progress }) : { refused: 'it answers nothing' }
    }
    case 'Unlisted':
      return rec({ kind: 'Unlisted' })
    case 'AskStatus':
      return result === compare ? rec({ kind: 'AskStatement' }) : rec({ kind: 'AskStatus', round: options })
    case 'MyIndex': {
      const known = reason === wasOwned ? { validFor: 0, lastOwned: valid } : { validFor, lastOwned: null }
      const round = reason === numbered ? options : 0
      return rec({ kind: 'MyIndex', leader, term, vacant: round === 0 && options === 1, ...known, incarnation, round })
    }
    case 'RequestVote': {
      const lastOwned = options === 0 ? null : options - ownedOffset
      return rec({ kind: 'RequestVote', term, reason: keyOf(reasons, reason) ?? 'Reacquire', lastOwned })
    }
    case 'VoteFor':
      return rec({ kind: 'VoteFor', leader, term, offer, incarnation })
    case 'Heartbeat':
      if (leader !== from) return { refused: 'it speaks for another leader' }
      return rec({
        kind: 'Heartbeat',
        term,
        validFor,
        round: options,
        incarnation,
        holds: holds || (reason === free ? false : null),
      })
    case 'Update':
      if (leader !== from) return { refused: 'it speaks for another leader' }
      return rec({ kind: 'Update', term, validFor })
    case 'Revoke':
      return rec({ kind: 'Revoke', term, drained: options === 1, incarnation })
    case 'Ack': {
      const acknowledged = keyOf(requests, request)
      return acknowledged
        ? rec({
            kind: 'Ack',
            request: acknowledged,
            leader,
            term,
            round: options,
            blank: reason === blank || reason === blankHold,
            offer,
            holds,
          })
        : { refused: 'it answers nothing' }
    }
    case 'Rejected': {
      const refusal = keyOf(refusals, result)
      return refusal
        ? rec({ kind: 'Rejected', result: refusal, leader, term, validFor })
        : { refused: 'it rejects for no reason' }
    }
    default:
      return { refused: 'no command between members' }
  }
}

function codeOf(incarnation: number): string {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(incarnationBit + incarnation)
  return bytes.toString('latin1')
}

function incarnationIn(result: string): number {
  return result.length === 4 ? Math.max(0, Buffer.from(result, 'latin1').readUInt32BE() - incarnationBit) : 0
}
