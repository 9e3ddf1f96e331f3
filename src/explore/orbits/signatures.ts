import type { AnyMachine, MachineState, NodeId } from '../../core/machine.ts'
import type { Field, Shape } from '../../core/shape.ts'
import { key, type List, type Rec, type SortedMap, type SortedSet, type Value } from '../../core/value.ts'
import { containsNodeIds } from '../../lang/asymmetry.ts'
import { sketched } from './sketch-text.ts'

/** Receives one fact that a state holds about a node. The fact names no node, unless its value fails `isSeparable`. */
type VisitFact = (node: NodeId, fact: string) => void

/**
 * Visits every fact that the included variables of a machine hold about a node. The facts about one node form its
 * signature, and swapping two nodes with equal signatures leaves the state unchanged. A value that is not separable
 * puts each node's own id into its fact, so such nodes never have equal signatures.
 */
export function visitSignatures(
  machine: AnyMachine,
  state: MachineState,
  includes: FieldFilter,
  visit: VisitFact,
): void {
  const record = state as unknown as Record<string, Value>
  for (const { name, shape } of machine.state) if (includes(name)) visitFacts(shape, record[name] as Value, name, visit)
  if (!includes('armed')) return
  for (const timer of state.armed) {
    const fields = machine.timers.find(one => one.name === timer.kind)?.fields ?? []
    for (const { name, shape } of fields)
      visitFacts(
        shape,
        (timer as unknown as Record<string, Value>)[name] as Value,
        `${timer.kind} ${key(timer)}`,
        visit,
      )
  }
}

/**
 * Describes the included variables with nodes reduced to `self` and `other`, where their shape is separable. Together
 * with the signatures, this text determines the variables up to a renaming of nodes.
 */
export function anonymousText(machine: AnyMachine, state: MachineState, includes: FieldFilter, self: NodeId): string {
  const record = state as unknown as Record<string, Value>
  const anonymise = (node: NodeId) => (node === self ? 'self' : 'other')
  const fields = machine.state
    .filter(({ name }) => includes(name))
    .map(({ name, shape }) => {
      const value = record[name] as Value
      return isSeparable(shape) ? sketched(shape, value, anonymise) : key(value)
    })
  const timers = includes('armed') ? [...state.armed].map(key).join() : ''
  return `${includes('phase') ? (state.phase ?? '') : ''} ${fields.join()} ${timers}`
}

/** Selects variables by name. The names `armed` and `phase` select the machine's armed timers and its phase. */
type FieldFilter = (field: string) => boolean

function visitFacts(shape: Shape, value: Value, path: string, visit: VisitFact): void {
  if (!containsNodeIds(shape)) return
  if (!isSeparable(shape)) {
    visitNodes(shape, value, node => visit(node, `${path} #${node}`))
    return
  }
  switch (shape.kind) {
    case 'node':
      visit(value as NodeId, path)
      return
    case 'option':
      if (value !== null) visitFacts(shape.of, value, path, visit)
      return
    case 'set':
      for (const item of value as SortedSet<NodeId>) visit(item, path)
      return
    case 'list':
      for (const [i, item] of (value as List<Value>).items.entries()) visitFacts(shape.of, item, `${path} ${i}`, visit)
      return
    case 'map': {
      const { keys, values } = value as SortedMap<NodeId, Value>
      for (const [i, node] of keys.entries()) visit(node, `${path} ${key(values[i] as Value)}`)
      return
    }
    case 'record':
    case 'enum':
      for (const field of fieldsOf(shape, value))
        visitFacts(
          field.shape,
          (value as unknown as Record<string, Value>)[field.name] as Value,
          `${path} ${field.name}`,
          visit,
        )
  }
}

const separableShapes = new WeakMap<Shape, boolean>()

/**
 * Tests whether a value of this shape decomposes into facts about single nodes. A set of nodes does; a map from nodes
 * to nodes does not.
 */
function isSeparable(shape: Shape): boolean {
  const cached = separableShapes.get(shape)
  if (cached !== undefined) return cached
  const result = computeSeparable(shape, [])
  separableShapes.set(shape, result)
  return result
}

function computeSeparable(shape: Shape, ancestors: readonly Shape[]): boolean {
  if (ancestors.includes(shape)) return false
  const inner = (one: Shape) => computeSeparable(one, [...ancestors, shape])
  switch (shape.kind) {
    case 'option':
    case 'list':
      return inner(shape.of)
    case 'set':
      return shape.of.kind === 'node' || !containsNodeIds(shape.of)
    case 'map':
      return !containsNodeIds(shape.of) && (shape.key.kind === 'node' || !containsNodeIds(shape.key))
    case 'record':
      return !containsNodeIds(shape) || shape.fields.every(field => inner(field.shape))
    case 'enum':
      return !containsNodeIds(shape) || shape.cases.every(variant => variant.fields.every(field => inner(field.shape)))
    default:
      return true
  }
}

/** Visits every node that occurs in a value. */
export function visitNodes(shape: Shape, value: Value, visit: (node: NodeId) => void): void {
  if (!containsNodeIds(shape)) return
  switch (shape.kind) {
    case 'node':
      visit(value as NodeId)
      return
    case 'option':
      if (value !== null) visitNodes(shape.of, value, visit)
      return
    case 'list':
    case 'set':
      for (const item of (value as List<Value> | SortedSet<Value>).items) visitNodes(shape.of, item, visit)
      return
    case 'map': {
      const { keys, values } = value as SortedMap<Value, Value>
      for (const [i, item] of keys.entries()) {
        visitNodes(shape.key, item, visit)
        visitNodes(shape.of, values[i] as Value, visit)
      }
      return
    }
    case 'record':
    case 'enum':
      for (const field of fieldsOf(shape, value))
        visitNodes(field.shape, (value as unknown as Record<string, Value>)[field.name] as Value, visit)
  }
}

function fieldsOf(shape: Extract<Shape, { kind: 'record' | 'enum' }>, value: Value): readonly Field[] {
  if (shape.kind === 'record') return shape.fields
  const { kind } = value as Rec & { readonly kind?: string }
  return shape.cases.find(variant => variant.name === kind)?.fields ?? []
}
