import type { MachineState, NodeId } from '../../core/machine.ts'
import { key } from '../../core/value.ts'
import { type AbstractedField, AbstractSet, type AbstractSlot, type EnumSet } from './abstract-set.ts'
import { type DataAbstraction, isPlaceholder, type Location, replaceFields } from './data-abstraction.ts'

/** Aborts a run that asked an abstract set a query on which its possible values disagree. */
class CaseSplit extends Error {
  readonly abstractSet: AbstractSet
  constructor(abstractSet: AbstractSet) {
    super(`reads ${abstractSet.slot.field.name} of ${abstractSet.slot.node}`)
    this.abstractSet = abstractSet
  }
}

/** Puts the placeholders back into the state after a step, wherever the step left the abstracted values unchanged. */
type Restore = (after: readonly MachineState[]) => readonly MachineState[]

/**
 * Evaluates a step for all values of the placeholders in `state`, by lazy case splitting. `run` first sees an
 * `AbstractSet` for each placeholder with several values. When it asks an ambiguous query, it is aborted and repeated
 * for each value of that slot. `run` returns a function that builds the result, given a `Restore`. The caller must
 * itself read, and so split on, any abstract set that escapes elsewhere than into the restored state.
 *
 * If all cases give the same result (compared by `resultKey`) once the placeholders are restored, the splits were
 * irrelevant and that one result is returned. Otherwise each case has a result, in which the assumed values stay
 * concrete, and `splitOn` lists the slots that were split.
 */
export function forAllValues<T>(
  abstraction: DataAbstraction,
  fields: readonly AbstractedField[],
  state: readonly MachineState[],
  self: NodeId,
  run: (state: readonly MachineState[]) => (restore: Restore) => T,
  resultKey: (result: T) => unknown = key as (result: T) => unknown,
): { readonly results: readonly T[]; readonly splitOn: readonly AbstractSlot[] } {
  const concreteResults: (() => T)[] = []
  const splitOn = new Map<string, AbstractSlot>()
  const abstractResults = new Map<unknown, T>()
  const pending: ReadonlyMap<string, EnumSet>[] = [new Map()]
  const split = (abstractSet: AbstractSet): never => {
    throw new CaseSplit(abstractSet)
  }
  for (let assumed = pending.pop(); assumed; assumed = pending.pop()) {
    /** The slots that get a concrete value in this run, because their domain has one value or the case assumes one. */
    const onlyValues = new Map<string, { readonly value: EnumSet; readonly placeholder: EnumSet }>()
    const assumedValues = new Map<string, { readonly value: EnumSet; readonly placeholder: EnumSet }>()
    const input = replaceFields(fields, state, self, (location, stored) => {
      if (stored instanceof AbstractSet || !isPlaceholder(stored)) return undefined
      const slot = { ...location, stored }
      const name = locationKey(slot)
      const assumption = assumed.get(name)
      const values = assumption === undefined ? abstraction.valuesOf(slot) : [assumption]
      if (values.length > 1) return new AbstractSet(slot, values, split)
      const [value] = values as [EnumSet]
      ;(assumption === undefined ? onlyValues : assumedValues).set(name, { value, placeholder: stored })
      return value
    })
    const restore =
      (includeAssumed: boolean): Restore =>
      after =>
        replaceFields(fields, after, self, (location, stored) => {
          if (stored instanceof AbstractSet) {
            // A set that was copied into another field cannot stay abstract, so this query forces a case split.
            const sameField = stored.slot.field.name === location.field.name
            return sameField ? stored.slot.stored : stored.query((value: EnumSet) => value)
          }
          const name = locationKey(location)
          const original = onlyValues.get(name) ?? (includeAssumed ? assumedValues.get(name) : undefined)
          return original && key(original.value) === key(stored) ? original.placeholder : undefined
        })
    try {
      const finish = run(input)
      const result = finish(restore(true))
      concreteResults.push(assumed.size === 0 ? () => result : () => finish(restore(false)))
      abstractResults.set(resultKey(result), result)
    } catch (error) {
      if (!(error instanceof CaseSplit)) throw error
      const { slot, values } = error.abstractSet
      splitOn.set(locationKey(slot), slot)
      if (pending.length > maxPendingCases) abstraction.refine([slot])
      for (const value of values) pending.push(new Map([...assumed, [locationKey(slot), value]]))
    }
  }
  if (abstractResults.size === 1) return { results: [...abstractResults.values()], splitOn: [] }
  abstraction.countCaseSplits([...splitOn.values()])
  return { results: concreteResults.map(compute => compute()), splitOn: [...splitOn.values()] }
}

const maxPendingCases = 64

function locationKey({ field, node }: Location): string {
  return `${field.name} ${node}`
}
