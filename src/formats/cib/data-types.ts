/** Parses scores, booleans and durations as Pacemaker does (pacemaker-explained, "Data types"). Invalid text gives `null`. */

const infinity = 1_000_000

/** Clamps a number, so that the scheduler's sums stay exact. */
function bounded(number: number): number {
  const largest = 2 ** 46
  return number > largest ? largest : number < -largest ? -largest : number + 0
}

/** The whole number that a text begins with, as strtoll finds it. */
export function readNumber(text: string): number | null {
  const number = text === '' ? Number.NaN : Number.parseInt(text, 10)
  return Number.isNaN(number) ? null : bounded(number)
}

/** Parses a decimal number and multiplies it by 1,000, because the scheduler compares the numbers in rules as integers. */
export function readThousandths(text: string): number | null {
  return /^\s*[+-]?(\d+\.?\d*|\.\d+)\s*$/.test(text) ? bounded(Math.round(Number(text) * 1000)) : null
}

/** The colours have fixed scores here. For health attributes, the scheduler applies the `node-health-*` options itself. */
export function readScore(text: string): number | null {
  const word = text.trim().toLowerCase()
  if (word === 'infinity' || word === '+infinity') return infinity
  if (word === '-infinity' || word === 'red') return -infinity
  if (word === 'yellow' || word === 'green') return 0
  const number = readNumber(text)
  return number === null ? null : Math.max(-infinity, Math.min(infinity, number))
}

export function readBoolean(text: string): boolean | null {
  const word = text.toLowerCase()
  if (['true', 'on', 'yes', 'y', '1'].includes(word)) return true
  return ['false', 'off', 'no', 'n', '0'].includes(word) ? false : null
}

const units: Readonly<Record<string, number>> = {
  '': 1000,
  s: 1000,
  sec: 1000,
  ms: 1,
  msec: 1,
  us: 0.001,
  usec: 0.001,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
  hr: 3_600_000,
}

/**
 * Parses a duration into milliseconds. A number without a unit means seconds. ISO 8601 durations without years or months are accepted
 * too, and `P30S` is read as `PT30S`.
 */
export function readMs(text: string): number | null {
  const iso = /^P(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?)?(?:(\d+)S)?$/.exec(text)
  if (iso && /\d/.test(text)) {
    const [weeks, days, hours, minutes, seconds] = iso.slice(1).map(part => Number(part ?? 0)) as [
      number,
      number,
      number,
      number,
      number,
    ]
    return bounded(((((weeks * 7 + days) * 24 + hours) * 60 + minutes) * 60 + seconds) * 1000)
  }
  const found = /^\s*([+-]?\d+)(?:\.\d*)?\s*([a-z]*)\s*$/i.exec(text)
  const unit = lookUp(units, found?.[2])
  return found && unit !== undefined ? bounded(Math.trunc(Number(found[1]) * unit)) : null
}

/** Parses a timeout, which must be positive, and must fit a timer. */
export function readTimeout(text: string): number | null {
  const ms = readMs(text) ?? 0
  return ms > 0 ? Math.min(ms, 2 ** 31 - 1) : null
}

/** These numbers equal the role constants of `spec/policy/state.mu`. */
const roles: Readonly<Record<string, number>> = {
  stopped: 1,
  started: 2,
  slave: 3,
  unpromoted: 3,
  master: 4,
  promoted: 4,
}

/** Returns the number of a role, or 0 if the role is missing or unknown. */
export function readRole(text: string | undefined): number {
  return lookUp(roles, text) ?? 0
}

/** Ignores case, and the properties that every object inherits, such as `constructor`. */
function lookUp(table: Readonly<Record<string, number>>, word = ''): number | undefined {
  const key = word.toLowerCase()
  return Object.hasOwn(table, key) ? table[key] : undefined
}
