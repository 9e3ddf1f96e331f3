// Written by `npm run gen` from spec/policy/scenarios/setups.mu. Do not edit.

import { concat } from '../../../src/core/ops.ts'
import { List, maker } from '../../../src/core/value.ts'
import type { Fact, Setting } from '../../policy/models/facts.ts'
import { promoted, unpromoted } from '../../policy/state.ts'
import type { Rule } from '../../policy/values.ts'

/**
 * The facts that several scenarios of the scheduler share.
 *
 * The scenarios in this folder expect the graph, scores and reasons that crm_simulate of Pacemaker 3.0.0 gives for the same CIB,
 * unless their file says otherwise. `chains` and the variables of `Planner` are described in policy/models/plans.
 */

const Primitives$ = maker<Fact>('kind', 'names')
const Monitored$ = maker<Fact>('kind', 'name', 'interval', 'role')
const Runs$ = maker<Fact>('kind', 'name', 'node')
const Known$ = maker<Rule>('kind', 'holds')
const Number$ = maker<Setting>('kind', '_1')
const DefaultIf$ = maker<Fact>('kind', 'rule', 'option', 'value')
const Yes$ = maker<Setting>('kind')
const Meta$ = maker<Fact>('kind', 'name', 'option', 'value')
const Prefers$ = maker<Fact>('kind', 'name', 'node', 'score')
const GroupOf$ = maker<Fact>('kind', 'name', 'members')
const CloneOf$ = maker<Fact>('kind', 'name', 'member')
const PromotableOf$ = maker<Fact>('kind', 'name', 'member')
const PromotionScore$ = maker<Fact>('kind', 'name', 'node', 'score')
const Leads$ = maker<Fact>('kind', 'name', 'node')
const RemoteNode$ = maker<Fact>('kind', 'name')
const GuestNode$ = maker<Fact>('kind', 'name', 'container')
const Word$ = maker<Setting>('kind', '_1')
const Property$ = maker<Fact>('kind', 'name', 'value')
const NodeAttribute$ = maker<Fact>('kind', 'node', 'name', 'value')
const No$ = maker<Setting>('kind')
const Exited$ = maker<Fact>('kind', 'name', 'node', 'task', 'interval', 'code')
const NeedsTicket$ = maker<Fact>('kind', 'name', 'role', 'loss')
const NeedsNoTicket$ = maker<Fact>('kind', 'name', 'role', 'loss')

/** The monitored primitive a runs on n1. (spec/policy/scenarios/setups.mu:10) */
export function single(): List<Fact> {
  return List.of<Fact>(
    Primitives$({ kind: 'Primitives', names: List.of<string>('a') }),
    Monitored$({ kind: 'Monitored', name: 'a', interval: 10, role: 0 }),
    Runs$({ kind: 'Runs', name: 'a', node: 'n1' }),
  )
}

/** The primitives a and b run on n1, and prefer to stay. (spec/policy/scenarios/setups.mu:13) */
export function pair(): List<Fact> {
  return List.of<Fact>(
    Primitives$({ kind: 'Primitives', names: List.of<string>('a', 'b') }),
    DefaultIf$({
      kind: 'DefaultIf',
      rule: Known$({ kind: 'Known', holds: true }),
      option: 'resource-stickiness',
      value: Number$({ kind: 'Number', _1: 1 }),
    }),
    Runs$({ kind: 'Runs', name: 'a', node: 'n1' }),
    Runs$({ kind: 'Runs', name: 'b', node: 'n1' }),
  )
}

/** The primitive a has started on n1, prefers n2, and can migrate. (spec/policy/scenarios/setups.mu:17) */
export function mobile(): List<Fact> {
  return List.of<Fact>(
    Primitives$({ kind: 'Primitives', names: List.of<string>('a') }),
    Meta$({ kind: 'Meta', name: 'a', option: 'allow-migrate', value: Yes$({ kind: 'Yes' }) }),
    Prefers$({ kind: 'Prefers', name: 'a', node: 'n2', score: 10 }),
    Runs$({ kind: 'Runs', name: 'a', node: 'n1' }),
  )
}

/** spec/policy/scenarios/setups.mu:19 */
export function grouped(): List<Fact> {
  return List.of<Fact>(
    GroupOf$({ kind: 'GroupOf', name: 'g', members: List.of<string>('a', 'b') }),
    Runs$({ kind: 'Runs', name: 'a', node: 'n1' }),
    Runs$({ kind: 'Runs', name: 'b', node: 'n1' }),
  )
}

/** spec/policy/scenarios/setups.mu:21 */
export function cloned(): List<Fact> {
  return List.of<Fact>(
    CloneOf$({ kind: 'CloneOf', name: 'c', member: 'a' }),
    Runs$({ kind: 'Runs', name: 'a', node: 'n1' }),
    Runs$({ kind: 'Runs', name: 'a', node: 'n2' }),
  )
}

/** The promotable clone m of p has its best promotion score on n1. (spec/policy/scenarios/setups.mu:24) */
export function stateful(): List<Fact> {
  return List.of<Fact>(
    PromotableOf$({ kind: 'PromotableOf', name: 'm', member: 'p' }),
    PromotionScore$({ kind: 'PromotionScore', name: 'p', node: 'n1', score: 10 }),
    PromotionScore$({ kind: 'PromotionScore', name: 'p', node: 'n2', score: 5 }),
  )
}

/** spec/policy/scenarios/setups.mu:26 */
export function leading(): List<Fact> {
  return concat(
    stateful(),
    List.of<Fact>(Leads$({ kind: 'Leads', name: 'p', node: 'n1' }), Runs$({ kind: 'Runs', name: 'p', node: 'n2' })),
  )
}

/** spec/policy/scenarios/setups.mu:28 */
export function roleMonitors(): List<Fact> {
  return List.of<Fact>(
    Monitored$({ kind: 'Monitored', name: 'p', interval: 10, role: promoted }),
    Monitored$({ kind: 'Monitored', name: 'p', interval: 20, role: unpromoted }),
  )
}

/** The primitive a prefers the remote node r. (spec/policy/scenarios/setups.mu:31) */
export function remote(): List<Fact> {
  return List.of<Fact>(
    RemoteNode$({ kind: 'RemoteNode', name: 'r' }),
    Primitives$({ kind: 'Primitives', names: List.of<string>('a') }),
    Prefers$({ kind: 'Prefers', name: 'a', node: 'r', score: 10 }),
  )
}

/**
 * The primitive a prefers the guest node v, which runs in the resource vm.
 * (spec/policy/scenarios/setups.mu:34)
 */
export function guest(): List<Fact> {
  return List.of<Fact>(
    GuestNode$({ kind: 'GuestNode', name: 'v', container: 'vm' }),
    Primitives$({ kind: 'Primitives', names: List.of<string>('a') }),
    Prefers$({ kind: 'Prefers', name: 'a', node: 'v', score: 10 }),
  )
}

/** The first replica of the bundle x runs on n1, and the second on n2. (spec/policy/scenarios/setups.mu:37) */
export function replica(): List<Fact> {
  return List.of<Fact>(
    Runs$({ kind: 'Runs', name: 'x-podman-0', node: 'n1' }),
    Runs$({ kind: 'Runs', name: 'x-0', node: 'n1' }),
  )
}

/** spec/policy/scenarios/setups.mu:38 */
export function replicas(): List<Fact> {
  return concat(
    replica(),
    List.of<Fact>(
      Runs$({ kind: 'Runs', name: 'x-podman-1', node: 'n2' }),
      Runs$({ kind: 'Runs', name: 'x-1', node: 'n2' }),
    ),
  )
}

/** spec/policy/scenarios/setups.mu:40 */
export function capacities(strategy: string, one: number, other: number): List<Fact> {
  return List.of<Fact>(
    Property$({ kind: 'Property', name: 'placement-strategy', value: Word$({ kind: 'Word', _1: strategy }) }),
    NodeAttribute$({
      kind: 'NodeAttribute',
      node: 'n1',
      name: '#utilization:cpu',
      value: Number$({ kind: 'Number', _1: one }),
    }),
    NodeAttribute$({
      kind: 'NodeAttribute',
      node: 'n2',
      name: '#utilization:cpu',
      value: Number$({ kind: 'Number', _1: other }),
    }),
  )
}

/** spec/policy/scenarios/setups.mu:47 */
export function uses(name2: string, amount: number): Fact {
  return Meta$({
    kind: 'Meta',
    name: name2,
    option: '#utilization:cpu',
    value: Number$({ kind: 'Number', _1: amount }),
  })
}

/** spec/policy/scenarios/setups.mu:48 */
export function standby(node: string): Fact {
  return NodeAttribute$({ kind: 'NodeAttribute', node, name: 'standby', value: Yes$({ kind: 'Yes' }) })
}

/** spec/policy/scenarios/setups.mu:49 */
export function shutdown(node: string): Fact {
  return NodeAttribute$({ kind: 'NodeAttribute', node, name: 'shutdown', value: Number$({ kind: 'Number', _1: 900 }) })
}

/** spec/policy/scenarios/setups.mu:50 */
export function disabled(name2: string): Fact {
  return Meta$({ kind: 'Meta', name: name2, option: 'target-role', value: Word$({ kind: 'Word', _1: 'stopped' }) })
}

/** spec/policy/scenarios/setups.mu:51 */
export function unmanaged(name2: string): Fact {
  return Meta$({ kind: 'Meta', name: name2, option: 'is-managed', value: No$({ kind: 'No' }) })
}

/** spec/policy/scenarios/setups.mu:52 */
export function withoutFencing(): Fact {
  return Property$({ kind: 'Property', name: 'stonith-enabled', value: No$({ kind: 'No' }) })
}

/** The agent has reported a failure outside any operation. (spec/policy/scenarios/setups.mu:55) */
export function fails(name2: string, node: string): Fact {
  return Exited$({ kind: 'Exited', name: name2, node, task: 'asyncmon', interval: 0, code: 1 })
}

/**
 * The primitive a needs the ticket. Its absence is needed by b, or by the promoted role of m.
 * (spec/policy/scenarios/setups.mu:58)
 */
export function opposites(): List<Fact> {
  return List.of<Fact>(
    Primitives$({ kind: 'Primitives', names: List.of<string>('a', 'b') }),
    NeedsTicket$({ kind: 'NeedsTicket', name: 'a', role: 0, loss: '' }),
    NeedsNoTicket$({ kind: 'NeedsNoTicket', name: 'b', role: 0, loss: '' }),
  )
}

/** spec/policy/scenarios/setups.mu:59 */
export function oppositeRole(): List<Fact> {
  return List.of<Fact>(
    NeedsTicket$({ kind: 'NeedsTicket', name: 'a', role: 0, loss: '' }),
    NeedsNoTicket$({ kind: 'NeedsNoTicket', name: 'm', role: promoted, loss: '' }),
  )
}
