// Written by `npm run gen` from spec/policy/models/status.mu. Do not edit.

import {
  abs,
  alter,
  among,
  append,
  concat,
  emptyMap,
  first,
  get,
  given,
  has,
  indices,
  pairs,
  put,
  size,
  sortBy,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type {
  FailCountEntry,
  History,
  NodeEntry,
  NodeStateEntry,
  OpHistoryEntry,
  Operation,
  Promotion,
  ResourceEntry,
} from '../../policy/cib.ts'
import { type Fact, type Setting, settingValue } from '../../policy/models/facts.ts'
import {
  exitError,
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  statusPending,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskStart,
} from '../../policy/ocf.ts'
import { promoted, stopped } from '../../policy/state.ts'
import type { NameValueSet, Rule, Value } from '../../policy/values.ts'

/** Builds the nodes of a CIB, with their attributes and operation history, from a list of facts. */

const file = 'spec/policy/models/status.mu'
const { div, int, itemAt } = partialOps(file)

const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const RemoteNode$ = maker<Fact>('kind', 'name')
const Word$ = maker<Setting>('kind', '_1')
const NodeEntry$ = maker<NodeEntry>('name', 'permanent', 'transient', 'failures', 'promotions', 'health', 'peer')
const NodeStateEntry$ = maker<NodeStateEntry>('member', 'online', 'join', 'expected', 'histories')
const FailCountEntry$ = maker<FailCountEntry>('name', 'number', 'count', 'last', 'task', 'interval', 'reason')
const Promotion$ = maker<Promotion>('name', 'number', 'score')
const NoNodeStatus$ = maker<Fact>('kind', 'node')
const Leads$ = maker<Fact>('kind', 'name', 'node')
const Monitored$ = maker<Fact>('kind', 'name', 'interval', 'role')
const Unprobed$ = maker<Fact>('kind', 'name', 'node')
const OpHistoryEntry$ = maker<OpHistoryEntry>(
  'task',
  'interval',
  'status',
  'code',
  'expected',
  'call',
  'changed',
  'latest',
  'source',
  'target',
  'parameters',
)
const History$ = maker<History>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'outcomes',
  'changedSinceStart',
  'cleanedUp',
)

export function valueSet(name2: string, value: Setting): NameValueSet {
  return NameValueSet$({
    rule: Known$({ kind: 'Known', holds: true }),
    values: mapOf<string, Value>([[name2, settingValue(value)]]),
  })
}

export function clusterNodes(facts: List<Fact>): List<string> {
  return facts.items.some(f => f.kind === 'ThirdNode') ? List.of<string>('n1', 'n2', 'n3') : List.of<string>('n1', 'n2')
}

export function nodeEntries(resources: List<ResourceEntry>, facts: List<Fact>): List<NodeEntry> {
  return concat(
    new List<NodeEntry>(clusterNodes(facts).items.map(node => nodeEntry(resources, facts, node, 'cluster'))),
    new List<NodeEntry>(
      sortBy(resources.items.filter(r => r.type === 'remote'), r => [r.name]).map(
        r => nodeEntry(
          resources,
          facts,
          r.name,
          facts.items.some(f => same(f, RemoteNode$({ kind: 'RemoteNode', name: r.name }))) ? 'remote' : 'container',
        )
      ),
    ),
  )
}

export function nodeEntry(resources: List<ResourceEntry>, facts: List<Fact>, node: string, kind: string): NodeEntry {
  let entry: NodeEntry = NodeEntry$({
    name: node,
    permanent: List.of<NameValueSet>(
      valueSet('#uname', Word$({ kind: 'Word', _1: node })),
      valueSet('#kind', Word$({ kind: 'Word', _1: kind })),
    ),
    transient: List.of<NameValueSet>(),
    failures: List.of<FailCountEntry>(),
    promotions: List.of<Promotion>(),
    health: List.of<Value>(),
    peer: null,
  })
  let status: NodeStateEntry = NodeStateEntry$({
    member: 1,
    online: 1,
    join: 'member',
    expected: 'member',
    histories: historiesOn(resources, facts, node, kind),
  })
  for (const fact of facts.items) {
    matched: {
      if (fact.kind === 'NodeAttribute' && fact.name === '#health') {
        const { node: n, value } = fact
        if (n === node) {
          entry = alter(entry, { health: append(entry.health, settingValue(value)) })
          break matched
        }
      }
      if (fact.kind === 'NodeAttribute') {
        const { node: n2, name: name2, value: value2 } = fact
        if (n2 === node) {
          entry = alter(entry, { permanent: append(entry.permanent, valueSet(name2, value2)) })
          break matched
        }
      }
      if (fact.kind === 'FailCount') {
        const { name: name3, node: n3, count } = fact
        if (n3 === node) {
          entry = alter(entry, {
            failures: append(
              entry.failures,
              FailCountEntry$({ name: name3, number: null, count, last: 900, task: '', interval: 0, reason: '' }),
            ),
          })
          break matched
        }
      }
      if (fact.kind === 'PromotionScore') {
        const { name: name4, node: n4, score } = fact
        if (n4 === node) {
          entry = alter(entry, {
            promotions: append(entry.promotions, Promotion$({ name: name4, number: null, score })),
          })
          break matched
        }
      }
      if (fact.kind === 'NodeLost') {
        const { node: n5 } = fact
        if (n5 === node) {
          status = alter(status, { member: 0, online: 0, join: 'down' })
          break matched
        }
      }
      if (fact.kind === 'NodeOff') {
        const { node: n6 } = fact
        if (n6 === node) {
          status = NodeStateEntry$({
            member: 0,
            online: 0,
            join: 'down',
            expected: 'down',
            histories: List.of<History>(),
          })
          break matched
        }
      }
      if (fact.kind === 'NodeStatus') {
        const { node: n7, member, online, join, expected } = fact
        if (n7 === node) {
          status = alter(status, { member, online, join, expected })
          break matched
        }
      }
      {
        // it does not describe this node
        break matched
      }
    }
  }
  return facts.items.some(f => same(f, NoNodeStatus$({ kind: 'NoNodeStatus', node })))
    ? entry
    : alter(entry, { peer: status })
}

export function historiesOn(
  resources: List<ResourceEntry>,
  facts: List<Fact>,
  node: string,
  kind: string,
): List<History> {
  let all: SortedMap<string, List<OpHistoryEntry>> = emptyMap<string, List<OpHistoryEntry>>()
  for (const at2 of indices(facts).items) {
    const it = itemAt(facts, at2, '80:11')
    matched: {
      if (it.kind === 'Runs') {
        const { name: name2, node: n } = it
        if (n === node) {
          all = record(all, name2, at2, activation(resources, name2, false))
          break matched
        }
      }
      if (it.kind === 'Leads') {
        const { name: name3, node: n2 } = it
        if (n2 === node) {
          all = record(all, name3, at2, activation(resources, name3, true))
          break matched
        }
      }
      if (it.kind === 'Exited') {
        const { name: name4, node: n3, task, interval, code } = it
        if (n3 === node) {
          const leads = interval > 0 && facts.items.some(f => same(f, Leads$({ kind: 'Leads', name: name4, node: n3 })))
          const idle = facts.items.some(
            f2 => same(f2, Monitored$({ kind: 'Monitored', name: name4, interval, role: stopped }))
          )
          all = record(
            all,
            name4,
            at2,
            List.of<OpHistoryEntry>(
              outcome(task, interval, code, leads ? exitPromoted : idle ? exitNotRunning : usualCode(task, interval)),
            ),
          )
          break matched
        }
      }
      if (it.kind === 'Ended') {
        const { name: name5, node: n4, task: task2, interval: interval2, status } = it
        if (n4 === node) {
          all = record(
            all,
            name5,
            at2,
            List.of<OpHistoryEntry>(
              alter(outcome(task2, interval2, exitError, usualCode(task2, interval2)), { status }),
            ),
          )
          break matched
        }
      }
      if (it.kind === 'Migrated') {
        const { name: name6, task: task3, code: code2 } = it
        if (node === (task3 === taskMigrateTo ? 'n1' : 'n2')) {
          all = record(
            all,
            name6,
            at2,
            List.of<OpHistoryEntry>(
              alter(outcome(task3, 0, abs(code2), exitOk), { status: Math.min(0, code2), source: 'n1', target: 'n2' }),
            ),
          )
          break matched
        }
      }
      {
        // it is no operation on this node
        break matched
      }
    }
  }
  for (const r of resources.items) {
    const fits = kind === 'cluster' || r.type !== 'remote' && !among<string>(node, 'x-0', 'x-1')
    const bundled: boolean = given(
      r.parent,
      it2 => it2 !== null ? among<string>(itemAt(resources, it2, '117:47').name, 'x-clone', 'x-master') : false,
    )
    const probed = !facts.items.some(
      f3 => f3.kind === 'NothingProbed' ||
        f3.kind === 'Unprobed' && same(f3, Unprobed$({ kind: 'Unprobed', name: r.name, node }))
    )
    if (size(r.members) === 0 && !has(all, r.name) && fits && probed && !bundled) {
      all = record(all, r.name, -1, List.of<OpHistoryEntry>(outcome(taskMonitor, 0, exitNotRunning, exitNotRunning)))
    }
  }
  return new List<History>(pairs(all).map(([name7, entries]) => historyOf(resources, facts, name7, node, entries)))
}

export function usualCode(task: string, interval: number): number {
  return task === taskMonitor && interval === 0 ? exitNotRunning : exitOk
}

export function outcome(task: string, interval: number, code: number, expected: number): OpHistoryEntry {
  return OpHistoryEntry$({
    task,
    interval: int(1000 * interval, '131:15'),
    status: statusDone,
    code,
    expected,
    call: 0,
    changed: null,
    latest: code !== expected,
    source: null,
    target: null,
    parameters: 'Same',
  })
}

/** A start, perhaps a promotion, and the first result of each recurring monitor for the resulting role. */
export function activation(resources: List<ResourceEntry>, name2: string, leads: boolean): List<OpHistoryEntry> {
  let all: List<OpHistoryEntry> = new List<OpHistoryEntry>(
    List.of<string>(taskStart, taskPromote).items.filter(task => leads || task === taskStart).map(
      task => outcome(task, 0, exitOk, exitOk)
    ),
  )
  const code: number = leads ? exitPromoted : exitOk
  for (const r of resources.items.filter(one => one.name === name2)) {
    const monitors = new List<Operation>(
      r.operations.items.filter(o => o.interval > 0 && o.role !== stopped && leads === (o.role === promoted)),
    )
    all = concat(
      all,
      new List<OpHistoryEntry>(
        monitors.items.map(o2 => outcome(taskMonitor, div(o2.interval, 1000, '153:40'), code, code)),
      ),
    )
  }
  return all
}

/** Appends the operations of the fact with the index `at`, and gives them their call IDs and times. */
export function record(
  all: SortedMap<string, List<OpHistoryEntry>>,
  name2: string,
  at2: number,
  entries: List<OpHistoryEntry>,
): SortedMap<string, List<OpHistoryEntry>> {
  let all2: SortedMap<string, List<OpHistoryEntry>> = all
  for (const entry of entries.items) {
    const earlier = get(all2, name2) ?? List.of<OpHistoryEntry>()
    const numbered = entry.status === statusPending
      ? alter(entry, { call: -1, latest: false })
      : alter(entry, { call: size(earlier) + 1 })
    all2 = put(all2, name2, append(earlier, alter(numbered, { changed: int(880 + at2, '165:64') })))
  }
  return all2
}

export function historyOf(
  resources: List<ResourceEntry>,
  facts: List<Fact>,
  name2: string,
  node: string,
  entries: List<OpHistoryEntry>,
): History {
  let history: History = History$({
    name: name2,
    number: null,
    class: first(new List<string>(resources.items.filter(r => r.name === name2).map(r => r.class))) ?? 'ocf',
    provider: 'pacemaker',
    type: first(new List<string>(resources.items.filter(r2 => r2.name === name2).map(r2 => r2.type))) ?? 'Dummy',
    outcomes: entries,
    changedSinceStart: null,
    cleanedUp: false,
  })
  for (const fact of facts.items) {
    matched: {
      if (fact.kind === 'RecordedAs') {
        const { name: r3, node: n, instance } = fact
        if (r3 === name2 && n === node) {
          history = alter(history, { number: instance })
          break matched
        }
      }
      if (fact.kind === 'ChangedSinceStart') {
        const { name: r4, change } = fact
        if (r4 === name2) {
          history = alter(history, { changedSinceStart: change })
          break matched
        }
      }
      if (fact.kind === 'AgentChanged') {
        const { name: r5 } = fact
        if (r5 === name2) {
          history = alter(history, { type: 'Stateful' })
          break matched
        }
      }
      if (fact.kind === 'Changed') {
        const { name: r6, interval, change: change2 } = fact
        if (r6 === name2) {
          history = alter(history, {
            outcomes: new List<OpHistoryEntry>(
              history.outcomes.items.map(
                o => o.interval === int(1000 * interval, '190:26') && o.code !== exitNotRunning
                  ? alter(o, { parameters: change2 })
                  : o
              ),
            ),
          })
          break matched
        }
      }
      {
        // it does not describe this history
        break matched
      }
    }
  }
  return history
}
