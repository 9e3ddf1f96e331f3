import * as fc from 'fast-check'
import { type AnyMachine, Breach, type Input, type MachineState } from '../../../src/core/machine.ts'
import { key, List, mapOf, Rec, rec, SortedMap, SortedSet, setOf } from '../../../src/core/value.ts'
import { arbitraryOf, recordOf } from '../../../src/emit/testing/arbitrary.ts'
import { torture } from '../../../src/emit/testing/torture.ts'
import { type StepCase, stepModule } from '../../../src/emit/tla/step-cases.ts'
import { interpretMachine } from '../../../src/lang/interpret/machine.ts'
import type { TMachine, TProgram } from '../../../src/lang/typed.ts'
import { tlc } from './tlc.ts'

/** The result of checking random steps of one machine with TLC. */
interface StepsResult {
  readonly kept: number
  /** The `ASSUME` of the first step whose result differs in TLC, or any other error of TLC. */
  readonly error?: string
  /** The reason why the machine cannot be translated to TLA+. */
  readonly refused?: string
}

/** The spec that uses the whole language, without the features that TLA+ lacks: floats, and the ordering of strings. */
export const translatable = [
  ['half: float32', 'half: int'],
  ['floats(a: float32): float32 = (a + 0.5) * 2.0 - a / 3.0', 'floats(a: int): int = (a + 5) * 2 - a div 3'],
  ['score: float32 = 0.25', 'score: int = 25'],
  ['text < string { string := min(texts) }', 'text != string { string := first(texts) ?? string }'],
].reduce((text, [from, to]) => text.replace(from as string, to as string), torture)

/** Takes random steps with the interpreter, and has TLC take them too. */
export async function checkSteps(
  machine: TMachine,
  program: TProgram,
  seed: number,
  walks: number,
): Promise<StepsResult> {
  const one = interpretMachine(machine, program)
  const cases = (await fc.sample(walk(one), { seed, numRuns: walks })).flatMap(picked => stepsOf(one, picked))
  const name = `Steps_${machine.name}`
  const made = stepModule(name, machine, program, cases.filter(isSmall))
  if ('refused' in made) return { kept: 0, refused: made.refused }
  if (made.kept === 0) return { kept: 0 }
  const { error } = tlc(name, made.text, '')
  if (error === undefined) return { kept: made.kept }
  const line = /Assumption line (\d+)/.exec(error)?.[1]
  return { kept: made.kept, error: line === undefined ? error : (made.text.split('\n')[Number(line) - 1] ?? error) }
}

interface Walk {
  readonly self: number
  readonly given: Readonly<Record<string, unknown>>
  readonly state: Readonly<Record<string, unknown>> | undefined
  readonly inputs: readonly Input[]
}

function walk(machine: AnyMachine): fc.Arbitrary<Walk> {
  const node = fc.integer({ min: 1, max: 4 })
  const fields = (of: AnyMachine['config'] | AnyMachine['state']) =>
    Object.fromEntries(of.map(field => [field.name, arbitraryOf(field.shape)]))
  const required = machine.config.filter(field => !field.optional).map(field => field.name)
  const timers = machine.timers.map(shape => recordOf(shape))
  const inputs: fc.Arbitrary<unknown>[] = [
    fc.constant({ kind: 'start' }),
    ...machine.receives.map(shape => fc.record({ kind: fc.constant('message'), message: recordOf(shape), from: node })),
    ...machine.hears.map(shape => fc.record({ kind: fc.constant('signal'), signal: recordOf(shape), at: node })),
    ...timers.map(timer => fc.record({ kind: fc.constant('timer'), timer })),
  ]
  const phase = machine.phases.length > 0 ? { phase: fc.constantFrom(...machine.phases) } : {}
  const armed = timers.length > 0 ? fc.array(fc.oneof(...timers), { maxLength: 3 }) : fc.constant([])
  const state = fc.record({ ...phase, ...fields(machine.state), armed: armed.map(setOf) }, { noNullPrototype: true })
  const all = fc.record({
    self: node,
    given:
      required.length === machine.config.length
        ? fc.record(fields(machine.config))
        : fc.record(fields(machine.config), { requiredKeys: required as never }),
    state: fc.option(state, { nil: undefined }),
    inputs: fc.array(fc.oneof(...inputs), { minLength: 2, maxLength: 8 }) as fc.Arbitrary<Input[]>,
  })
  return all.map(one => ({
    ...one,
    ...(sanitised({ given: one.given, state: one.state }) as object),
    inputs: sanitisedInputs(one.inputs),
  }))
}

/** Returns the steps of a walk up to the first runtime error. Timers that are not armed are skipped, since no world fires them. */
function stepsOf(machine: AnyMachine, { self, given, state, inputs }: Walk): StepCase[] {
  const made = machine.configure(self, given)
  if ('refused' in made) return []
  const context = { self, config: made.config }
  const found: StepCase[] = []
  try {
    let before = (state ? Object.freeze(state) : machine.initial(context)) as MachineState
    for (const input of inputs) {
      if (input.kind === 'timer' && !before.armed.has(input.timer)) continue
      const step = machine.step(context, before, input)
      found.push({ context, before, input, step })
      before = step.state
    }
  } catch (error) {
    // An extern function may throw on input that no real machine would produce, such as a message body of another service.
    if (!(error instanceof Breach || error instanceof TypeError)) throw error
  }
  return found
}

function sanitisedInputs(inputs: readonly Input[]): Input[] {
  return inputs.map(input => sanitised(input) as Input)
}

/** Replaces large numbers, which TLC cannot represent, and strings that are not printable ASCII. */
function sanitised(value: unknown): unknown {
  if (typeof value === 'number') return Math.abs(value) > 10_000 ? Math.abs(value) % 7 : value
  if (typeof value === 'string') return /[^\x20-\x7e]/.test(value) ? 'z' : value
  if (value instanceof List) return new List([...value].map(sanitised))
  if (value instanceof SortedSet) return setOf([...value].map(sanitised))
  if (value instanceof SortedMap) return mapOf([...value].map(([k, v]) => [sanitised(k), sanitised(v)] as const))
  if (value instanceof Rec) return rec(sanitisedFields(value))
  return value !== null && typeof value === 'object' ? sanitisedFields(value) : value
}

function sanitisedFields(of: object): object {
  return Object.fromEntries(Object.entries(of).map(([name, value]) => [name, sanitised(value)]))
}

/** Excludes steps whose resulting state has numbers near the limit of TLC's integers. */
function isSmall({ step }: StepCase): boolean {
  return !/\d{9}/.test(key(step.state))
}
