import type { AnyMachine } from '../../../../src/core/machine.ts'
import type { Field, RecordShape, Shape } from '../../../../src/core/shape.ts'
import type { Stack } from '../../../../src/core/stack.ts'
import type { Value } from '../../../../src/core/value.ts'
import { type Entry, member } from './entries.ts'
import { isObject } from './mapping.ts'
import { named, required, translated, Unreadable, valueIn } from './values.ts'

/** A message, signal, timer or field of one machine, under one of its names: `term` or `Raft.term`. */
interface MachineItem<T> {
  readonly name: string
  readonly machine: number
  readonly item: T
}

/** The items of a stack that lines can name, by event or key. */
export type Vocabulary = Readonly<
  Record<'receive' | 'signal' | 'timer' | 'send' | 'emit', readonly MachineItem<RecordShape>[]> &
    Record<'state' | 'config' | 'kept', readonly MachineItem<Field>[]>
> & { readonly stack: Stack }

export function vocabularyOf(stack: Stack): Vocabulary {
  const owned = <T extends { readonly name: string }>(of: (machine: AnyMachine) => readonly T[]): MachineItem<T>[] =>
    stack.machines.flatMap((one, machine) =>
      of(one).flatMap(item => [item.name, `${one.name}.${item.name}`].map(name => ({ name, machine, item }))),
    )
  return {
    stack,
    receive: owned(one => one.receives),
    signal: owned(one => one.hears),
    timer: owned(one => one.timers),
    send: owned(one => one.sends),
    emit: owned(one => one.emits),
    config: owned(one => one.config),
    state: owned<Field>(one => [...phaseOf(one), ...one.state]),
    kept: owned(one => one.state.filter(field => field.durable)),
  }
}

function phaseOf({ phases }: AnyMachine): Field[] {
  const shape: Shape = { kind: 'enum', name: 'phase', cases: phases.map(name => ({ name, fields: [] })) }
  return phases.length > 0 ? [{ name: 'phase', shape }] : []
}

/** Returns all items with this name, and throws if there is none. */
export function lookUp<T>(
  known: readonly MachineItem<T>[],
  name: string,
  lack: string,
): [MachineItem<T>, ...MachineItem<T>[]] {
  const first =
    named(known, name) ??
    required(
      known.filter(one => !one.name.includes('.')),
      name,
      lack,
    )
  return [first, ...known.filter(one => one !== first && one.name === first.name)]
}

export function unambiguous<T>(
  all: readonly [MachineItem<T>, ...MachineItem<T>[]],
  { machines }: Stack,
): MachineItem<T> {
  if (all.length === 1) return all[0]
  const names = all.map(({ machine, name }) => `${machines[machine]?.name}.${name}`)
  throw new Unreadable(`several machines have ${all[0].name}: write ${names.join(' or ')}`)
}

export interface LoggedField {
  readonly machine: number
  readonly field: Field
  readonly value: Value
}

/** The fields that a line has under this key. A configuration goes to each machine that has one of its name. */
export function loggedFields(entry: Entry, key: 'state' | 'config' | 'kept', vocabulary: Vocabulary): LoggedField[] {
  const json = member(entry, key) ?? {}
  if (!isObject(json)) throw new Unreadable(`${key}: expected an object`)
  // Ignore unknown names if the fields share the line with other keys, or if a generated node may have run an earlier spec.
  const lenient = json === entry.json || entry.generated
  if (json === entry.json && entry.event !== (key === 'state' ? 'state' : 'start')) return []
  return Object.entries(json).flatMap(([word, value]) => {
    const name = translated(entry.mapping, word, key)
    if (name === null || (lenient && !named(vocabulary[key], name))) return []
    const all = lookUp(
      vocabulary[key],
      name,
      `the ${key === 'kept' ? 'durable state' : key} of ${vocabulary.stack.name} has no`,
    )
    return (key === 'config' ? all : [unambiguous(all, vocabulary.stack)]).map(({ machine, item }) => {
      return { machine, field: item, value: valueIn(item.shape, value, entry.mapping, `${key}.${word}`) }
    })
  })
}
