import { describe, expect, it } from 'vitest'
import type { AnyMachine, MachineState } from '../../core/machine.ts'
import {
  compare,
  mapOf,
  type Rec,
  rec,
  type SortedMap,
  type SortedSet,
  same,
  setOf,
  type Value,
} from '../../core/value.ts'
import type { AbstractSlot } from './abstract-set.ts'
import { forAllValues } from './case-split.ts'
import { AbstractionRefined, abstractState, DataAbstraction, slotsIn } from './data-abstraction.ts'

type Notes = SortedMap<number, Rec & { readonly moods: SortedSet<Value> }>

const mood = { kind: 'enum', name: 'Mood', cases: ['Calm', 'Cross'].map(name => ({ name, fields: [] })) }
const note = { kind: 'record', name: 'Note', tag: false, fields: [{ name: 'moods', shape: { kind: 'set', of: mood } }] }
const machine = {
  name: 'Keeper',
  state: [
    { name: 'notes', shape: { kind: 'map', key: { kind: 'node' }, of: note } },
    { name: 'count', shape: { kind: 'int' } },
  ],
} as unknown as AnyMachine

const state = (moods: Readonly<Record<number, readonly string[]>>): readonly MachineState[] => {
  const notes = mapOf(Object.entries(moods).map(([node, names]) => [Number(node), rec({ moods: setOf(names) })]))
  return [{ notes, count: 0 } as unknown as MachineState]
}
const notesOf = ([one]: readonly MachineState[]) => (one as unknown as { readonly notes: Notes }).notes
const moodsOf = (states: readonly MachineState[], node: number) => notesOf(states).get(node)?.moods as SortedSet<Value>

/**
 * Returns a state of node 1 in which the moods of nodes 2 and 3 are abstracted. Their domain is {Calm} and {Calm,
 * Cross}.
 */
function abstractedState() {
  const abstraction = new DataAbstraction()
  const concrete = state({ 1: ['Calm'], 2: ['Calm'], 3: ['Calm', 'Cross'] })
  for (;;)
    try {
      const fields = abstraction.fieldsOf([machine])
      const abstracted = abstractState(abstraction, fields, concrete, 1, false)
      abstraction.recheck(() => false)
      return { abstraction, fields, abstracted }
    } catch (error) {
      if (!(error instanceof AbstractionRefined)) throw error
    }
}

/** Wraps a result that is not a state, and so has no placeholders to restore. */
const always =
  <T>(one: T) =>
  () =>
    one

describe('the abstraction of data about peers', () => {
  it('records each value that it abstracts, and leaves the entry of the node itself concrete', () => {
    const { abstraction, fields, abstracted } = abstractedState()
    expect(slotsIn(fields, abstracted).map(slot => slot.node)).toEqual([2, 3])
    expect(moodsOf(abstracted, 1).items).toEqual(['Calm'])
    const values = abstraction.valuesOf(slotsIn(fields, abstracted)[0] as AbstractSlot)
    expect(values.map(one => (one as SortedSet<Value>).items)).toEqual([['Calm'], ['Calm', 'Cross']])
    expect(abstraction.needsRecheck).toBe(false)
    abstractState(abstraction, fields, state({ 1: [], 2: [] }), 1, false)
    expect(() => abstraction.recheck(() => false)).toThrow(AbstractionRefined)
  })

  it('splits cases only for a query whose answer differs between the possible values', () => {
    const { abstraction, fields, abstracted } = abstractedState()
    const asked = <T>(ask: (moods: SortedSet<Value>) => T) => [
      ...forAllValues(abstraction, fields, abstracted, 1, input => always(ask(moodsOf(input, 2)))).results,
    ]
    expect(asked(moods => moods.has('Calm'))).toEqual([true])
    expect(asked(moods => moods.has('Cross')).sort()).toEqual([false, true])
    expect(asked(moods => moods.size).sort()).toEqual([1, 2])
    expect(asked(moods => moods.canonical).sort()).toEqual(['{"Calm","Cross"}', '{"Calm"}'])
    expect(asked(moods => [...moods].length).sort()).toEqual([1, 2])
  })

  it('keeps a field concrete within rings after too many case splits', () => {
    const { abstraction, fields, abstracted } = abstractedState()
    const ask = (abstracted: readonly MachineState[]) =>
      forAllValues(abstraction, fields, abstracted, 1, input => always(moodsOf(input, 2).has('Cross')))
    for (let times = 0; times < 2_000; times++) ask(abstracted)
    const concrete = { 1: [], 2: ['Calm'] }
    for (const moods of [concrete, { ...concrete, 2: ['Calm', 'Cross'] }])
      abstractState(abstraction, fields, state(moods), 1, true)
    abstraction.recheck(() => true)
    const midRing = abstractState(abstraction, fields, state(concrete), 1, true)
    let times = 0
    expect(() => {
      for (; times < 10_000; times++) ask(midRing)
    }).toThrow(AbstractionRefined)
    expect(times).toBe(999)
    expect(abstractState(abstraction, fields, state(concrete), 1, true)).toEqual(state(concrete))
    expect(abstractState(abstraction, fields, state(concrete), 1, false)).not.toEqual(state(concrete))
  })

  it('keeps a slot abstract if it is not read, or if all its values give one result', () => {
    const { abstraction, fields, abstracted } = abstractedState()
    const nodes = (states: readonly MachineState[]) => slotsIn(fields, states).map(slot => slot.node)
    const irrelevant = forAllValues(abstraction, fields, abstracted, 1, input => {
      moodsOf(input, 3).has('Cross')
      return restore => restore(input)
    })
    expect(irrelevant.results.map(nodes)).toEqual([[2, 3]])
    const { results: ends, splitOn } = forAllValues(abstraction, fields, abstracted, 1, input => {
      const count = moodsOf(input, 3).has('Cross') ? 1 : 0
      return restore => restore([{ ...input[0], count } as unknown as MachineState])
    })
    expect(ends.map(nodes)).toEqual([[2], [2]])
    expect(ends.map(end => moodsOf(end, 3).size).sort()).toEqual([1, 2])
    expect(splitOn.map(slot => slot.node)).toEqual([3])
  })

  it('compares equal to a set only in the case where it has that value', () => {
    const { abstraction, fields, abstracted } = abstractedState()
    const isLike = (moods: readonly string[]) => (input: readonly MachineState[]) => {
      const [entry, other] = [notesOf(input).get(2), rec({ moods: setOf(moods) })]
      return always(`${same(entry, other)} ${same(other, entry)} ${compare(entry, other) === 0}`)
    }
    const like = (moods: readonly string[]) =>
      [...forAllValues(abstraction, fields, abstracted, 1, isLike(moods)).results].sort()
    expect(like(['Calm'])).toEqual(['false false false', 'true true true'])
    expect(like(['Cross'])).toEqual(['false false false'])
  })

  it('is refined when a property depends on a field, or the field has too many values', () => {
    const { abstraction, fields, abstracted } = abstractedState()
    expect(() => moodsOf(abstraction.forProperties(fields, abstracted, 1), 2).has('Calm')).not.toThrow()
    expect(() => moodsOf(abstraction.forProperties(fields, abstracted, 1), 2).has('Cross')).toThrow(AbstractionRefined)
    expect(abstraction.fieldsOf([machine])).toEqual([])

    const other = new DataAbstraction()
    const [field] = other.fieldsOf([machine])
    if (!field) throw new Error('the machine has an abstracted field')
    for (let i = 0; i < 9; i++) other.abstractValue(field, setOf([`${i}`]), false)
    expect(() => other.recheck(() => true)).toThrow(AbstractionRefined)
    expect(other.fieldsOf([machine])).toEqual([])
  })

  it('needs no restart for a new value that changes no step, unless a property has read the field', () => {
    const learning = () => {
      const { abstraction, fields, abstracted } = abstractedState()
      return {
        abstraction,
        fields,
        abstracted,
        learn: () => abstractState(abstraction, fields, state({ 1: [], 2: [] }), 1, false),
      }
    }
    const { abstraction, abstracted, fields, learn } = learning()
    learn()
    const asked: boolean[] = []
    abstraction.recheck(hasGrown => {
      asked.push(hasGrown(slotsIn(fields, abstracted)[0] as AbstractSlot))
      // A recheck may grow a domain again, which causes a second round.
      if (asked.length === 1) abstractState(abstraction, fields, state({ 1: [], 2: ['Cross'] }), 1, false)
      return true
    })
    expect(asked).toEqual([true, true])
    expect(abstraction.needsRecheck).toBe(false)

    const other = learning()
    moodsOf(other.abstraction.forProperties(other.fields, other.abstracted, 1), 2).has('Calm')
    other.learn()
    expect(() => other.abstraction.recheck(() => true)).toThrow(AbstractionRefined)
  })

  it('converts the mid-ring placeholder between rings, and is refined if the field is concrete there', () => {
    const { abstraction, fields } = abstractedState()
    const betweenRings = abstractState(abstraction, fields, state({ 1: [], 2: ['Calm'] }), 1, false)
    const midRing = abstractState(abstraction, fields, state({ 1: [], 2: ['Calm'] }), 1, true)
    expect(moodsOf(midRing, 2)).not.toBe(moodsOf(betweenRings, 2))
    expect(abstractState(abstraction, fields, midRing, 1, true)).toEqual(midRing)
    expect(abstractState(abstraction, fields, midRing, 1, false)).toEqual(betweenRings)
    expect(() => abstraction.refine(slotsIn(fields, betweenRings))).toThrow(AbstractionRefined)
    expect(() => abstractState(abstraction, fields, midRing, 1, false)).toThrow(AbstractionRefined)
    expect(abstractState(abstraction, fields, state({ 1: [], 2: ['Calm'] }), 1, true)).toEqual(
      state({ 1: [], 2: ['Calm'] }),
    )
  })
})
