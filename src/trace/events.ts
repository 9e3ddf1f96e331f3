import type { AnyMachine, Effect, Input, MachineState, Named, Remaining, StateField, Timed } from '../core/machine.ts'
import type { RecordShape, Shape } from '../core/shape.ts'
import type { Node, NodeState, NodeStep, Stack } from '../core/stack.ts'
import { List, SortedMap, same, type Value } from '../core/value.ts'
import type { TraceEffect, TraceInput, TraceTimed } from './format.ts'
import { decode, encode, type Json, type JsonPath, show } from './values.ts'

/*
 * Converts the inputs, effects and state of a node to and from the JSON of a trace. A stack is the list of machines that a node runs,
 * and a shape is the run-time description of a type of the spec.
 */

/** The reason why a recorded event does not match the stack's types. `path` locates the wrong value within the event. */
export interface EventMismatch {
  readonly path: JsonPath
  readonly why: string
}

/** An external input in the form that `nodeStep` takes. `machine` is the index of the machine that owns a timer. */
export interface OutsideInput {
  readonly input: Input
  readonly machine?: number
}

const nodeSetShape: Shape = { kind: 'set', of: { kind: 'node' } }

/** Encodes the input of a node step for a trace. */
export function encodeInput(stack: Stack, { input, machine }: OutsideInput): TraceInput {
  switch (input.kind) {
    case 'start':
      return { kind: 'start' }
    case 'message':
      return {
        kind: 'message',
        from: input.from,
        message: encode(messageShape(stack, input.message.kind), input.message),
        ...encodeLeft(stack, input),
      }
    case 'signal':
      return {
        kind: 'signal',
        signal: encode(signalShape(stack, input.signal.kind), input.signal),
        ...encodeLeft(stack, input),
      }
    case 'timer': {
      const owner = stack.machines[machine ?? -1] as AnyMachine
      return {
        kind: 'timer',
        machine: owner.name,
        timer: encode(timerShape(owner, input.timer.kind), input.timer),
        ...encodeLeft(stack, input),
      }
    }
  }
}

/** Decodes the input of an event. The caller must handle `configure` and `stop`, which are not inputs of a machine. */
export function decodeInput(stack: Stack, input: TraceInput): OutsideInput | EventMismatch {
  switch (input.kind) {
    case 'message': {
      const shape = find(stack, machine => machine.receives, kindOf(input.message))
      if (!shape) return unknownKind(['input', 'message', 'kind'], `${stack.name} receives no`, input.message)
      const message = decode(shape, input.message)
      if ('misfit' in message) return misfit(['input', 'message'], message.misfit)
      const left = decodeLeft(stack, input)
      return { input: { kind: 'message', from: input.from, message: message.value as Named, ...left } }
    }
    case 'signal': {
      const shape = find(stack, machine => machine.hears, kindOf(input.signal))
      if (!shape) return unknownKind(['input', 'signal', 'kind'], `${stack.name} handles no`, input.signal)
      const signal = decode(shape, input.signal)
      if ('misfit' in signal) return misfit(['input', 'signal'], signal.misfit)
      return { input: { kind: 'signal', signal: signal.value as Named, ...decodeLeft(stack, input) } }
    }
    case 'timer': {
      const machine = stack.machines.findIndex(one => one.name === input.machine)
      const owner = stack.machines[machine]
      if (!owner) return { path: ['input', 'machine'], why: `${stack.name} has no machine ${show(input.machine)}` }
      const shape = owner.timers.find(one => one.name === kindOf(input.timer))
      if (!shape) return unknownKind(['input', 'timer', 'kind'], `${owner.name} has no timer`, input.timer)
      const timer = decode(shape, input.timer)
      if ('misfit' in timer) return misfit(['input', 'timer'], timer.misfit)
      return { machine, input: { kind: 'timer', timer: timer.value as Named, ...decodeLeft(stack, input) } }
    }
    case 'start':
      return { input: { kind: 'start' } }
    case 'configure':
    case 'stop':
      throw new TypeError(`a ${input.kind} is not an input of a machine`)
  }
}

export function encodeEffects(stack: Stack, effects: NodeStep['effects']): TraceEffect[] {
  return effects.map(({ machine, effect }) => encodeEffect(stack.machines[machine] as AnyMachine, effect))
}

function encodeEffect(owner: AnyMachine, effect: Effect): TraceEffect {
  const machine = owner.name
  switch (effect.kind) {
    case 'send': {
      const message = encode(shapeNamed(owner.sends, effect.message.kind), effect.message)
      return { kind: 'send', machine, message, to: encode(nodeSetShape, effect.to) as readonly number[] }
    }
    case 'emit':
      return { kind: 'emit', machine, signal: encode(shapeNamed(owner.emits, effect.signal.kind), effect.signal) }
    case 'arm': {
      const timer = encode(timerShape(owner, effect.timer.kind), effect.timer)
      return { kind: 'arm', machine, timer, least: effect.least, most: effect.most }
    }
    case 'cancel':
      return { kind: 'cancel', machine, timer: encode(timerShape(owner, effect.timer.kind), effect.timer) }
    case 'failed':
      return { kind: 'failed', machine, property: effect.property, site: effect.site }
  }
}

/** The complete configuration of every machine of a node, by machine and field. */
export function encodeConfig(node: Node): Record<string, Record<string, Json>> {
  return byMachine(node.stack, (machine, i) => {
    const config = node.contexts[i]?.config as Record<string, unknown>
    return machine.config.map(field => [field.name, encode(field.shape, config[field.name])])
  })
}

/** Encodes the durable fields of every machine of a node, which survive a restart. */
export function encodeKept(stack: Stack, kept: NodeState): Record<string, Record<string, Json>> {
  return byMachine(stack, (machine, i) => {
    const state = kept[i] as unknown as Record<string, unknown>
    return machine.state.filter(isDurable).map(field => [field.name, encode(field.shape, state[field.name])])
  })
}

function byMachine(
  stack: Stack,
  fields: (machine: AnyMachine, index: number) => [string, Json][],
): Record<string, Record<string, Json>> {
  return Object.fromEntries(stack.machines.map((machine, i) => [machine.name, Object.fromEntries(fields(machine, i))]))
}

const isDurable = (field: StateField) => field.durable

/** Decodes the stored state with which an incarnation starts. The result has only the durable fields. */
export function decodeKept(
  stack: Stack,
  kept: Readonly<Record<string, Readonly<Record<string, Json>>>>,
): NodeState | EventMismatch {
  const states: MachineState[] = []
  for (const machine of stack.machines) {
    const state: Record<string, unknown> = {}
    for (const field of machine.state.filter(isDurable)) {
      const given = kept[machine.name]?.[field.name]
      const path = ['input', 'kept', machine.name, field.name]
      if (given === undefined)
        return { path: path.slice(0, 2), why: `${machine.name}.${field.name} is missing from the stored state` }
      const value = decode(field.shape, given)
      if ('misfit' in value) return misfit(path, value.misfit)
      state[field.name] = value.value
    }
    states.push(state as unknown as MachineState)
  }
  return states
}

/**
 * Returns the fields that differ between two states, keyed by `Machine.field`, in stack order. A map or list that retains part of its
 * old content is encoded as a `MapChange` or `ListChange`, because large collections usually change by one item.
 */
export function changedFields(stack: Stack, before: NodeState, after: NodeState): Record<string, Json> {
  const changed: Record<string, Json> = {}
  for (const [i, machine] of stack.machines.entries()) {
    const old = before[i] as unknown as Record<string, unknown>
    const now = after[i] as unknown as Record<string, unknown>
    if (old === now) continue
    for (const [name, value] of Object.entries(now)) {
      if (same(old[name], value)) continue
      changed[`${machine.name}.${name}`] =
        changeOf(machine, name, old[name], value) ?? encodeField(machine, name, value)
    }
  }
  return changed
}

/** A change to a map: `set` lists the new or changed pairs, and `gone` the removed keys. */
interface MapChange {
  readonly set: readonly Json[]
  readonly gone: readonly Json[]
}

/** A change to a list: the first `dropped` items are removed, the next `kept` remain, and `added` replaces the rest. */
interface ListChange {
  readonly dropped: number
  readonly kept: number
  readonly added: readonly Json[]
}

/** Returns `undefined` if the field should be recorded in full. */
function changeOf(machine: AnyMachine, name: string, old: unknown, now: unknown): Json | undefined {
  const shape = machine.state.find(one => one.name === name)?.shape
  if (shape?.kind === 'map' && old instanceof SortedMap && now instanceof SortedMap) return mapChange(shape, old, now)
  if (shape?.kind === 'list' && old instanceof List && now instanceof List) return listChange(shape.of, old, now)
  return undefined
}

function mapChange(
  shape: Extract<Shape, { kind: 'map' }>,
  old: SortedMap<Value, Value>,
  now: SortedMap<Value, Value>,
): Json | undefined {
  const set = [...now].filter(([key, value]) => !old.has(key) || !same(old.get(key), value))
  const gone = old.keys.filter(key => !now.has(key))
  if (set.length + gone.length >= now.size) return undefined
  return {
    set: set.map(([key, value]) => [encode(shape.key, key), encode(shape.of, value)]),
    gone: gone.map(key => encode(shape.key, key)),
  }
}

function listChange(item: Shape, { items: old }: List<Value>, { items: now }: List<Value>): Json | undefined {
  const dropped = old.findIndex(one => same(one, now[0]))
  if (dropped < 0) return undefined
  let kept = 1
  while (dropped + kept < old.length && kept < now.length && same(old[dropped + kept], now[kept])) kept++
  return { dropped, kept, added: now.slice(kept).map(one => encode(item, one)) }
}

/** Returns a field's value after a recorded change, which is the new value itself, a `MapChange` or a `ListChange`. */
export function changedTo(before: Json | undefined, change: Json): Json {
  if (typeof change !== 'object' || change === null || Array.isArray(change)) return change
  const old = Array.isArray(before) ? (before as readonly Json[]) : []
  const { set, gone, dropped, kept, added } = change as unknown as Partial<MapChange & ListChange>
  if (Array.isArray(set) && Array.isArray(gone)) {
    const keyOf = (pair: Json) => JSON.stringify(Array.isArray(pair) ? pair[0] : pair)
    const pairs = new Map(old.map(pair => [keyOf(pair), pair]))
    for (const key of gone) pairs.delete(JSON.stringify(key))
    for (const pair of set) pairs.set(keyOf(pair), pair)
    return [...pairs.values()]
  }
  if (typeof dropped !== 'number' || typeof kept !== 'number' || !Array.isArray(added)) return change
  return [...old.slice(dropped, dropped + kept), ...added]
}

/** Encodes one field of a machine's state. Besides its declared fields, a machine has its `phase` and its `armed` timers. */
export function encodeField(machine: AnyMachine, name: string, value: unknown): Json {
  if (name === 'phase') return value as string
  if (name === 'armed')
    return [...(value as Iterable<Named>)].map(timer => encode(timerShape(machine, timer.kind), timer))
  const field = machine.state.find(one => one.name === name)
  if (!field) throw new TypeError(`${machine.name} has no field ${name}`)
  return encode(field.shape, value)
}

// ------------------------------------------------------------------ looking up shapes

function find(
  stack: Stack,
  of: (machine: AnyMachine) => readonly RecordShape[],
  kind: unknown,
): RecordShape | undefined {
  for (const machine of stack.machines) {
    const shape = of(machine).find(one => one.name === kind)
    if (shape) return shape
  }
  return undefined
}

function messageShape(stack: Stack, kind: string): RecordShape {
  const shape = find(stack, machine => machine.receives, kind)
  return requireShape(shape, kind)
}

function signalShape(stack: Stack, kind: string): RecordShape {
  const shape = find(stack, machine => machine.hears, kind)
  return requireShape(shape, kind)
}

function shapeNamed(shapes: readonly RecordShape[], kind: string): RecordShape {
  const shape = shapes.find(one => one.name === kind)
  return requireShape(shape, kind)
}

function timerShape(machine: AnyMachine, kind: string): RecordShape {
  return shapeNamed(machine.timers, kind)
}

function requireShape(shape: RecordShape | undefined, kind: string): RecordShape {
  if (!shape) throw new TypeError(`no shape for ${kind}`)
  return shape
}

function kindOf(json: Json): unknown {
  return typeof json === 'object' && json !== null && !Array.isArray(json)
    ? (json as { kind?: unknown }).kind
    : undefined
}

function unknownKind(path: JsonPath, why: string, json: Json): EventMismatch {
  return { path, why: `${why} ${show(kindOf(json))}` }
}

function misfit(path: JsonPath, { path: inner, expected, found }: { path: JsonPath; expected: string; found: string }) {
  return { path: [...path, ...inner], why: `expected ${expected}, found ${found}` }
}

/** Encodes the remaining times of the timers that the step queried, if there are any. */
function encodeLeft(stack: Stack, { left }: Timed): TraceTimed {
  if (!left || left.length === 0) return {}
  return {
    left: left.map(({ machine, timer, ms }) => {
      const owner = stack.machines[machine] as AnyMachine
      const shape = owner.timers.find(one => one.name === timer.kind)
      if (!shape) throw new TypeError(`${owner.name} has no timer ${timer.kind}`)
      return { machine: owner.name, timer: encode(shape, timer), ms }
    }),
  }
}

/** Decodes the recorded remaining times of timers. Omits timers that the stack does not have, since no step can query them. */
function decodeLeft(stack: Stack, { left }: TraceTimed): Timed {
  if (!left) return {}
  const known = left.flatMap(({ machine: name, timer, ms }): Remaining[] => {
    const machine = stack.machines.findIndex(one => one.name === name)
    for (const shape of stack.machines[machine]?.timers ?? []) {
      const read = decode(shape, timer)
      if ('value' in read) return [{ machine, timer: read.value as Named, ms }]
    }
    return []
  })
  return { left: known }
}
