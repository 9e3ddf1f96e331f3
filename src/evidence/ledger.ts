import { existsSync, writeFileSync } from 'node:fs'
import { isMatching, P } from 'ts-pattern'
import { readProjectFile } from '../spec-loader/load.ts'

/** One mutant of a recorded draw. */
export interface DrawnMutant {
  readonly name: string
  readonly change: string
  readonly fate: string
  readonly by?: string
  /** Added by hand: why the mutant cannot change behaviour. It then counts neither way. */
  readonly equivalent?: string
  /** Added by hand: why no property catches it. */
  readonly why?: string
}

export interface Draw {
  readonly seed: number
  /** The digest of the code from which the mutants were drawn. */
  readonly code: string
  /** A scenario was tried only after all searches and walks. Up to 0.5.0, the cheapest check of any kind came first. */
  readonly propertiesFirst?: boolean
  /** The CPU seconds of searches and walks for each mutant. */
  readonly maxSeconds?: number
  readonly mutants: readonly DrawnMutant[]
}

/** One clause of a guarantee. `property` holds in the model `search`, and is violated there by the named `mutant`. */
export type Claim = Readonly<Record<'text' | 'property' | 'search' | 'mutant', string>>

/** A subject's guarantee, as a text or clause by clause, and by model, the faults under which its search checks it. */
export interface Guarantee {
  readonly text?: string
  readonly claims?: readonly Claim[]
  readonly searches: Readonly<Record<string, string>>
}

/** The file `evidence.json` beside the specs. It holds the choices and the measurements that a run does not repeat. */
export interface Ledger {
  readonly version: 1
  /** The number of seeded walks, by model. */
  readonly walks: Readonly<Record<string, number>>
  /** The same for steered walks. */
  readonly steered?: Readonly<Record<string, number>>
  /** By subject. */
  readonly guarantees?: Readonly<Record<string, Guarantee>>
  /** The models that a budget never leaves out. */
  readonly required: readonly string[]
  /** The models whose search is left out for its cost. */
  readonly deferred: readonly string[]
  /** By model, the number of states that its search has. If the field is absent, none is recorded. */
  readonly states?: Readonly<Record<string, number>>
  /** With `fail`, a scenario that violates an invariant of its model fails. By default it passes with a warning. */
  readonly scenarioInvariants?: 'warn' | 'fail'
  /** The latest draw of mutants, by subject. */
  readonly draws: Readonly<Record<string, Draw>>
}

const empty: Ledger = { version: 1, walks: {}, required: [], deferred: [], draws: {} }

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const isDraw = isMatching({
  seed: P.number,
  code: P.string,
  propertiesFirst: P.optional(P.boolean),
  maxSeconds: P.optional(P.number),
  mutants: P.array({
    name: P.string,
    change: P.string,
    fate: P.string,
    by: P.optional(P.string),
    equivalent: P.optional(P.string),
    why: P.optional(P.string),
  }),
})
const searches = P.when(all => isRecord(all) && Object.values(all).every(one => typeof one === 'string'))
const claim = { text: P.string, property: P.string, search: P.string, mutant: P.string }
const isGuarantee = (value: unknown): boolean =>
  isMatching({ searches, text: P.string, claims: P.optional(undefined) }, value) ||
  isMatching({ searches, text: P.optional(undefined), claims: [claim, ...P.array(claim)] }, value)
type Rule = readonly [wanted: string, fits: (value: unknown) => boolean]
const counts: Rule = [
  'a positive whole number for each model, as in { "Big": 100 }',
  value => isRecord(value) && Object.values(value).every(one => Number.isSafeInteger(one) && one > 0),
]
const fields = new Map<string, Rule>([
  ['version', ['1', value => value === 1]],
  ['walks', counts],
  ['steered', counts],
  ['states', counts],
  [
    'guarantees',
    [
      'like { "Lock": { "text": "It has one holder.", "searches": { "LockKilled": "one kill" } } }, or have "claims" in place of "text", each with "text", "property", "search" and "mutant"',
      value => isRecord(value) && Object.values(value).every(isGuarantee),
    ],
  ],
  ['required', ['a list of names of models', isMatching(P.array(P.string))]],
  ['deferred', ['a list of names of models', isMatching(P.array(P.string))]],
  ['scenarioInvariants', ['"warn" or "fail"', value => value === 'warn' || value === 'fail']],
  ['draws', ['what --mutants has recorded', value => isRecord(value) && Object.values(value).every(isDraw)]],
])

/** Returns the ledger, or what is wrong with it. */
export function parseLedger(text: string): Ledger | string {
  let given: unknown
  try {
    given = JSON.parse(text)
  } catch (error) {
    return (error as Error).message
  }
  if (!isRecord(given)) return 'expected a JSON object'
  for (const [name, value] of Object.entries(given)) {
    const [wanted, fits] = fields.get(name) ?? []
    if (!fits) return `unknown field ${JSON.stringify(name)}; the fields are ${[...fields.keys()].join(', ')}`
    if (!fits(value)) return `"${name}" must be ${wanted}`
  }
  return { ...empty, ...given }
}

export function readLedger(file: string): Ledger | string {
  if (!existsSync(file)) return empty
  try {
    return parseLedger(readProjectFile(file))
  } catch (error) {
    return (error as Error).message
  }
}

/** A mistake in the file must not turn a check off. */
export function warnsOfInvariants(ledger: Ledger | string): boolean {
  return typeof ledger !== 'string' && ledger.scenarioInvariants === 'warn'
}

/** Changes the file as it is now, because measurements take long and another one may have ended meanwhile. */
export function updateLedger(file: string, change: (now: Ledger) => Partial<Ledger>): void {
  const now = readLedger(file)
  if (typeof now === 'string') throw new Error(`${file}: ${now}`)
  writeFileSync(file, `${JSON.stringify({ ...now, ...change(now) }, null, 2)}\n`)
}
