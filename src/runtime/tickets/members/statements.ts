import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { type Agreement, AgreementShape, type MemberSettings } from '../../../../gen/ticket/members/lists.ts'
import { type MemberStatement, MemberStatementShape } from '../../../../gen/ticket/members/messages.ts'
import { decode, encode, type Json } from '../../../core/json.ts'
import { memberId, readAddress } from '../../../formats/booth/address.ts'

/** During a change, a list can have the 16 members of two files. */
const maxSeats = 32
/** Four such lists of IPv6 addresses fit. */
const maxJsonBytes = 16 * 2 ** 10
/** Far above any real count or time in milliseconds, and low enough that the spec's sums cannot overflow. */
const maxNumber = 2 ** 42

/** A statement travels as deflated JSON. It repeats each address up to four times, and should fit into one packet. */
export function encodeStatement(message: MemberStatement): Buffer {
  return deflateRawSync(JSON.stringify(encode(MemberStatementShape, message)))
}

export function decodeStatement(bytes: Uint8Array): MemberStatement | undefined {
  let json: unknown
  try {
    json = JSON.parse(inflateRawSync(bytes, { maxOutputLength: maxJsonBytes }).toString())
  } catch {
    return undefined
  }
  const read = decode(MemberStatementShape, json)
  if ('misfit' in read) return undefined
  const message = read.value as MemberStatement
  const { settings, agreement, ownedTerm } = message.statement
  const numbers = [settings.expire, settings.acquireAfter, ownedTerm ?? 0]
  return numbers.every(isCount) && isList(settings.members) && isAgreement(agreement) ? message : undefined
}

export function encodeAgreement(agreement: Agreement): Json {
  return encode(AgreementShape, agreement)
}

export function decodeAgreement(json: unknown): Agreement | undefined {
  const read = decode(AgreementShape, json)
  return 'value' in read && isAgreement(read.value as Agreement) ? (read.value as Agreement) : undefined
}

function isAgreement({ version, members, promised, accepted }: Agreement): boolean {
  const ballots = [promised, accepted].filter(one => one !== null)
  return isCount(version) && isList(members) && ballots.every(one => isCount(one.number) && isList(one.members))
}

/** The addresses of a list reach sockets and logs. */
function isList(members: MemberSettings['members']): boolean {
  if (members.size === 0 || members.size > maxSeats) return false
  return [...members].every(([id, { address }]) => readAddress(address) === address && memberId(address) === id)
}

function isCount(value: number): boolean {
  return value >= 0 && value <= maxNumber
}
