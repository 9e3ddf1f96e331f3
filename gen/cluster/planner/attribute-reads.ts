// Written by `npm run gen` from spec/cluster/planner/attribute-reads.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { concat, emptyMap, get, has, keysOf, merge, pairs, union } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { type List, type SortedMap, type SortedSet, compare, same, setOf } from '../../../src/core/value.ts'
import type { AttributeValue } from '../../cluster/attribute-values.ts'
import type { Cib, Constraint } from '../../policy/cib.ts'
import type { NameValueSet, Rule } from '../../policy/values.ts'

/**
 * Which transient attributes can affect a plan. A change of any other needs no new one, and does not abort the transition.
 * The test `attribute-reads` plans random CIBs with and without such an attribute, and compares the graphs.
 */

const file = 'spec/cluster/planner/attribute-reads.mu'
const { nested } = partialOps(file)

/** The scheduler reads these by name, and so it does those that begin with `#`. */
export const builtInNames: SortedSet<string> = setOf<string>(
  ['maintenance', 'resource-discovery-enabled', 'shutdown', 'standby', 'terminate'],
)

export function ruleReads(rule: Rule, name2: string): boolean {
  return nested(
    () => {
      if (rule.kind === 'All') {
        const { parts } = rule
        return parts.items.some(part => ruleReads(part, name2))
      }
      if (rule.kind === 'Any') {
        const { parts: parts2 } = rule
        return parts2.items.some(part2 => ruleReads(part2, name2))
      }
      if (rule.kind === 'Attribute') {
        const { name: read } = rule
        return read === name2
      }
      return false
    },
    '11:1',
  )
}

export function setsRead(sets: List<NameValueSet>, name2: string): boolean {
  return sets.items.some(one => ruleReads(one.rule, name2))
}

export function constraintReads(constraint: Constraint, name2: string): boolean {
  if (constraint.kind === 'Places') {
    const { _1: location } = constraint
    return location.attribute === name2 || ruleReads(location.rule, name2)
  }
  if (constraint.kind === 'Together') {
    const { _1: colocation } = constraint
    return colocation.attribute === name2
  }
  return false
}

export function isRead(cib: Cib, name2: string): boolean {
  return has(builtInNames, name2) ||
    compare(name2, '#') >= 0 && compare(name2, '$') < 0 ||
    setsRead(concat(concat(cib.settings, cib.resourceDefaults), cib.operationDefaults), name2) ||
    cib.constraints.items.some(constraint => constraintReads(constraint, name2)) ||
    cib.resources.items.some(r => setsRead(r.meta, name2) || r.operations.items.some(op => setsRead(op.blocks, name2)))
}

export function affectsPlan(
  cib: Cib,
  was: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
  now: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
): boolean {
  for (const node of union(keysOf(was), keysOf(now)).items) {
    const old = get(was, node) ?? emptyMap<string, AttributeValue>()
    const new2 = get(now, node) ?? emptyMap<string, AttributeValue>()
    for (const [name2, value] of pairs(merge(old, new2))) {
      if (!same(get(old, name2), get(new2, name2)) && (value.promotion !== null || isRead(cib, name2))) {
        return true
      }
    }
  }
  return false
}
