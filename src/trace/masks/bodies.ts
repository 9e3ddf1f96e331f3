/*
 * Traces have the messages of applications only as runs of full stops, of the same length. No machine reads these bytes, so a replay
 * takes the same steps. This file finds them in the encoded messages of Totempg, `packets.ts` follows those across fragments, and
 * `values.ts` masks the values of a step.
 */
import { keyPrefix } from '../keys.ts'

export const filler = (text: string): string => '.'.repeat(text.length)

/** The groups of Muster's own messages, whose secrets are encrypted (`encrypted.ts`), and that of the views. */
const groups = { controllers: 'muster-resources', parents: 'muster-satellites', views: 'muster-views:' }
/** Totempg's header for the group of corosync's services, in little endian. A node reads no other byte order. */
const services = '\x01\0\x01\0a'
/** The sizes of `CpgMcast` and `CpgPartialMcast` without their bodies, by their ids (`formats/totem/service.ts`). */
const multicasts: Readonly<Record<string, number>> = { '\x03\0\x02\0': 184, '\x06\0\x02\0': 200 }
const at = { id: services.length, nameLength: services.length + 16, name: services.length + 24 }
/** The layout of `spec-loader/externs/view-messages.ts`. */
const view = { opened: 2, app: 6, appHead: 28 }

/**
 * How many bytes at the beginning of a message are not an application's. `head` may be a beginning of the message too. If that is too
 * short to decide, none of it is an application's, and the result is `undefined`.
 */
export function clearLength(head: string): number | undefined {
  if (head.length < at.id + 4) return undefined
  const size = head.startsWith(services) ? multicasts[head.slice(at.id, at.id + 4)] : undefined
  if (size === undefined) return Infinity
  const start = services.length + size
  if (head.length < start) return undefined
  const group = head.slice(at.name, at.name + Math.min(128, littleEndian(head, at.nameLength)))
  const clear = clearInBody(group, head.slice(start))
  return clear === undefined ? undefined : start + clear
}

/** The same for the body of a multicast to this group. */
export function clearInBody(group: string, body: string): number | undefined {
  if (group.startsWith(groups.controllers)) return Infinity
  if (group === groups.parents) return clearInRelayed(body)
  return group.startsWith(groups.views) ? clearInView(body) : 0
}

/** In JSON: a value with such a message, or the header of a multicast to a group that is not Muster's own in any release. */
const inClear = new RegExp(
  [
    'CpgMcast|ViewSend|GroupMcast|GroupFragment|"withheld":\\[\\{|"pending":\\["',
    String.raw`a\\u000[36]\\u0000\\u0002\\u0000(?![^]{20,120}?(${groups.controllers}|muster-version|${groups.parents}))`,
  ].join('|'),
)

/** Whether the text of a trace that is not masked may have a message of an application. */
export function showsApplications(text: string): boolean {
  return inClear.test(text)
}

/** Masks all but the first `clear` characters. */
export function maskedAfter(clear: number | undefined, text: string): string {
  return clear === undefined || clear >= text.length ? text : text.slice(0, clear) + filler(text.slice(clear))
}

/** A message of the parents has its keys, a length and that much JSON, and then the body of a satellite's message. */
function clearInRelayed(body: string): number | undefined {
  let start = 0
  while (body.startsWith(keyPrefix, start)) start += keyPrefix.length + 22
  if (body.length < start + keyPrefix.length) return undefined
  return start + 4 + littleEndian(body, start)
}

function clearInView(body: string): number | undefined {
  if (body.length < 5) return undefined
  const start = body.charCodeAt(2) === view.opened ? 5 + 4 * (256 * body.charCodeAt(3) + body.charCodeAt(4)) : 0
  if (body.length < start + 4) return undefined
  return body.charCodeAt(start + 3) === view.app ? start + view.appHead : Infinity
}

function littleEndian(text: string, from: number): number {
  return [3, 2, 1, 0].reduce((sum, i) => 256 * sum + text.charCodeAt(from + i), 0)
}
