import type { Named } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import type { Request } from '../wire.ts'

/** VOTEQUORUM_QDEVICE_MAX_NAME_LEN, with the NUL. */
const nameSize = 255
/** The same limit as on the control socket and in corosync-quorumtool. */
const maxVotes = 0x7fff_ffff

/** By request id, converts a request to a signal of `spec/votequorum/votequorum.mu`, or to `undefined` if a parameter is invalid. */
export const commands: Readonly<Record<number, (request: Request) => Named | undefined>> = {
  1: function setExpected(request) {
    const expected = request.u32(16)
    return expected <= maxVotes ? rec({ kind: 'SetExpectedVotes', expected }) : undefined
  },
  2: function setVotes(request) {
    const [votes, node] = [request.u32(16), request.u32(20)]
    if (votes > maxVotes) return undefined
    return node === 0 ? rec({ kind: 'SetDeviceVotes', votes }) : rec({ kind: 'SetNodeVotes', node, votes })
  },
  6: function unregister(request) {
    return rec({ kind: 'UnregisterDevice', name: deviceName(request) })
  },
  7: function rename(request) {
    return rec({ kind: 'RenameDevice', old: deviceName(request), new: deviceName(request, 16 + nameSize) })
  },
  8: function poll(request) {
    const [rep, seq] = [request.u32(280), Number(request.u64(288))]
    // An invalid ring id is replaced by one that is never installed, so that the machine gives its usual refusal.
    const ring = rec(rep > 0 && Number.isSafeInteger(seq) ? { rep, seq } : { rep: 1, seq: -1 })
    return rec({ kind: 'PollDevice', name: deviceName(request), castsVote: request.u32(272) !== 0, ring })
  },
  9: function masterWins(request) {
    return rec({ kind: 'SetMasterWins', name: deviceName(request), allowed: request.u32(272) !== 0 })
  },
}

/** The last byte of the field is treated as the NUL, whatever its value. */
export function deviceName(request: Request, at = 16): string {
  return request.text(at, nameSize).slice(0, nameSize - 1)
}
