import type { AnyMachine, MachineState, Named } from '../../core/machine.ts'
import type { Field, Shape } from '../../core/shape.ts'
import { sourceNameIn, sourceNameOf } from '../../core/source-names.ts'
import type { SortedMap } from '../../core/value.ts'
import type { Inboxes } from '../state/inbox.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'

/** A variable, message field or count of messages in flight that kept reaching new maxima during a search. */
export interface Growth {
  readonly what: string
  /** Whether a number in it grows, or its number of items. */
  readonly measure: 'value' | 'size'
  readonly reached: number
}

/** The local states of a model's only node in order of discovery, for an engine that stores them outside `Parts`. */
export interface LocalStates {
  readonly size: number
  readonly at: (id: number) => { readonly state: readonly MachineState[] }
}

/** Each part is sampled at this many evenly spaced values and as many of the latest, which is cheap enough during a search. */
const samples = 256
/** A quantity with fewer new maxima than this is not reported. */
const fewestRises = 3

/**
 * The likely reasons why a search does not end: the quantities of unbounded type that reached a new maximum most often. Parts number
 * their values in order of discovery, so the search itself counts nothing.
 */
export function growing({ locals, inboxes, monitors, model }: Parts, elsewhere?: LocalStates): Growth[] {
  const monitorMachines = model.monitors.map(one => one.machine)
  const all = [
    ...locals.flatMap(({ states: own, node }) => {
      const states = elsewhere ?? own
      return risesAmong(states.size, id => ofMachines(node.stack.machines, states.at(id).state))
    }),
    ...risesAmong(monitors.size, id => ofMachines(monitorMachines, monitors.at(id))),
    ...inboxes.flatMap((inbox, to) => risesAmong(inbox.size, id => ofInbox(inbox, locals[to] as Locals, id))),
    ...locals.flatMap(local => risesAmong(local.inputs.size, id => ofMessage(local, id))),
  ].sort((a, b) => b.rises - a.rises)
  const least = Math.max(fewestRises, (all[0]?.rises ?? 0) / 4)
  return all
    .filter(({ record, rises }, i) => rises >= least && all.findIndex(one => one.record.what === record.what) === i)
    .slice(0, 3)
    .map(one => one.record)
}

function risesAmong(count: number, measured: (id: number) => Iterable<Growth>): { record: Growth; rises: number }[] {
  const found = new Map<string, { record: Growth; rises: number }>()
  const [stride, latest] = [Math.ceil(count / samples), count - samples]
  for (let id = 0; id < count; id = id < latest ? Math.min(id + stride, latest) : id + 1)
    for (const record of measured(id)) {
      const name = `${record.measure} ${record.what}`
      const known = found.get(name)
      if (!known || Math.abs(record.reached) > Math.abs(known.record.reached))
        found.set(name, { record, rises: known ? known.rises + 1 : 0 })
    }
  return [...found.values()]
}

function* ofMachines(machines: readonly AnyMachine[], states: readonly MachineState[]): Generator<Growth> {
  for (const [i, { name, state, timers }] of machines.entries()) {
    yield* ofFields(name, state, states[i])
    for (const timer of states[i]?.armed ?? [])
      yield* ofFields(`timer ${name}.${sourceNameIn(timers, timer.kind)}`, fieldsOf(timers, timer), timer)
  }
}

function* ofInbox(inbox: Inboxes, { inputs, node }: Locals, id: number): Generator<Growth> {
  const counts = new Map<string, number>()
  for (const letter of inbox.contents(id)) {
    const { input } = inputs.at(inbox.input(letter))
    if (input.kind === 'message') counts.set(input.message.kind, (counts.get(input.message.kind) ?? 0) + 1)
  }
  const known = node.stack.machines.flatMap(one => one.receives)
  for (const [kind, reached] of counts)
    yield { what: `${sourceNameIn(known, kind)} messages in flight`, measure: 'size', reached }
}

function* ofMessage({ inputs, node }: Locals, id: number): Generator<Growth> {
  const { input } = inputs.at(id)
  if (input.kind !== 'message') return
  const known = node.stack.machines.flatMap(one => one.receives)
  yield* ofFields(`message ${sourceNameIn(known, input.message.kind)}`, fieldsOf(known, input.message), input.message)
}

function fieldsOf(among: readonly { name: string; fields: readonly Field[] }[], { kind }: Named): readonly Field[] {
  return among.find(one => one.name === kind)?.fields ?? []
}

type Part = readonly [Shape, unknown]

function* ofFields(owner: string, fields: readonly Field[], record: unknown): Generator<Growth> {
  for (const field of fields) {
    const { number, size } = measureOf(partOf(record, field))
    const what = `${owner}.${sourceNameOf(field)}`
    yield { what, measure: 'size', reached: size }
    yield { what, measure: 'value', reached: number }
  }
}

/** The unbounded number of the greatest magnitude in a value, and the count of the items in all its lists and recursive cases. */
interface Measure {
  readonly number: number
  readonly size: number
}

const nothing: Measure = { number: 0, size: 0 }
/** States share most of their values, so each is measured only once. Equal lists of different types may share one object. */
const measured = new WeakMap<Shape, WeakMap<object, Measure>>()

function knownMeasure([shape, value]: Part): Measure | undefined {
  // A reduction may have left a field without a value.
  if (value === undefined || value === null) return nothing
  if (shape.kind === 'option') return knownMeasure([shape.of, value])
  if (typeof value === 'object') return measured.get(shape)?.get(value)
  return isUnbounded(shape) ? { number: value as number, size: 0 } : nothing
}

/** It does not recurse, because a value that grows without bound may be deeper than the call stack. */
function measureOf(whole: Part): Measure {
  for (const waiting = knownMeasure(whole) ? [] : [whole]; waiting.length > 0;) {
    const [given, value] = waiting.at(-1) as Part
    const shape = given.kind === 'option' ? given.of : given
    const inner = partsOf(shape, value)
    const before = waiting.length
    let [number, size] = [0, shape.kind === 'list' || shape.kind === 'enum' ? inner.length : 0]
    for (const part of inner) {
      const known = knownMeasure(part)
      if (!known) waiting.push(part)
      size += known?.size ?? 0
      if (known && Math.abs(known.number) > Math.abs(number)) number = known.number
    }
    if (waiting.length > before) continue
    waiting.pop()
    measured.set(shape, (measured.get(shape) ?? new WeakMap()).set(value as object, { number, size }))
  }
  return knownMeasure(whole) as Measure
}

/** Whether a scalar type is unbounded. A set or map can only grow without bound if its elements or keys do. */
function isUnbounded(shape: Shape): boolean {
  return shape.kind === 'int' ? shape.max === undefined : shape.kind === 'duration' || shape.kind === 'float32'
}

function partOf(record: unknown, { name, shape }: Field): Part {
  return [shape, (record as Record<string, unknown> | undefined)?.[name]]
}

/** The getters of a generated recursive shape return new shapes at each call, under which no measure would be found again. */
const snapshots = new WeakMap<Shape, Shape>()

function partsOf(given: Shape, value: unknown): Part[] {
  const shape = snapshots.getOrInsertComputed(given, () => ({ ...given }))
  const each = (of: Shape, items: unknown) => Array.from(items as Iterable<unknown>, (item): Part => [of, item])
  switch (shape.kind) {
    case 'list':
    case 'set':
      return each(shape.of, value)
    case 'map': {
      const { keys, values } = value as SortedMap<unknown, unknown>
      return [...each(shape.key, keys), ...each(shape.of, values)]
    }
    case 'record':
      return shape.fields.map(field => partOf(value, field))
    case 'enum':
      return fieldsOf(shape.cases, value as Named).map(field => partOf(value, field))
    default:
      return []
  }
}
