import type { Address, Change, CpgConfchg } from '../../../../gen/groups/cpg.ts'
import type { Ring } from '../../../../gen/totem/types.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { DeliveryParts } from '../../../formats/control-frames.ts'
import { longestGroup } from '../../../formats/group-name.ts'
import { type Field, MalformedRequest, message, type Request } from '../wire.ts'

/** The ids of ipc_cpg.h. */
// biome-ignore format: a table of constants
export const requests = {
  join: 0, leave: 1, mcast: 2, membership: 3, localGet: 4, iterationInitialize: 5, iterationNext: 6,
  iterationFinalize: 7, finalize: 8, partialMcast: 12,
} as const
// biome-ignore format: a table of constants
export const responses = {
  join: 0, leave: 1, membership: 3, confchg: 4, deliver: 5, localGet: 7, iterationInitialize: 9,
  iterationNext: 10, iterationFinalize: 11, finalize: 12, totemConfchg: 13, partialDeliver: 17, partialSend: 18,
} as const
export const fragmentTypes = { first: 1, continued: 2, last: 3 } as const

/** CPG_MEMBERS_MAX: libcpg copies each list into an array of this size, without a check. */
export const maxMembers = 128
/** A longer message is fragmented, in both directions. */
export const maxUnfragmented = 2 ** 20 - 1024

const reasons = { ByJoin: 1, ByLeave: 2, NodeDown: 3, NodeUp: 4, ProcDown: 5 } as const
const deliveryHead = 184

export function groupAt(request: Request, at: number): string {
  const length = request.u32(at)
  if (length > longestGroup) throw new MalformedRequest(`a group name of ${length} bytes`)
  return request.latin1(at + 8, length)
}

export function groupField(at: number, group: string): Record<number, Field> {
  return { [at]: group.length, [at + 8]: group }
}

export function addresses(list: Iterable<Address | Change>): number[] {
  return [...list].flatMap(one => [one.node, 0, one.pid, 0, 'reason' in one ? reasons[one.reason] : 0, 0])
}

export function confchgEvent({ group, members, left, joined }: CpgConfchg): Buffer {
  const all = addresses([...members, ...left, ...joined])
  const counts = { 160: members.size, 168: joined.size, 176: left.size }
  return message(responses.confchg, 'Ok', 184 + 4 * all.length, { ...groupField(24, group), ...counts, 184: all })
}

export function ringEvent({ rep, seq }: Ring, members: readonly NodeId[]): Buffer {
  const fields = { 24: rep, 32: BigInt(seq), 40: members.length, 44: members }
  return message(responses.totemConfchg, 'Ok', 48 + 4 * members.length, fields)
}

/** Returns a function that encodes a delivery and passes its events to `send`. The buffer is reused for the next delivery. */
export function createDeliveryWriter(): (delivery: DeliveryParts, send: (event: Buffer) => void) => void {
  const buffer = Buffer.allocUnsafeSlow(deliveryHead + maxUnfragmented)
  let written: string | undefined
  let event = buffer

  return (delivery, send) => {
    const { group, node, pid } = delivery
    let body = ''
    for (const part of delivery.parts) body += part
    if (body.length > maxUnfragmented) return inFragments(delivery, body, send)
    if (group !== written) message(responses.deliver, 'Ok', deliveryHead, groupField(24, group)).copy(buffer)
    written = group
    if (event.length !== deliveryHead + body.length) event = buffer.subarray(0, deliveryHead + body.length)
    buffer.writeUInt32LE(event.length, 8)
    buffer.writeUInt32LE(body.length, 160)
    buffer.writeUInt32LE(node, 168)
    buffer.writeUInt32LE(pid, 176)
    buffer.write(body, deliveryHead, 'latin1')
    send(event)
  }
}

function inFragments({ group, node, pid }: DeliveryParts, body: string, send: (event: Buffer) => void): void {
  for (let at = 0; at < body.length; at += maxUnfragmented) {
    const part = body.slice(at, at + maxUnfragmented)
    const fragmentType =
      at === 0 ? fragmentTypes.first : at + part.length < body.length ? fragmentTypes.continued : fragmentTypes.last
    const fields = { 160: body.length, 168: part.length, 176: node, 184: pid, 192: fragmentType, 200: part }
    send(message(responses.partialDeliver, 'Ok', 200 + part.length, { ...groupField(24, group), ...fields }))
  }
}
