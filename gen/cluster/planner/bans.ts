// Written by `npm run gen` from spec/cluster/planner/bans.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import {
  alter,
  concat,
  emptyMap,
  emptySet,
  get,
  indices,
  keepKeys,
  keysOf,
  negate,
  pairs,
  put,
  size,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { limitsOf } from '../../cluster/gate/limits.ts'
import type { GateMemory } from '../../cluster/gate/memory.ts'
import { outermost } from '../../cluster/remote-grace.ts'
import type { Cib, Constraint, Location } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import { unknown_ } from '../../policy/state.ts'
import { type Rule, emptyContext, merged } from '../../policy/values.ts'

/** Location constraints that the planner adds to the scheduler's input. */

const file = 'spec/cluster/planner/bans.mu'
const { itemAt, valueAt } = partialOps(file)

const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')

/**
 * Bans a role of the resource with CIB entry `e` from a host. `reason` appears in explanations as the constraint's id.
 */
export function addBan(cib: Cib, e: number, role: number, host: number, reason: string): Cib {
  let cib2: Cib = cib
  const name2 = valueAt(merged(itemAt(cib2.nodes, host, '13:21').permanent, emptyContext), '#uname', '13:14')
  const rule = Attribute$({ kind: 'Attribute', name: '#uname', test: 'Equal', than: name2, as: 'Text' })
  const ban = Location$({
    name: reason,
    resource: e,
    role,
    rule,
    score: negate(infinity),
    attribute: null,
    discovery: 'always',
  })
  cib2 = alter(cib2, {
    constraints: concat(List.of<Constraint>(RscLocation$({ kind: 'Places', _1: ban })), cib2.constraints),
  })
  return cib2
}

/**
 * Keeps the resources of a partition without quorum off its newcomers, unless they run there. The quorate partition may know such a node
 * as down, and would start the resources after it has fenced only the others. `FrozenNewcomer` (cluster/models/gate) checks that.
 */
export function withNewcomersBanned(cib: Cib, hosts: SortedMap<NodeId, number>, memory: GateMemory): Cib {
  let cib2: Cib = cib
  if (size(memory.newcomers) === 0) {
    return cib2
  }
  let holders: SortedMap<number, SortedSet<NodeId>> = emptyMap<number, SortedSet<NodeId>>()
  for (const e of indices(cib2.resources).items) {
    const name2 = itemAt(cib2.resources, e, '33:16').name
    const slots = get(memory.held, name2)
    matched: {
      if (slots !== null) {
        if (limitsOf(cib2, name2).needsQuorum) {
          const key = outermost(cib2, e)
          holders = put(
            holders,
            key,
            union(
              get(holders, outermost(cib2, e)) ?? emptySet<NodeId>(),
              setOf<NodeId>(keysOf(slots).items.map(s => s.node)),
            ),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  for (const [e2, nodes] of pairs(holders)) {
    for (const h of keepKeys(hosts, without(memory.newcomers, nodes)).values) {
      cib2 = addBan(cib2, e2, unknown_, h, 'joined-without-quorum')
    }
  }
  return cib2
}
