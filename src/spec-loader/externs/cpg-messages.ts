import { type Rec, rec, setOf, type Value } from '../../core/value.ts'
import type { ServiceMessage } from '../../formats/totem/messages.ts'
import { bytesOfLatin1, latin1 } from '../../formats/totem/payload.ts'

/** CONFCHG_CPG_REASON_… of cpg.c, by their names in `spec/totem/types.mu`. */
const reasons = ['', 'ByJoin', 'ByLeave', 'NodeDown', 'NodeUp', 'ProcDown']
/** LIBCPG_PARTIAL_…. */
const fragmentTypes = ['', 'FirstFragment', 'NextFragment', 'LastFragment']

// biome-ignore lint/suspicious/noExplicitAny: a payload of the spec
type Any = Rec & Record<string, any>

/** The source field is left zero, because receivers get the sender from the ring. */
const source = { nodeid: 0, conn: 0n }

/** Converts a CPG payload (`spec/totem/types.mu`) to corosync's message. Throws `TypeError` for any other payload. */
export function cpgMessage(payload: Any): ServiceMessage {
  const { kind, group, pid } = payload
  switch (kind) {
    case 'ProcJoin':
      return { kind: 'CpgProcJoin', group, pid, reason: reasons.indexOf('ByJoin') }
    case 'ProcLeave':
      return { kind: 'CpgProcLeave', group, pid, reason: reasons.indexOf(payload.reason) }
    case 'Downlist':
      return { kind: 'CpgDownlist', oldMembers: payload.before, leftNodes: [...payload.left] }
    case 'JoinList':
      return {
        kind: 'CpgJoinList',
        error: 0,
        members: [...(payload.processes as Iterable<{ group: string; pid: number }>)],
      }
    case 'GroupMcast':
      return { kind: 'CpgMcast', group, pid, source, data: bytesOfLatin1(payload.body) }
    case 'GroupFragmentOf': {
      const [msglen, type] = [payload.whole, fragmentTypes.indexOf(payload.place)]
      return { kind: 'CpgPartialMcast', group, msglen, pid, type, source, data: bytesOfLatin1(payload.body) }
    }
    default:
      throw new TypeError(`there is no ${kind} on the wire`)
  }
}

/** Converts a CPG message to one payload. Other messages, and unknown leave reasons or fragment types, yield none. */
export function cpgPayloads(message: ServiceMessage): Value[] {
  switch (message.kind) {
    case 'CpgProcJoin':
      return [rec({ kind: 'ProcJoin', group: message.group, pid: message.pid })]
    case 'CpgProcLeave': {
      const reason = reasons[message.reason]
      return reason ? [rec({ kind: 'ProcLeave', group: message.group, pid: message.pid, reason })] : []
    }
    case 'CpgDownlist':
      return [rec({ kind: 'Downlist', before: message.oldMembers, left: setOf(message.leftNodes) })]
    case 'CpgJoinList':
      return [
        rec({
          kind: 'JoinList',
          processes: setOf(message.members.map(({ group, pid }) => rec({ group, pid }))),
        }),
      ]
    case 'CpgMcast':
      return [rec({ kind: 'GroupMcast', ...multicastFields(message) })]
    case 'CpgPartialMcast': {
      const place = fragmentTypes[message.type]
      const { group, pid, body, size } = multicastFields(message)
      return place ? [rec({ kind: 'GroupFragment', group, pid, place, body, size })] : []
    }
    default:
      return []
  }
}

function multicastFields({
  group,
  pid,
  data,
}: {
  readonly group: string
  readonly pid: number
  readonly data: Uint8Array
}) {
  return { group, pid, body: latin1(data), size: data.byteLength }
}
