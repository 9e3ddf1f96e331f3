import { alternatives } from '../../../core/lists.ts'

/** The type of an attribute. `expected` completes "must be". */
export interface ValueType {
  readonly expected: string
  readonly accepts: (value: string) => boolean
}

// The productions NameStartChar and NameChar of XML 1.0, without the colon.
const nameStart =
  'A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u2070-\\u218F' +
  '\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD'
const nameRest = `\\u0300-\\u036F${nameStart}0-9.\\u00B7\\u203F\\u2040-`
const xmlName = new RegExp(`^[${nameStart}][${nameRest}]*$`)
const notInName = new RegExp(`[^${nameRest}]`, 'gu')

/** Replaces what an id cannot contain by dots, as Pacemaker does in the ids that it generates. */
export function sanitisedId(wanted: string): string {
  return wanted.replace(notInName, '.')
}

export const text: ValueType = { expected: 'text', accepts: () => true }

/** Unique in the configuration. */
export const id: ValueType = {
  expected: 'an XML name: letters, digits, "_", "-" and ".", beginning with a letter or "_"',
  accepts: value => xmlName.test(value),
}

/** The id of another element. */
export const reference: ValueType = { expected: id.expected, accepts: id.accepts }

/** Names that appear in logs and commands, but need not be XML names. */
export const singleLine: ValueType = {
  expected: 'free of control characters',
  accepts: value => !/\p{Cc}/u.test(value),
}

export function matching(expected: string, pattern: RegExp): ValueType {
  return { expected, accepts: value => pattern.test(value) }
}

/** As in XML Schema, white space around a number or keyword is ignored. */
function token(expected: string, pattern: string): ValueType {
  return matching(expected, new RegExp(`^[ \\t\\r\\n]*(?:${pattern})[ \\t\\r\\n]*$`))
}

export function oneOf(keywords: string): ValueType {
  return token(alternatives(keywords.split(' ')), keywords.replaceAll(' ', '|'))
}

export const boolean: ValueType = oneOf('true false 1 0')
export const integer: ValueType = token('an integer', '[+-]?\\d+')
export const natural: ValueType = token('an integer from 0', '\\+?\\d+|-0+')
export const positive: ValueType = token('an integer from 1', '\\+?0*[1-9]\\d*')
export const score: ValueType = token('an integer, INFINITY or -INFINITY', '[+-]?(?:\\d+|INFINITY)')
