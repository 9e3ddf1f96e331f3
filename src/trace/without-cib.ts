import type { Event } from './format.ts'

/** Fields with the XML of a CIB, or with bytes of messages that may carry a part of it. */
export const cibFields: ReadonlySet<string> = new Set(['source', 'body', 'pieces', 'parts'])

/** Replaces CIB texts by their sizes, for reports. They are ciphertext or, in traces of earlier releases, contain passwords. */
export function withoutCib({ node, index, time, digest, input, effects, changed }: Event): Event {
  return redact({ node, index, time, digest, input, effects, changed }, false) as Event
}

function redact(value: unknown, inCibField: boolean): unknown {
  if (typeof value === 'string') return inCibField ? `${value.length} bytes` : value
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(one => redact(one, inCibField))
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, redact(one, cibFields.has(name))]))
}
