import { groupedBy } from '../../core/lists.ts'
import type { AnyMachine, MachineState, NodeId } from '../../core/machine.ts'
import { alter } from '../../core/ops.ts'
import { key, type Rec, SortedMap, SortedSet, type Value } from '../../core/value.ts'
import { type AbstractedField, AbstractSet, type AbstractSlot, type EnumSet, storedIn } from './abstract-set.ts'

export type Location = Pick<AbstractSlot, 'field' | 'node'>

/** Thrown when the abstraction proves too coarse. The search restarts with the refined abstraction. */
export class AbstractionRefined extends Error {}

/**
 * Abstracts the flags that a node stores about its peers (`AbstractedField`). A placeholder replaces each such set, and
 * stands for any value in its domain: the values that were replaced in that field so far. A field has two domains, one
 * within rings and one between rings, because old flags matter more often within a ring. The two are refined
 * separately.
 *
 * The abstraction is sound because a step from an abstract state is evaluated for every value of the domain
 * (`forAllValues`). If the value changes a result that must be unique, `refine` makes the domain concrete (stores real values) and
 * restarts the search. When a domain grows, `recheck` repeats the cached steps, and restarts the search if a result changes.
 * This object survives restarts. Domains are bounded, and both they and the set of concrete domains only grow, so the
 * restarts terminate.
 */
export class DataAbstraction {
  readonly #keptConcrete = new Set<string>()
  readonly #values = new Map<string, Map<string, EnumSet>>()
  /** Counts, for each field, the case splits within rings that gave several results. */
  readonly #caseSplits = new Map<string, number>()
  /** The domains that have grown since the last recheck, each with a description of a new value. */
  readonly #grown = new Map<string, string>()
  /** The domains that a property has queried. */
  readonly #readByProperties = new Set<string>()
  /** A domain has exceeded `maxValues` and was made concrete, so the next recheck must restart the search. */
  #overflowed = false
  #isRechecking = false
  readonly #maxCaseSplits: number

  /** A field becomes concrete within rings after `maxCaseSplits` case splits there; see `countCaseSplits`. */
  constructor(maxCaseSplits = 1_000) {
    this.#maxCaseSplits = maxCaseSplits
  }

  /** Returns the fields of a stack that are still abstracted. */
  fieldsOf(machines: readonly AnyMachine[]): AbstractedField[] {
    return machines.flatMap((definition, machine) =>
      definition.state.flatMap(({ name: variable, shape }) => {
        if (shape.kind !== 'map' || shape.key.kind !== 'node' || shape.of.kind !== 'record') return []
        return shape.of.fields.flatMap(({ name: field, shape: inner }) => {
          if (inner.kind !== 'set' || inner.of.kind !== 'enum') return []
          const candidate = { machine, variable, field, name: `${definition.name}.${variable}.${field}` }
          return this.#keptConcrete.has(domainOf({ field: candidate, stored: betweenRingsPlaceholder }))
            ? []
            : [candidate]
        })
      }),
    )
  }

  /** Returns the domain of a slot: the values that its placeholder may stand for. */
  valuesOf(slot: Pick<AbstractSlot, 'field' | 'stored'>): readonly EnumSet[] {
    return [...(this.#values.get(domainOf(slot))?.values() ?? [])]
  }

  /**
   * Returns the placeholder for a value and adds the value to the domain, which may call for a `recheck`. Returns the
   * value itself if the domain is concrete.
   */
  abstractValue(field: AbstractedField, value: EnumSet, midRing: boolean): EnumSet {
    const stored = midRing ? midRingPlaceholder : betweenRingsPlaceholder
    if (this.#keptConcrete.has(domainOf({ field, stored }))) return value
    this.#addValues({ field, stored }, [value])
    return stored
  }

  /**
   * At the end of a ring, converts a mid-ring placeholder to the one between rings, whose domain gains its values. Any
   * other placeholder is returned unchanged.
   */
  convertPlaceholder(field: AbstractedField, stored: EnumSet, midRing: boolean): EnumSet {
    if (midRing || !isMidRing(stored)) return stored
    // The value is needed between rings, so it must not be lost within a ring either.
    if (this.#keptConcrete.has(domainOf({ field, stored: betweenRingsPlaceholder }))) this.refine([{ field, stored }])
    this.#addValues({ field, stored: betweenRingsPlaceholder }, this.valuesOf({ field, stored }))
    return betweenRingsPlaceholder
  }

  #addValues(slot: Pick<AbstractSlot, 'field' | 'stored'>, values: readonly EnumSet[]): void {
    const domain = domainOf(slot)
    const known = this.#values.get(domain) ?? new Map<string, EnumSet>()
    this.#values.set(domain, known)
    for (const value of values) {
      if (known.has(key(value))) continue
      known.set(key(value), value)
      this.#grown.set(domain, `${slot.field.name} may be ${key(value)}`)
    }
    if (known.size <= maxValues) return
    this.#keptConcrete.add(domain)
    this.#overflowed = true
  }

  /** Tests whether a domain has grown without a completed recheck, so that cached steps may be invalid. */
  get needsRecheck(): boolean {
    return this.#grown.size > 0 || this.#isRechecking
  }

  /**
   * Validates the cached steps after domains have grown. `stepsUnchanged` repeats the steps from states with a slot
   * that satisfies `hasGrown`, and may grow domains further. Throws `AbstractionRefined` if a step has changed, a
   * domain has overflowed, or a property has queried a grown domain.
   */
  recheck(stepsUnchanged: (hasGrown: (slot: AbstractSlot) => boolean) => boolean): void {
    while (this.#grown.size > 0) {
      const [reason = ''] = this.#grown.values()
      const grown = new Set(this.#grown.keys())
      this.#grown.clear()
      // If a limit interrupts the recheck, this flag keeps `needsRecheck` true.
      this.#isRechecking = true
      const isValid =
        !this.#overflowed &&
        ![...grown].some(domain => this.#readByProperties.has(domain)) &&
        stepsUnchanged(slot => grown.has(domainOf(slot)))
      this.#isRechecking = false
      this.#overflowed = false
      if (!isValid) throw new AbstractionRefined(reason)
    }
  }

  /**
   * Prepares a local state for evaluating properties. Each placeholder becomes an `AbstractSet` that refines the
   * abstraction on an ambiguous query.
   */
  forProperties(
    fields: readonly AbstractedField[],
    state: readonly MachineState[],
    self: NodeId,
  ): readonly MachineState[] {
    if (slotsIn(fields, state).length === 0) return state
    return replaceFields(fields, state, self, (location, stored) => {
      if (stored instanceof AbstractSet || !isPlaceholder(stored)) return undefined
      const slot = { ...location, stored }
      const onQuery = () => this.#readByProperties.add(domainOf(slot))
      return new AbstractSet(slot, this.valuesOf(slot), () => this.refine([slot]), onQuery)
    })
  }

  /**
   * Records that a step gave several results, depending on these slots. Too many such splits within rings make the
   * field concrete there and throw `AbstractionRefined`. This is a heuristic for speed; soundness does not depend on
   * it.
   */
  countCaseSplits(slots: readonly AbstractSlot[]): void {
    for (const slot of slots) {
      if (!isMidRing(slot.stored)) continue
      const count = (this.#caseSplits.get(slot.field.name) ?? 0) + 1
      this.#caseSplits.set(slot.field.name, count)
      if (count >= this.#maxCaseSplits) this.refine([slot])
    }
  }

  /** Makes the domains of these slots concrete, and throws `AbstractionRefined`. */
  refine(slots: readonly Pick<AbstractSlot, 'field' | 'stored'>[]): never {
    this.#grown.clear()
    this.#overflowed = false
    this.#isRechecking = false
    for (const slot of slots) this.#keptConcrete.add(domainOf(slot))
    throw new AbstractionRefined(
      `the result depends on past messages of other nodes: ${slots.map(one => one.field.name).join()}`,
    )
  }
}

const maxValues = 8

/** The two placeholders. They cannot be real values, because no enum case is called `?`. */
const betweenRingsPlaceholder = new SortedSet<Value>(['?'])
const midRingPlaceholder = new SortedSet<Value>(['?', '??'])

export function isPlaceholder(stored: EnumSet | undefined): stored is EnumSet {
  return stored?.items[0] === '?'
}

function isMidRing(stored: EnumSet): boolean {
  return stored.size === midRingPlaceholder.size
}

/** Returns the key of a slot's domain. The size of the placeholder distinguishes the two domains of a field. */
function domainOf({ field: { name }, stored }: Pick<AbstractSlot, 'field' | 'stored'>): string {
  return `${name} in ${stored.size}`
}

/** Returns all slots of a local state that hold a placeholder. */
export function slotsIn(fields: readonly AbstractedField[], state: readonly MachineState[]): AbstractSlot[] {
  return fields.flatMap(field => {
    const { keys, values } = mapOf(field, state)
    return keys.flatMap((node, i) => {
      const stored = storedIn(values[i] as Rec, field)
      return !(stored instanceof AbstractSet) && isPlaceholder(stored) ? [{ field, node, stored }] : []
    })
  })
}

type Replacer = (location: Location, stored: EnumSet | AbstractSet) => EnumSet | AbstractSet | undefined

/**
 * Applies `replacer` to the abstracted fields in the record of each peer. The node's own record is never touched, and a
 * result of `undefined` keeps the value.
 */
export function replaceFields(
  fields: readonly AbstractedField[],
  state: readonly MachineState[],
  self: NodeId,
  replacer: Replacer,
): readonly MachineState[] {
  const result = [...state]
  for (const siblings of groupByVariable(fields)) {
    const [{ machine, variable }] = siblings as [AbstractedField]
    const { keys, values } = mapOf(siblings[0] as AbstractedField, result)
    let changed = false
    const entries = values.map((entry, i) => {
      const node = keys[i] as NodeId
      if (node === self) return entry
      const changes: Record<string, EnumSet> = {}
      let entryChanged = false
      for (const field of siblings) {
        const replacement = replacer({ field, node }, storedIn(entry, field))
        if (replacement === undefined) continue
        changes[field.field] = replacement instanceof AbstractSet ? replacement.proxy : replacement
        entryChanged = true
      }
      changed ||= entryChanged
      return entryChanged ? alter(entry, changes as object) : entry
    })
    if (!changed) continue
    result[machine] = Object.freeze({
      ...(result[machine] as MachineState),
      [variable]: new SortedMap(keys, entries),
    }) as unknown as MachineState
  }
  return result
}

const groupedFields = new WeakMap<readonly AbstractedField[], readonly (readonly AbstractedField[])[]>()

/** Groups the fields by the state variable that contains them. */
function groupByVariable(fields: readonly AbstractedField[]): readonly (readonly AbstractedField[])[] {
  const cached = groupedFields.get(fields)
  if (cached) return cached
  const result = [...groupedBy(fields, ({ machine, variable }) => `${machine} ${variable}`).values()]
  groupedFields.set(fields, result)
  return result
}

/** Replaces each abstracted field of each peer by a placeholder, and adds the replaced values to the domains. */
export function abstractState(
  abstraction: DataAbstraction,
  fields: readonly AbstractedField[],
  state: readonly MachineState[],
  self: NodeId,
  midRing: boolean,
): readonly MachineState[] {
  return replaceFields(fields, state, self, ({ field }, stored) => {
    if (stored instanceof AbstractSet) return undefined
    const replacement = isPlaceholder(stored)
      ? abstraction.convertPlaceholder(field, stored, midRing)
      : abstraction.abstractValue(field, stored, midRing)
    return replacement === stored ? undefined : replacement
  })
}

function mapOf({ machine, variable }: AbstractedField, state: readonly MachineState[]): SortedMap<NodeId, Rec> {
  return (state[machine] as unknown as Record<string, SortedMap<NodeId, Rec>>)[variable] as SortedMap<NodeId, Rec>
}
