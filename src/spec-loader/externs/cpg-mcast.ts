import { maker, type Rec } from '../../core/value.ts'
import { viewPrefix } from './view-messages.ts'

/**
 * The fast path for CPG multicasts, the most frequent message: it encodes and decodes them directly as strings with one
 * character for each byte. Integers are little-endian.
 * The bytes equal those of the general codec, `formats/totem/service.ts`, in the totempg group "a".
 */

// The totempg header has the number of groups and the name's length, two bytes each, then the name.
const head = '\x01\0\x01\0a'
/** The message id, which follows that header: function 3 (multicast) of service 2 (CPG). */
const id = '\x03\0\x02\0'
/** The size of corosync's `struct req_exec_cpg_mcast` without the body. */
const structSize = 184
const longestName = 128
/** The number of bytes before the body. */
const size = head.length + structSize
/** The byte offsets of the fields in a message. */
const at = {
  size: head.length + 8,
  nameLength: head.length + 16,
  name: head.length + 24,
  length: head.length + 152,
  pid: head.length + 160,
} as const
/** Fields of 32 bits are padded to 64. */
const pad = '\0\0\0\0'
const unnamed = '\0'.repeat(longestName)
/** The source field is left zero, because receivers get the sender from the ring. */
const source = '\0'.repeat(16)

const groupMcast = maker<Rec & Readonly<Record<string, string | number>>>('kind', 'group', 'pid', 'body', 'size')

/** A cached header with its fields. A process mostly sends messages of one length to one group. */
interface Head {
  readonly text: string
  readonly group: string
  readonly pid: number
  readonly length: number
}
const none: Head = { text: '', group: '', pid: 0, length: Number.NaN }
// The headers of the last message that was encoded and of the last that was decoded.
let written = none
let read = none

/** Encodes a multicast. Returns `undefined` if the name or pid does not fit, or if a character is not a byte. */
export function groupMcastText(group: string, pid: number, body: string): string | undefined {
  if (wide.test(body)) return undefined
  if (written.group !== group || written.pid !== pid || written.length !== body.length) {
    if (group.length > longestName || wide.test(group) || pid !== pid >>> 0) return undefined
    written = { text: headText(group, pid, body.length), group, pid, length: body.length }
  }
  return written.text + body
}
const wide = /[^\0-\xff]/

function headText(group: string, pid: number, length: number): string {
  const name = u32(group.length) + pad + group + unnamed.slice(group.length)
  const sizes = `${id}${pad}${u32(structSize + length)}${pad}`
  return `${head}${sizes}${name}${u32(length)}${pad}${u32(pid)}${pad}${source}`
}

/** Decodes a totempg message to a payload of `spec/totem/types.mu`. Returns `undefined` unless it is a valid CPG multicast. */
export function readGroupMcast(message: string): Rec | undefined {
  const length = message.length - size
  if (length !== read.length || message.slice(0, size) !== read.text) {
    const head = readHead(message, length)
    if (!head) return undefined
    read = head
  }
  return groupMcast({ kind: 'GroupMcast', group: read.group, pid: read.pid, body: message.slice(size), size: length })
}

function readHead(message: string, length: number): Head | undefined {
  if (length < 0 || !message.startsWith(head) || !message.startsWith(id, head.length)) return undefined
  const named = numberAt(message, at.nameLength)
  if (numberAt(message, at.size) !== structSize + length || numberAt(message, at.length) !== length) return undefined
  // A group name with `viewPrefix` marks a message of a group with views, which the general codec decodes.
  if (named > longestName || message.startsWith(viewPrefix, at.name)) return undefined
  const group = message.slice(at.name, at.name + named)
  return { text: message.slice(0, size), group, pid: numberAt(message, at.pid), length }
}

function u32(n: number): string {
  return String.fromCharCode(n & 255, (n >>> 8) & 255, (n >>> 16) & 255, n >>> 24)
}

function numberAt(text: string, from: number): number {
  const low = text.charCodeAt(from) | (text.charCodeAt(from + 1) << 8) | (text.charCodeAt(from + 2) << 16)
  return low + text.charCodeAt(from + 3) * 2 ** 24
}
