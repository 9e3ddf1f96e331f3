import type { Named, NodeId } from '../../core/machine.ts'
import type { Field, Shape } from '../../core/shape.ts'
import { key, type List, type Rec, type SortedMap, type SortedSet, type Value } from '../../core/value.ts'
import { fieldsOf } from '../reduce/renaming.ts'

/** How a node is written in a sketch. */
type Sketch = (node: NodeId) => string

/**
 * A text of a value in which nodes are written by `as`, and sets and maps are sorted by text. Two values have the same text if they
 * differ only by a permutation of nodes that `as` writes alike.
 */
export function sketched(shape: Shape, value: Value, as: Sketch): string {
  switch (shape.kind) {
    case 'node':
      return as(value as NodeId)
    case 'option':
      return value === null ? '-' : sketched(shape.of, value, as)
    case 'list':
      return `[${(value as List<Value>).items.map(one => sketched(shape.of, one, as)).join()}]`
    case 'set':
      return `{${(value as SortedSet<Value>).items
        .map(one => sketched(shape.of, one, as))
        .sort()
        .join()}}`
    case 'map': {
      const { keys, values } = value as SortedMap<Value, Value>
      const pairs = keys.map(
        (one, i) => `${sketched(shape.key, one, as)}:${sketched(shape.of, values[i] as Value, as)}`,
      )
      return `<${pairs.sort().join()}>`
    }
    case 'record':
    case 'enum':
      return typeof value === 'string' ? value : sketchedRec(fieldsOf(shape, value as Named), value as Named, as)
    default:
      return key(value)
  }
}

function sketchedRec(fields: readonly Field[], value: Rec, as: Sketch): string {
  const all = value as unknown as Record<string, Value>
  return `(${(all.kind as string | undefined) ?? ''} ${fields.map(one => sketched(one.shape, all[one.name] as Value, as)).join()})`
}
