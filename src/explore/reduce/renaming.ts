import type { AnyMachine, MachineState, Named, NodeId } from '../../core/machine.ts'
import type { Field, Shape } from '../../core/shape.ts'
import { List, mapOf, type Rec, rec, type SortedMap, setOf, type Value } from '../../core/value.ts'

/** A permutation of node ids. */
export type Rename = (node: NodeId) => NodeId

/** A value with its nodes renamed. If none of them changes, it is the same object. */
export function renamed(shape: Shape, value: Value, to: Rename): Value {
  if (value === null) return null
  switch (shape.kind) {
    case 'node':
      return to(value as NodeId)
    case 'option':
      return renamed(shape.of, value, to)
    case 'list':
    case 'set': {
      const { items } = value as List<Value>
      const made = renamedAll(shape.of, items, to)
      return made === items ? value : shape.kind === 'list' ? new List(made) : setOf(made)
    }
    case 'map': {
      const map = value as SortedMap<Value, Value>
      const [keys, values] = [renamedAll(shape.key, map.keys, to), renamedAll(shape.of, map.values, to)]
      if (keys === map.keys && values === map.values) return value
      return mapOf(keys.map((one, i) => [one, values[i] as Value] as const))
    }
    case 'record':
    case 'enum':
      return typeof value === 'string' ? value : renamedRec(fieldsOf(shape, value as Named), value as Named, to)
    default:
      return value
  }
}

function renamedAll(shape: Shape, items: readonly Value[], to: Rename): readonly Value[] {
  const made = items.map(one => renamed(shape, one, to))
  return made.every((one, i) => one === items[i]) ? items : made
}

/** A record, message or signal with the nodes in these fields renamed. */
export function renamedRec<T extends Rec>(fields: readonly Field[], value: T, to: Rename): T {
  const made = renamedFields(fields, value, to)
  return made ? (rec(made) as Rec as T) : value
}

/** A state of a machine with its nodes renamed. */
export function renamedState(machine: AnyMachine, state: MachineState, to: Rename): MachineState {
  const made = renamedFields(machine.state, state, to)
  const timers = state.armed.items.map(one => renamedTimer(machine, one, to))
  if (timers.some((one, i) => one !== state.armed.items[i])) return { ...state, ...made, armed: setOf(timers) }
  return (made as MachineState | undefined) ?? state
}

/** A copy of an object with the nodes in these fields renamed, or `undefined` if none changes. */
function renamedFields(fields: readonly Field[], of: object, to: Rename): Record<string, Value> | undefined {
  const all = of as Record<string, Value>
  let made: Record<string, Value> | undefined
  for (const { name, shape } of fields) {
    const value = renamed(shape, all[name] as Value, to)
    if (value === all[name]) continue
    made ??= { ...all }
    made[name] = value
  }
  return made
}

export function renamedTimer(machine: AnyMachine, timer: Named, to: Rename): Named {
  return renamedRec(timerFields(machine, timer), timer, to)
}

export function timerFields(machine: AnyMachine, timer: Named): readonly Field[] {
  return machine.timers.find(one => one.name === timer.kind)?.fields ?? []
}

export function fieldsOf(shape: Extract<Shape, { kind: 'record' | 'enum' }>, value: Named): readonly Field[] {
  if (shape.kind === 'record') return shape.fields
  return shape.cases.find(one => one.name === value.kind)?.fields ?? []
}
