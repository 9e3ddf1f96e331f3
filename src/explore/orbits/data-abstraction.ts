import type { AnyMachine, MachineState, NodeId } from '../../core/machine.ts'
import { alter } from '../../core/ops.ts'
import { key, type Rec, SortedMap, SortedSet, type Value } from '../../core/value.ts'
import { type AbstractedField, AbstractSet, type AbstractSlot, type EnumSet, storedIn } from './abstract-set.ts'

export type Location = Pick<AbstractSlot, 'field' | 'node'>

/** What was found out in vain so far is no longer true: the search begins anew, and knows more. */
export class AbstractionRefined extends Error {}

/**
 * What is forgotten of others, and which values it had. A part stays forgotten while all that a node does with it comes to the
 * same for each of these values; what is refuted is remembered from then on. When there are more values than were known, all steps are
 * taken again from where they may stand, and where something else comes of one the search begins anew. Values and what is
 * refuted only ever grow, so it does that a few times at most.
 */
export class DataAbstraction {
  readonly #keptConcrete = new Set<string>()
  readonly #values = new Map<string, Map<string, EnumSet>>()
  /** How often a step in the middle of a ring came to several things. */
  readonly #caseSplits = new Map<string, number>()
  /** Of what more values were learnt since the search settled, and a word about the first. */
  readonly #grown = new Map<string, string>()
  /** Of what properties asked. */
  readonly #readByProperties = new Set<string>()
  /** Something is not forgotten any more, since it may be too much. */
  #overflowed = false
  #isRechecking = false
  readonly #maxCaseSplits: number

  /** `mostAsked`: what is asked for more often in the middle of rings is kept there; see `parted`. */
  constructor(maxCaseSplits = 1_000) {
    this.#maxCaseSplits = maxCaseSplits
  }

  /** The parts of a stack that are forgotten. */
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

  /** What it may have been that stands here as forgotten. */
  valuesOf(slot: Pick<AbstractSlot, 'field' | 'stored'>): readonly EnumSet[] {
    return [...(this.#values.get(domainOf(slot))?.values() ?? [])]
  }

  /** A value as forgotten, or itself where it is not. What was not known to be forgotten so far is learnt: see `settle`. */
  abstractValue(field: AbstractedField, value: EnumSet, midRing: boolean): EnumSet {
    const stored = midRing ? midRingPlaceholder : betweenRingsPlaceholder
    if (this.#keptConcrete.has(domainOf({ field, stored }))) return value
    this.#addValues({ field, stored }, [value])
    return stored
  }

  /** What was forgotten meanwhile, as it would be forgotten between rings; what is forgotten otherwise, as it is. */
  convertPlaceholder(field: AbstractedField, stored: EnumSet, midRing: boolean): EnumSet {
    if (midRing || !isMidRing(stored)) return stored
    // Between rings it would be known under two names.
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

  /** Whether something was learnt, so that what was found out since may not be true. */
  get needsRecheck(): boolean {
    return this.#grown.size > 0 || this.#isRechecking
  }

  /**
   * When something was learnt: `holds` tells whether all steps come to the same with it, given what asks whether a hole has
   * more values than before. Throws `Anew` when they do not.
   */
  recheck(stepsUnchanged: (hasGrown: (slot: AbstractSlot) => boolean) => boolean): void {
    while (this.#grown.size > 0) {
      const [reason = ''] = this.#grown.values()
      const grown = new Set(this.#grown.keys())
      this.#grown.clear()
      // A limit may end it here.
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

  /** The state with what refutes it when it is looked at in the place of what is forgotten. */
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

  /** A step came to several things. Throws `Anew` when that happens too often in the middle of rings: there it is then kept. */
  countCaseSplits(slots: readonly AbstractSlot[]): void {
    for (const slot of slots) {
      if (!isMidRing(slot.stored)) continue
      const count = (this.#caseSplits.get(slot.field.name) ?? 0) + 1
      this.#caseSplits.set(slot.field.name, count)
      if (count >= this.#maxCaseSplits) this.refine([slot])
    }
  }

  /** These make a difference. Throws `Anew`. */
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

/** Stands for a set that was forgotten; no case of an enum has this name. */
const betweenRingsPlaceholder = new SortedSet<Value>(['?'])
const midRingPlaceholder = new SortedSet<Value>(['?', '??'])

export function isPlaceholder(stored: EnumSet | undefined): stored is EnumSet {
  return stored?.items[0] === '?'
}

function isMidRing(stored: EnumSet): boolean {
  return stored.size === midRingPlaceholder.size
}

/** What is learnt of together, and refuted. */
function domainOf({ field: { name }, stored }: Pick<AbstractSlot, 'field' | 'stored'>): string {
  return `${name} in ${stored.size}`
}

/** What the state of a stack has forgotten. */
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

/** The state with each of these parts of records of other nodes as asked; `undefined` leaves it. */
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

/** The parts of each field together. */
function groupByVariable(fields: readonly AbstractedField[]): readonly (readonly AbstractedField[])[] {
  const cached = groupedFields.get(fields)
  if (cached) return cached
  const variables = new Set(fields.map(({ machine, variable }) => `${machine} ${variable}`))
  const result = [...variables].map(variableKey =>
    fields.filter(({ machine, variable }) => `${machine} ${variable}` === variableKey),
  )
  groupedFields.set(fields, result)
  return result
}

/** All this forgotten, between two rings or `meanwhile`; what it was is learnt. */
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
