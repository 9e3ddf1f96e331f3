// Written by `npm run gen` from spec/cluster/attribute-values.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  dropKeys,
  emptyMap,
  first,
  get,
  has,
  indices,
  keysOf,
  mapValues,
  merge,
  pairs,
  put,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { type NodeEntry, type Promotion, PromotionShape } from '../policy/cib.ts'
import { type NameValueSet, type Rule, type Value, ValueShape, emptyContext, merged } from '../policy/values.ts'

/** The types of transient node attributes, and their conversion to scheduler input. */

const file = 'spec/cluster/attribute-values.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * `exact` is the text that was set. Specs do not parse text, so the runtime supplies the `parsed` value and the meaning of the name:
 * `master-…` is a `promotion` score, and `#health…` counts towards the node's `health`.
 */
export type AttributeValue = Rec & {
  readonly exact: string
  readonly parsed: Value
  readonly promotion: Promotion | null
  readonly health: boolean
}

/**
 * Queries return the `current` value. The scheduler sees the `written` value, which follows it after the delay `dampen`. A `private`
 * attribute is never written.
 */
export type NodeAttribute = Rec & {
  readonly current: AttributeValue | null
  readonly written: AttributeValue | null
  readonly private: boolean
  readonly dampen: number
}

/**
 * Traces record `parsed` in clear, so the runtime masks it for a secret that no rule reads. `Reveal` replaces that mask once a rule
 * does. It has no effect on a value that has changed meanwhile, and is not dampened.
 */
export type Assignment =
  | Rec & { readonly kind: 'Assign'; readonly value: AttributeValue }
  | Rec & { readonly kind: 'Unset' }
  | Rec & { readonly kind: 'KeepValue' }
  | Rec & { readonly kind: 'Reveal'; readonly value: AttributeValue }

/** Without `dampen`, the attribute keeps its present delay. */
export type AttributeUpdate = Rec & {
  readonly node: NodeId
  readonly name: string
  readonly assignment: Assignment
  readonly private: boolean
  readonly dampen: number | null
}

/**
 * A member's own attributes, as it reports them on a new ring. `since` identifies its incarnation: the sequence number of its first ring
 * with other nodes since it started or returned from fencing. `fenced` gives each fenced node's last ring before the fencing.
 */
export type AttributeSnapshot = Rec & {
  readonly since: number
  readonly attributes: SortedMap<string, NodeAttribute>
  readonly fenced: SortedMap<NodeId, number>
}

export const AttributeValueShape: RecordShape = {
  kind: 'record',
  name: 'AttributeValue',
  tag: false,
  fields: [
    { name: 'exact', shape: { kind: 'text' } },
    { name: 'parsed', shape: ValueShape },
    { name: 'promotion', shape: { kind: 'option', of: PromotionShape } },
    { name: 'health', shape: { kind: 'bool' } },
  ],
}

export const NodeAttributeShape: RecordShape = {
  kind: 'record',
  name: 'NodeAttribute',
  tag: false,
  fields: [
    { name: 'current', shape: { kind: 'option', of: AttributeValueShape } },
    { name: 'written', shape: { kind: 'option', of: AttributeValueShape } },
    { name: 'private', shape: { kind: 'bool' } },
    { name: 'dampen', shape: { kind: 'duration' } },
  ],
}

export const AssignmentShape: EnumShape = {
  kind: 'enum',
  name: 'Assignment',
  cases: [
    { name: 'Assign', fields: [{ name: 'value', shape: AttributeValueShape }] },
    { name: 'Unset', fields: [] },
    { name: 'KeepValue', fields: [] },
    { name: 'Reveal', fields: [{ name: 'value', shape: AttributeValueShape }] },
  ],
}

export const AttributeUpdateShape: RecordShape = {
  kind: 'record',
  name: 'AttributeUpdate',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'assignment', shape: AssignmentShape },
    { name: 'private', shape: { kind: 'bool' } },
    { name: 'dampen', shape: { kind: 'option', of: { kind: 'duration' } } },
  ],
}

export const AttributeSnapshotShape: RecordShape = {
  kind: 'record',
  name: 'AttributeSnapshot',
  tag: false,
  fields: [
    { name: 'since', shape: { kind: 'int' } },
    { name: 'attributes', shape: { kind: 'map', key: { kind: 'text' }, of: NodeAttributeShape } },
    { name: 'fenced', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
  ],
}

const NodeAttribute$ = maker<NodeAttribute>('current', 'written', 'private', 'dampen')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')

export function assigned(current: AttributeValue | null, assignment: Assignment): AttributeValue | null {
  if (assignment.kind === 'Assign') {
    const { value } = assignment
    return value
  }
  if (assignment.kind === 'Unset') return null
  if (assignment.kind === 'KeepValue') return current
  const { value: value2 } = assignment
  if (current !== null) {
    if (current.exact === value2.exact) {
      return value2
    }
  }
  {
    return current
  }
}

/** The attribute after an assignment, before any dampening ends. */
export function withAssignment(attribute: NodeAttribute, assignment: Assignment): NodeAttribute {
  return alter(attribute, {
    current: assigned(attribute.current, assignment),
    written: assignment.kind === 'Reveal' ? assigned(attribute.written, assignment) : attribute.written,
  })
}

/** Predicts the values after some updates. Only an attribute without dampening is written at once. */
export function withUpdates(
  table: SortedMap<NodeId, SortedMap<string, NodeAttribute>>,
  updates: List<AttributeUpdate>,
): SortedMap<NodeId, SortedMap<string, NodeAttribute>> {
  let table2: SortedMap<NodeId, SortedMap<string, NodeAttribute>> = table
  for (const update of updates.items.filter(u => has(keysOf(table2), u.node))) {
    let attribute: NodeAttribute = get(valueAt(table2, update.node, '48:11'), update.name) ??
      NodeAttribute$({ current: null, written: null, private: update.private, dampen: 0 })
    attribute = withAssignment(attribute, update.assignment)
    attribute = alter(attribute, { dampen: update.dampen ?? attribute.dampen })
    if (attribute.dampen === 0 && !attribute.private) {
      attribute = alter(attribute, { written: attribute.current })
    }
    const key = update.node
    table2 = put(
      table2,
      key,
      attribute.current === null && attribute.written === null
        ? dropKeys(valueAt(table2, update.node, '54:71'), setOf<string>([update.name]))
        : merge(valueAt(table2, update.node, '55:12'), mapOf<string, NodeAttribute>([[update.name, attribute]])),
    )
  }
  return table2
}

export function writtenOf(attributes: SortedMap<string, NodeAttribute>): SortedMap<string, AttributeValue> {
  let all: SortedMap<string, AttributeValue> = emptyMap<string, AttributeValue>()
  for (const [name2, attribute] of pairs(attributes)) {
    const value = attribute.written
    if (value !== null) {
      all = put(all, name2, value)
    } else {}
  }
  return all
}

/** Transient attributes override permanent ones of the same name. */
export function withAttributes(node: NodeEntry, values: SortedMap<string, AttributeValue>): NodeEntry {
  let node2: NodeEntry = node
  const block = NameValueSet$({
    rule: Known$({ kind: 'Known', holds: true }),
    values: mapValues(values, v => v.parsed),
  })
  node2 = alter(node2, { transient: append(node2.transient, block) })
  for (const [name2, value] of pairs(values)) {
    const score = value.promotion
    if (score !== null) {
      node2 = alter(node2, { promotions: concat(List.of<Promotion>(score), node2.promotions) })
    } else {}
    if (value.health) {
      const old = get(merged(node2.permanent, emptyContext), name2)
      const at2 = first(
        new List<number>(indices(node2.health).items.filter(i => same(itemAt(node2.health, i, '75:66'), old))),
      )
      node2 = alter(node2, {
        health: append(
          new List<Value>(
            indices(node2.health).items.filter(i2 => i2 !== at2).map(i2 => itemAt(node2.health, i2, '76:30')),
          ),
          value.parsed,
        ),
      })
    }
  }
  return node2
}
