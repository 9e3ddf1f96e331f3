import { compactVersion, formatVersion, observationsVersion } from './format.ts'
import { fileCalls } from './observations.ts'
import { type JsonPath, show } from './values.ts'

/** The first structural error in a line. Only members and their JSON types are checked, not the spec's values. */
interface Misformed {
  readonly path: JsonPath
  readonly why: string
}

/** Returns `undefined` for valid JSON, without allocating. The path of an error is relative to the checked value. */
type Check = (json: unknown) => Misformed | undefined

/** Checks a line against the rules of `trace.schema.json`. It is several times faster than a schema validator, and reports one error. */
export function misformed(what: 'header' | 'event' | 'compactEvent' | 'seen', json: unknown): Misformed | undefined {
  return checks[what](json)
}

const expected = (what: string, json: unknown): Misformed => ({
  path: [],
  why: `expected ${what}, found ${show(json)}`,
})

const within = (name: string | number, { path, why }: Misformed): Misformed => ({ path: [name, ...path], why })

function is(what: string, fits: (json: unknown) => boolean): Check {
  return json => (fits(json) ? undefined : expected(what, json))
}

const text = is('a string', json => typeof json === 'string')
const anything = is('a value', json => json !== undefined)
const node = is('a node id', json => Number.isInteger(json) && (json as number) >= 1 && (json as number) <= 0xffff_ffff)
const count = is('a non-negative number', json => Number.isSafeInteger(json) && (json as number) >= 0)
const time = is('milliseconds', json => typeof json === 'number' && json >= 0 && Number.isFinite(json))
const ms = is('whole milliseconds', json => Number.isSafeInteger(json))
const digest = is('16 hexadecimal digits', json => typeof json === 'string' && /^[0-9a-f]{16}$/.test(json))
const oneOf = (...values: readonly unknown[]): Check =>
  is(values.map(value => JSON.stringify(value)).join(' or '), json => values.includes(json))

function isObject(json: unknown): json is Record<string, unknown> {
  return typeof json === 'object' && json !== null && !Array.isArray(json)
}

/** An object with these members and no others; a name with `?` may be absent. */
function object(members: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(members).map(([name, check]) => ({
    name: name.replace('?', ''),
    optional: name.endsWith('?'),
    check,
  }))
  const names = new Set(checks.map(one => one.name))
  return json => {
    if (!isObject(json)) return expected('an object', json)
    for (let i = 0; i < checks.length; i++) {
      const { name, optional, check } = checks[i] as (typeof checks)[number]
      if (!Object.hasOwn(json, name)) {
        if (optional) continue
        return { path: [], why: `the member ${name} is missing` }
      }
      const problem = check(json[name])
      if (problem) return within(name, problem)
    }
    for (const name in json) if (!names.has(name)) return { path: [name], why: `unknown member ${show(name)}` }
    return undefined
  }
}

/** An object with arbitrary names, each of whose values passes `check`. */
function every(check: Check): Check {
  return json => {
    if (!isObject(json)) return expected('an object', json)
    for (const name in json) {
      const problem = check(json[name])
      if (problem) return within(name, problem)
    }
    return undefined
  }
}

function listOf(check: Check): Check {
  return json => {
    if (!Array.isArray(json)) return expected('a list', json)
    for (let i = 0; i < json.length; i++) {
      const problem = check(json[i])
      if (problem) return within(i, problem)
    }
    return undefined
  }
}

function byKind(kinds: Readonly<Record<string, Check>>, member = 'kind'): Check {
  const known = new Map(Object.entries(kinds))
  return json => {
    if (!isObject(json)) return expected('an object', json)
    const check = known.get(json[member] as string)
    return check ? check(json) : within(member, expected(`one of ${[...known.keys()].join(', ')}`, json[member]))
  }
}

const fields = every(every(anything))

const header = object({
  muster: oneOf('trace'),
  version: oneOf(formatVersion, compactVersion),
  node,
  incarnation: count,
  stack: text,
  machines: listOf(object({ name: text, module: text, hash: text })),
  config: fields,
  'model?': text,
  'observed?': oneOf(true),
  'observes?': oneOf(2, observationsVersion),
  'clock?': object({ id: text, zero: ms }),
  'file?': text,
  'blank?': oneOf(true),
  'masked?': oneOf(true),
  'lost?': text,
  'gap?': text,
  'clockStep?': ms,
  'saves?': oneOf('beforeSends', 'awaited'),
  'sendsBefore?': text,
  'resumes?': object({ index: count, state: fields }),
  'clear?': listOf(text),
})

const left = listOf(object({ machine: text, timer: anything, ms: count }))

const input = byKind({
  start: object({ kind: text, 'kept?': fields }),
  message: object({ kind: text, from: node, message: anything, 'left?': left }),
  signal: object({ kind: text, signal: anything, 'left?': left }),
  timer: object({ kind: text, machine: text, timer: anything, 'left?': left }),
  configure: object({ kind: text, machine: text, config: every(anything) }),
  stop: object({ kind: text, 'error?': text, 'fatal?': every(anything) }),
})

const effect = byKind({
  send: object({ kind: text, machine: text, message: anything, to: listOf(node) }),
  emit: object({ kind: text, machine: text, signal: anything }),
  arm: object({ kind: text, machine: text, timer: anything, least: ms, most: ms }),
  cancel: object({ kind: text, machine: text, timer: anything }),
  failed: object({ kind: text, machine: text, property: text, site: count }),
})

const texts = every(text)
const readingOf = (members: Readonly<Record<string, Check>>): Check => object({ kind: text, of: text, ...members })

const reading = byKind(
  {
    time: readingOf({ wall: ms, zone: ms }),
    records: readingOf({ boot: text, lastBoot: text, rememberedIn: text, active: texts, finished: text }),
    fencing: readingOf({ target: text, levels: listOf(texts), devices: listOf(texts) }),
    booth: readingOf({ options: texts, whole: oneOf(true, false) }),
    handler: readingOf({ exits: listOf(ms) }),
    grants: readingOf({ granted: listOf(text), ticket: text }),
  },
  'of',
)

const seen = listOf(
  byKind({
    pause: object({ kind: text, ms: count }),
    save: object({ kind: text, calls: listOf(oneOf(...fileCalls)), 'state?': digest }),
    saveBegan: object({ kind: text }),
    saveFailed: object({ kind: text }),
    unsaved: object({ kind: text }),
    planError: object({ kind: text, error: text }),
    error: object({ kind: text, error: text }),
    send: object({ kind: text, message: text, to: listOf(node), 'dropped?': listOf(node) }),
    spawn: object({
      kind: text,
      process: count,
      resource: text,
      task: text,
      interval: count,
      timeout: time,
      standard: oneOf('ocf', 'lsb', 'systemd', 'stonith'),
      action: text,
      'subject?': text,
      'time?': time,
      'limit?': ms,
      'configured?': object({ deviations: listOf(text), 'delay?': listOf(count), 'timeout?': count }),
    }),
    survivors: object({ kind: text, process: count, count }),
    ticket: object({
      kind: text,
      ticket: text,
      state: oneOf('granted', 'standby', 'revoked', 'unchanged'),
      'lease?': json => (json === null ? undefined : ms(json)),
    }),
    deliveries: object({ kind: text, count, checksum: count }),
    file: object({ kind: text, text }),
    reading,
    clocks: object({ kind: text, stepped: ms, suspended: count }),
    closed: object({ kind: text, peer: node }),
    exit: object({ kind: text, process: count, code: json => (json === null ? undefined : count(json)) }),
  }),
)

const compactEvent = object({ node, index: count, time, input, 'seen?': seen })

const event = object({
  node,
  index: count,
  time,
  input,
  effects: listOf(effect),
  digest,
  'changed?': every(anything),
  'seen?': seen,
  'clear?': listOf(text),
})

const checks = { header, event, compactEvent, seen }
