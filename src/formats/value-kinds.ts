import { nearest } from './nearest.ts'

/** The type of a key's value, as corosync parses it. */
export type Kind =
  | { readonly takes: 'text' }
  /** Text that is validated by the code that interprets it. */
  | { readonly takes: 'own text' }
  /** A value that is not an integer in this range is rejected, even if a later line overrides the key. */
  | {
      readonly takes: 'number'
      readonly least: number
      readonly most: number
      readonly unit?: 'ms'
      /** 0 means unset. */
      readonly zeroIsNone?: boolean
      /** The hint for an invalid value, for keys without a default. */
      readonly hint?: string
    }
  /** A 64-bit number. Negative values wrap. */
  | { readonly takes: 'long number' }
  /** 0 is off, any other number up to 255 is on. */
  | { readonly takes: 'flag' }
  /** Other values are rejected. With `last`, only the last occurrence of the key is checked. */
  | { readonly takes: 'word'; readonly of: readonly string[]; readonly last: boolean; readonly anyCase?: boolean }
  /** Other values are accepted, and treated as `otherwise`. */
  | { readonly takes: 'loose word'; readonly of: readonly string[]; readonly otherwise: string }

interface Remark {
  readonly severity: 'error' | 'warning'
  readonly code: string
  readonly message: string
  readonly hint?: string
}

/** Checks a value as corosync does. `last` is true if no later line overrides the key. */
export function checkValue(name: string, kind: Kind, value: string, last: boolean): Remark | undefined {
  switch (kind.takes) {
    case 'text':
      return last ? checkText(name, value) : undefined
    case 'own text':
      return undefined
    case 'number':
      return checkNumber(name, kind, value, last)
    case 'long number':
      return isWithin(value, -maxU64, maxU64) ? undefined : rangeError(name, value, `up to ${maxU64}`)
    case 'flag': {
      if (!isWithin(value, 0, 255)) return rangeError(name, value, 'from 0 to 255', flagHint(name, value))
      const number = wholeNumber(value) ?? 0
      if (!last || number < 2) return undefined
      return valueWarning(`${name} is a boolean; ${number} is treated as 1`, 'write 0 or 1')
    }
    case 'word': {
      if (!last && kind.last) return undefined
      if (kind.of.includes(kind.anyCase ? value.toLowerCase() : value)) return undefined
      const message = `${name} must be ${kind.of.join(', ')}, not ${shown(value)}`
      return { severity: 'error', code: 'CF011', message, hint: wordHint(name, value, kind.of) ?? removeHint }
    }
    case 'loose word': {
      if (!last || kind.of.includes(value)) return undefined
      const message = `${name} must be ${kind.of.join(' or ')}; corosync treats ${shown(value)} as ${kind.otherwise}`
      return valueWarning(message, wordHint(name, value, kind.of))
    }
  }
}

const removeHint = 'remove the line to use the default'
const maxU64 = 2n ** 64n - 1n

function checkNumber(
  name: string,
  { least, most, unit, zeroIsNone, hint }: Kind & { readonly takes: 'number' },
  value: string,
  last: boolean,
): Remark | undefined {
  if (!isWithin(value, least, most))
    return rangeError(name, value, `from ${least} to ${most}`, numberHint(name, value, most, unit) ?? hint)
  if (!last || !zeroIsNone || wholeNumber(value) !== 0) return undefined
  return { severity: 'warning', code: 'CF020', message: `${name}: 0 means unset: the default applies` }
}

/** corosync supports neither quotes nor trailing comments. Both become part of the value. */
function checkText(name: string, value: string): Remark | undefined {
  const bare = bareValue(value)
  if (bare === value || bare === '') return undefined
  const message = `all of ${shown(value)} is the value of ${name}: corosync supports neither quotes nor trailing comments`
  return { severity: 'warning', code: 'CF025', message, hint: `write ${name}: ${bare}` }
}

function rangeError(name: string, value: string, range: string, meant?: string): Remark {
  const what = wholeNumber(value) === undefined ? 'an integer' : 'a number'
  const message = `${name} must be ${what} ${range}, not ${shown(value)}`
  return { severity: 'error', code: 'CF010', message, hint: meant ?? removeHint }
}

function valueWarning(message: string, meant: string | undefined): Remark {
  return { severity: 'warning', code: 'CF011', message, ...(meant !== undefined && { hint: meant }) }
}

/** Suggests the intended number for values such as `3s`, `1000 ms`, `"5"` and `1 # one`. */
function numberHint(name: string, value: string, most: number, unit: 'ms' | undefined): string | undefined {
  const [, digits, seconds] = /^([0-9]{1,15})(?:\.0*)?\s*(?:ms|(s|sec|seconds?))?$/.exec(bareValue(value)) ?? []
  if (digits === undefined || (seconds !== undefined && unit !== 'ms')) return undefined
  const number = Number(digits) * (seconds === undefined ? 1 : 1000)
  return number > most ? undefined : `write ${name}: ${number}${commentHint(value)}`
}

function flagHint(name: string, value: string): string | undefined {
  const bare = bareValue(value).toLowerCase()
  if (isOn(bare)) return `write ${name}: 1${commentHint(value)}`
  return isOff(bare) ? `write ${name}: 0${commentHint(value)}` : undefined
}

function wordHint(name: string, value: string, words: readonly string[]): string | undefined {
  const bare = bareValue(value).toLowerCase()
  const same = words.find(word => word === bare)
  if (same !== undefined) return `write ${name}: ${same}${commentHint(value)}`
  const alike = words.find(word => (isOn(bare) && isOn(word)) || (isOff(bare) && isOff(word)))
  const like = alike ?? nearest(bare, words)
  return like && `did you mean ${like}?`
}

function isOn(word: string): boolean {
  return ['yes', 'on', 'true', '1', 'enabled'].includes(word)
}

function isOff(word: string): boolean {
  return ['no', 'off', 'false', '0', 'disabled'].includes(word)
}

/** Strips surrounding quotes, and a trailing comment, semicolon or comma. */
export function bareValue(value: string): string {
  return value
    .replace(/\s+(#|\/\/).*$/, '')
    .replace(/[;,]$/, '')
    .replace(/^(["'])(.*)\1$/, '$2')
    .trim()
}

export function commentHint(value: string): string {
  return /\s(#|\/\/)/.test(value) ? '; comments must be on lines of their own' : ''
}

/** Parses the text as C's strtoll does, and checks the range. */
function isWithin(text: string, least: number | bigint, most: number | bigint): boolean {
  const [, digits] = integerPattern.exec(text) ?? []
  return digits !== undefined && BigInt(digits) >= least && BigInt(digits) <= most
}

/** strtoll skips leading white space. The line parser has trimmed only blanks and tabs. */
const integerPattern = /^[ \t\v\f\r]*\+?(-?[0-9]+)$/

/** Parses a decimal integer with an optional sign and leading zeros. Returns `undefined` for other text, and beyond ±2^53. */
export function wholeNumber(text: string): number | undefined {
  const [, digits] = integerPattern.exec(text) ?? []
  const value = Number(digits)
  return digits !== undefined && Number.isSafeInteger(value) ? value + 0 : undefined
}

/** Quotes and abbreviates a value for a message. */
export function shown(value: string): string {
  if (value === '') return 'nothing'
  return JSON.stringify(value.length > 40 ? `${value.slice(0, 39)}…` : value)
}
