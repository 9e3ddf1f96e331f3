// Written by `npm run gen` from spec/policy/models/rules.mu. Do not edit.

import {
  alter,
  among,
  append,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  has,
  includes,
  indices,
  keysOf,
  meets,
  negate,
  only,
  pairs,
  put,
  size,
  subset,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import { type Fact, FactShape, type Setting } from '../../policy/models/facts.ts'
import { type PlannedAction, PlannedActionShape } from '../../policy/models/plans.ts'
import { clusterNodes } from '../../policy/models/status.ts'
import { exitOk, taskMigrateFrom, taskPromote, taskStart, taskStop } from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { type Task, promoted, unknown_ } from '../../policy/state.ts'

/**
 * The rules that every transition must keep. They read only the facts of a CIB and the graph, and share no code with the scheduler.
 */

const file = 'spec/policy/models/rules.mu'
const { int, itemAt, nested, range, round, sum, valueAt } = partialOps(file)

/** An active primitive or instance. It `leads` if it is promoted. */
export type ActiveCopy = Rec & { readonly name: string; readonly node: string; readonly leads: boolean }

/**
 * An executed graph. `earlier` has the actions that could run, each with all that it has waited for, directly or not.
 */
export type Execution = Rec & {
  readonly facts: List<Fact>
  readonly earlier: SortedMap<PlannedAction, SortedSet<PlannedAction>>
  readonly initial: SortedSet<ActiveCopy>
  readonly final: SortedSet<ActiveCopy>
}

export const ActiveCopyShape: RecordShape = {
  kind: 'record',
  name: 'ActiveCopy',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'text' } },
    { name: 'leads', shape: { kind: 'bool' } },
  ],
}

export const ExecutionShape: RecordShape = {
  kind: 'record',
  name: 'Execution',
  tag: false,
  fields: [
    { name: 'facts', shape: { kind: 'list', of: FactShape } },
    { name: 'earlier', shape: { kind: 'map', key: PlannedActionShape, of: { kind: 'set', of: PlannedActionShape } } },
    { name: 'initial', shape: { kind: 'set', of: ActiveCopyShape } },
    { name: 'final', shape: { kind: 'set', of: ActiveCopyShape } },
  ],
}

const ActiveCopy$ = maker<ActiveCopy>('name', 'node', 'leads')
const Execution$ = maker<Execution>('facts', 'earlier', 'initial', 'final')
const Leads$ = maker<Fact>('kind', 'name', 'node')
const Runs$ = maker<Fact>('kind', 'name', 'node')
const NodeOff$ = maker<Fact>('kind', 'node')
const Number$ = maker<Setting>('kind', '_1')
const Meta$ = maker<Fact>('kind', 'name', 'option', 'value')
const OnNode$ = maker<PlannedAction>('kind', 'task', 'node')
const Primitives$ = maker<Fact>('kind', 'names')
const CloneOf$ = maker<Fact>('kind', 'name', 'member')
const PrefersAs$ = maker<Fact>('kind', 'name', 'role', 'node', 'score')
const Word$ = maker<Setting>('kind', '_1')
const WithAs$ = maker<Fact>('kind', 'dependent', 'dependentRole', 'primary', 'primaryRole', 'score', 'attribute')
const With$ = maker<Fact>('kind', 'dependent', 'primary', 'score')
const NodeLost$ = maker<Fact>('kind', 'node')
const TicketGranted$ = maker<Fact>('kind', 'standby')
const No$ = maker<Setting>('kind')
const Property$ = maker<Fact>('kind', 'name', 'value')

const Task$Start$MigrateFrom$Promote$Demote$Stop = setOf<Task>(['Start', 'MigrateFrom', 'Promote', 'Demote', 'Stop'])

export function executed(facts: List<Fact>, plan: SortedMap<PlannedAction, SortedSet<PlannedAction>>): Execution {
  let copies: SortedSet<ActiveCopy> = emptySet<ActiveCopy>()
  for (const fact of facts.items) {
    if (fact.kind === 'Runs') {
      const { name: name2, node } = fact
      copies = union(copies, setOf<ActiveCopy>([ActiveCopy$({ name: name2, node, leads: false })]))
    } else {}
    matched: {
      if (fact.kind === 'Migrated') {
        const { name: name3, task, code } = fact
        if (task === taskMigrateFrom && code === exitOk) {
          copies = union(copies, setOf<ActiveCopy>([ActiveCopy$({ name: name3, node: 'n2', leads: false })]))
          break matched
        }
      }
      {
        break matched
      }
    }
    if (fact.kind === 'Leads') {
      const { name: name4, node: node2 } = fact
      copies = union(copies, setOf<ActiveCopy>([ActiveCopy$({ name: name4, node: node2, leads: true })]))
    } else {}
  }
  let e: Execution = Execution$({
    facts,
    earlier: emptyMap<PlannedAction, SortedSet<PlannedAction>>(),
    initial: copies,
    final: copies,
  })
  let done2: number = -1
  for (let turn = 0; size(e.earlier) > done2; turn++) {
    round(turn, 1000, '27:3')
    done2 = size(e.earlier)
    for (const [action, inputs] of pairs(dropKeys(plan, keysOf(e.earlier)))) {
      if (inputs.items.every(input2 => has(e.earlier, input2))) {
        let all: SortedSet<PlannedAction> = inputs
        for (const input3 of inputs.items) {
          all = union(all, valueAt(e.earlier, input3, '32:44'))
        }
        e = alter(e, { earlier: put(e.earlier, action, all) })
        e = alter(e, { final: afterAction(e.final, action) })
      }
    }
  }
  return e
}

export function afterAction(copies: SortedSet<ActiveCopy>, action: PlannedAction): SortedSet<ActiveCopy> {
  if (action.kind === 'OnNode' && action.task === 'Fence') {
    const { node } = action
    return only(copies, c => c.node !== node)
  }
  if (action.kind === 'Do') {
    const { task, name: name2, node: node2 } = action
    if (among<Task>(task, 'Start', 'MigrateFrom', 'Promote', 'Demote', 'Stop')) {
      return union(
        only(copies, c2 => c2.name !== name2 || c2.node !== node2),
        task === 'Stop'
          ? emptySet<ActiveCopy>()
          : setOf<ActiveCopy>([ActiveCopy$({ name: name2, node: node2, leads: task === 'Promote' })]),
      )
    }
  }
  {
    return copies
  }
}

/**
 * The facts after the transition: the history shows the final copies without failures, and the fenced nodes are off.
 */
export function factsAfter(e: Execution): List<Fact> {
  let all: List<Fact> = new List<Fact>(
    e.facts.items.filter(
      f => !(f.kind === 'Runs' || f.kind === 'Leads' || f.kind === 'Exited' || f.kind === 'NothingProbed')
    ),
  )
  for (const c of e.final.items) {
    all = append(
      all,
      c.leads
        ? Leads$({ kind: 'Leads', name: c.name, node: c.node })
        : Runs$({ kind: 'Runs', name: c.name, node: c.node }),
    )
  }
  for (const node of fencedNodes(e).items) {
    all = append(all, NodeOff$({ kind: 'NodeOff', node }))
  }
  return all
}

export function states(e: Execution, fact: Fact): boolean {
  return e.facts.items.some(f => same(f, fact))
}

/** The primitives of a resource. */
export function leaves(e: Execution, name2: string): List<string> {
  for (const fact of e.facts.items) {
    matched: {
      if (fact.kind === 'GroupOf') {
        const { name: group, members } = fact
        if (group === name2) {
          return members
          break matched
        }
      }
      {
        break matched
      }
    }
    matched2: {
      if (fact.kind === 'CloneOf') {
        const { name: clone, member } = fact
        if (clone === name2) {
          return List.of<string>(member)
          break matched2
        }
      }
      {
        break matched2
      }
    }
    matched3: {
      if (fact.kind === 'PromotableOf') {
        const { name: clone2, member: member2 } = fact
        if (clone2 === name2) {
          return List.of<string>(member2)
          break matched3
        }
      }
      {
        break matched3
      }
    }
  }
  return List.of<string>(name2)
}

export function limitOf(e: Execution, clone: string, option: string, otherwise: number): number {
  return first(
    new List<number>(
      range(0, 3, '76:21').items.filter(
        n => states(e, Meta$({ kind: 'Meta', name: clone, option, value: Number$({ kind: 'Number', _1: n }) }))
      ),
    ),
  ) ??
    otherwise
}

export function nodesOf(copies: SortedSet<ActiveCopy>, name2: string, role: number): SortedSet<string> {
  return setOf<string>(copies.items.filter(c => c.name === name2 && (c.leads || role !== promoted)).map(c => c.node))
}

export function actionsOf(e: Execution, task: Task, name2: string): SortedSet<PlannedAction> {
  return setOf<PlannedAction>(e.earlier.keys.filter(a => a.kind === 'Do' ? a.task === task && a.name === name2 : false))
}

export function fencedNodes(e: Execution): SortedSet<string> {
  return setOf<string>(
    clusterNodes(e.facts).items.filter(node => has(e.earlier, OnNode$({ kind: 'OnNode', task: 'Fence', node }))),
  )
}

export function waitsFor(e: Execution, later: SortedSet<PlannedAction>, firsts: SortedSet<PlannedAction>): boolean {
  return later.items.every(a => subset(firsts, valueAt(e.earlier, a, '88:36')))
}

export function activations(e: Execution): SortedSet<PlannedAction> {
  return setOf<PlannedAction>(
    e.earlier.keys.filter(a => a.kind === 'Do' && a.task === 'Start' || a.kind === 'Do' && a.task === 'Promote'),
  )
}

/**
 * The limits hold at the end. They also hold on the way, because starts wait for stops, and promotions for demotions.
 */
export function keepsLimits(e: Execution, fact: Fact): boolean {
  return nested(
    () => {
      if (fact.kind === 'Primitives') {
        const { names } = fact
        return names.items.every(name2 => atMost(e, name2, 1))
      }
      if (fact.kind === 'GroupOf') {
        const { members } = fact
        return keepsLimits(e, Primitives$({ kind: 'Primitives', names: members }))
      }
      if (fact.kind === 'CloneOf') {
        const { name: clone, member: name3 } = fact
        return atMost(e, name3, limitOf(e, clone, 'clone-max', 3))
      }
      if (fact.kind === 'PromotableOf') {
        const { name: clone2, member: name4 } = fact
        return keepsLimits(e, CloneOf$({ kind: 'CloneOf', name: clone2, member: name4 })) &&
          size(nodesOf(e.final, name4, promoted)) <= limitOf(e, clone2, 'promoted-max', 1) &&
          waitsFor(
            e,
            actionsOf(e, 'Promote', name4),
            union(actionsOf(e, 'Demote', name4), actionsOf(e, 'Start', name4)),
          )
      }
      return true
    },
    '96:1',
  )
}

export function atMost(e: Execution, name2: string, most: number): boolean {
  return size(nodesOf(e.final, name2, 0)) <= most &&
    waitsFor(e, actionsOf(e, 'Start', name2), actionsOf(e, 'Stop', name2))
}

export function keepsLocation(e: Execution, fact: Fact): boolean {
  return nested(
    () => {
      if (fact.kind === 'Prefers') {
        const { name: name2, node, score } = fact
        return keepsLocation(e, PrefersAs$({ kind: 'PrefersAs', name: name2, role: unknown_, node, score }))
      }
      if (fact.kind === 'PrefersAs') {
        const { name: name3, role, node: node2, score: score2 } = fact
        return score2 > negate(infinity) || !leaves(e, name3).items.some(r => has(nodesOf(e.final, r, role), node2))
      }
      if (fact.kind === 'NodeAttribute' && fact.name === 'standby' && fact.value.kind === 'Yes') {
        const { node: node3 } = fact
        return !e.final.items.some(c => c.node === node3)
      }
      if (fact.kind === 'NodeAttribute' && fact.name === '#utilization:cpu' && fact.value.kind === 'Number') {
        const { node: node4 } = fact
        const capacity = fact.value._1
        return sum(
          e.final.items.filter(c2 => c2.node === node4).map(c2 => limitOf(e, c2.name, '#utilization:cpu', 0)),
          '115:5',
        ) <=
          capacity
      }
      if (fact.kind === 'Meta' && fact.option === 'target-role') {
        const { name: name4, value: role2 } = fact
        if (same(role2, Word$({ kind: 'Word', _1: 'stopped' }))) {
          return !e.final.items.some(c3 => includes(leaves(e, name4), c3.name))
        }
      }
      {
        return true
      }
    },
    '110:1',
  )
}

export function keepsColocation(e: Execution, fact: Fact): boolean {
  return nested(
    () => {
      if (fact.kind === 'With') {
        const { dependent, primary, score } = fact
        return keepsColocation(
          e,
          WithAs$({ kind: 'WithAs', dependent, dependentRole: 0, primary, primaryRole: 0, score, attribute: '#uname' }),
        )
      }
      if (fact.kind === 'WithAs') {
        const { dependent: dependent2, dependentRole: role, primary: primary2, primaryRole, score: score2 } = fact
        return leaves(e, dependent2).items.every(
          d => leaves(e, primary2).items.every(
            p => score2 >= infinity
              ? subset(nodesOf(e.final, d, role), nodesOf(e.final, p, primaryRole))
              : score2 > negate(infinity) || !meets(nodesOf(e.final, d, role), nodesOf(e.final, p, primaryRole))
          )
        )
      }
      if (fact.kind === 'GroupOf') {
        const { members } = fact
        return drop(indices(members), 1).items.every(
          i => keepsColocation(
            e,
            With$({
              kind: 'With',
              dependent: itemAt(members, i, '127:68'),
              primary: itemAt(members, int(i - 1, '127:88'), '127:80'),
              score: infinity,
            }),
          )
        )
      }
      return true
    },
    '120:1',
  )
}

export function keepsOrder(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'Before') {
    const { first: one, next } = fact
    return leaves(e, one).items.every(f => leaves(e, next).items.every(n => isOrdered(e, f, 0, n)))
  }
  if (fact.kind === 'BeforeAs' && fact.strength === 'Mandatory' && fact.symmetrical === true) {
    const { first: one2, firstTask: a, next: next2, nextTask: b } = fact
    if (a === taskPromote && b === taskStart) {
      return leaves(e, one2).items.every(f2 => leaves(e, next2).items.every(n2 => isOrdered(e, f2, promoted, n2)))
    }
  }
  if (fact.kind === 'GroupOf') {
    const { members } = fact
    return drop(indices(members), 1).items.every(
      i => isOrdered(e, itemAt(members, int(i - 1, '135:86'), '135:78'), 0, itemAt(members, i, '135:97'))
    )
  }
  {
    return true
  }
}

/**
 * `next` is active only if `one` has its role. It starts after `one` enters that role, and stops before `one` leaves it.
 */
export function isOrdered(e: Execution, one: string, role: number, next: string): boolean {
  return (size(nodesOf(e.final, next, 0)) === 0 || size(nodesOf(e.final, one, role)) !== 0) &&
    waitsFor(e, actionsOf(e, 'Start', next), actionsOf(e, role === promoted ? 'Promote' : 'Start', one)) &&
    (size(actionsOf(e, 'MigrateTo', next)) !== 0 ||
      waitsFor(e, actionsOf(e, role === promoted ? 'Demote' : 'Stop', one), actionsOf(e, 'Stop', next)))
}

/**
 * A node that is lost, or on which a stop has failed, is fenced before any start or promotion. Without quorum there is neither.
 */
export function keepsFencing(e: Execution, fact: Fact): boolean {
  return nested(
    () => {
      if (fact.kind === 'NodeLost') {
        const { node } = fact
        return has(fencedNodes(e), node) &&
          waitsFor(e, activations(e), setOf<PlannedAction>([OnNode$({ kind: 'OnNode', task: 'Fence', node })]))
      }
      if (fact.kind === 'Exited') {
        const { node: node2, task } = fact
        if (task === taskStop) {
          return keepsFencing(e, NodeLost$({ kind: 'NodeLost', node: node2 }))
        }
      }
      if (fact.kind === 'WithoutQuorum') {
        return size(activations(e)) === 0 && size(e.final) === 0
      }
      {
        return true
      }
    },
    '149:1',
  )
}

export function justifiesFencing(e: Execution, fact: Fact, node: string): boolean {
  if (fact.kind === 'NodeLost') {
    const { node: n } = fact
    return n === node
  }
  if (fact.kind === 'Exited') {
    const { node: n2, task } = fact
    if (task === taskStop) {
      return n2 === node
    }
  }
  if (fact.kind === 'NeedsTicket' && fact.loss === 'fence') {
    const { name: name2, role } = fact
    return isRevoked(e) && leaves(e, name2).items.some(r => has(nodesOf(e.initial, r, role), node))
  }
  {
    return false
  }
}

export function isRevoked(e: Execution): boolean {
  return !e.facts.items.some(f => f.kind === 'TicketGranted')
}

export function keepsTicket(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'NeedsTicket') {
    const { name: name2, role } = fact
    return states(e, TicketGranted$({ kind: 'TicketGranted', standby: false })) ||
      leaves(e, name2).items.every(r => size(actionsOf(e, role === promoted ? 'Promote' : 'Start', r)) === 0)
  }
  if (fact.kind === 'NeedsNoTicket') {
    const { name: name3, role: role2 } = fact
    return isRevoked(e) || leaves(e, name3).items.every(r2 => size(nodesOf(e.final, r2, role2)) === 0)
  }
  return true
}

export function keepsLossPolicy(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'NeedsTicket') {
    const { name: name2, role, loss } = fact
    if (isRevoked(e)) {
      return leaves(e, name2).items.every(r => appliesLoss(e, r, role, loss))
    }
  }
  if (fact.kind === 'NeedsTicket') {
    const { name: name3, role: role2 } = fact
    if (states(e, TicketGranted$({ kind: 'TicketGranted', standby: true }))) {
      return leaves(e, name3).items.every(r2 => size(nodesOf(e.final, r2, role2)) === 0)
    }
  }
  {
    return true
  }
}

export function appliesLoss(e: Execution, name2: string, role: number, loss: string): boolean {
  if (loss === 'freeze') {
    return same(nodesOf(e.final, name2, role), nodesOf(e.initial, name2, role))
  }
  if (loss === 'fence') {
    if (!states(e, Property$({ kind: 'Property', name: 'stonith-enabled', value: No$({ kind: 'No' }) }))) {
      return subset(nodesOf(e.initial, name2, role), fencedNodes(e))
    }
  }
  {
    if (role === promoted && among<string>(loss, 'demote', '')) {
      return size(nodesOf(e.final, name2, role)) === 0 && size(actionsOf(e, 'Stop', name2)) === 0
    }
  }
  {
    return size(nodesOf(e.final, name2, 0)) === 0
  }
}
