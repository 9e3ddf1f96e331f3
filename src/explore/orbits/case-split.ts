import type { MachineState, NodeId } from '../../core/machine.ts'
import { key } from '../../core/value.ts'
import { type AbstractedField, AbstractSet, type AbstractSlot, type EnumSet } from './abstract-set.ts'
import { type DataAbstraction, isPlaceholder, type Location, replaceFields } from './data-abstraction.ts'

/** Something forgotten was looked at in a way that its possible values answer differently. */
class CaseSplit extends Error {
  readonly abstractSet: AbstractSet
  constructor(abstractSet: AbstractSet) {
    super(`reads ${abstractSet.slot.field.name} of ${abstractSet.slot.node}`)
    this.abstractSet = abstractSet
  }
}

/** From a state, what puts back into a state after it what is not known of it. */
type Restore = (after: readonly MachineState[]) => readonly MachineState[]

/**
 * All that something comes to in which something is forgotten, for whatever it was: `run` is given the state with a guard for each
 * that is known to be one of several, and is run again for each of these only where it asks what tells them apart. What it gives is
 * told how to put back what the outcome still does not know; every other value in that must have been seen to by `run`. What was
 * asked for in vain, since every value comes to the same (by `name`) and stays where it was, is still not known.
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
    /** What is known to be one thing, and what stood for it. */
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
            // Elsewhere than where it was it has to be known.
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
