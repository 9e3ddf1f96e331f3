import { expect, test } from 'vitest'
import { Parent, type ParentState } from '../../../gen/satellite/parent.ts'
import { tags } from '../../../gen/tags.ts'
import { configureNode } from '../../core/configure-node.ts'
import type { Named } from '../../core/machine.ts'
import { initialState, nodeStep } from '../../core/stack.ts'
import { List, mapOf, rec, setOf } from '../../core/value.ts'

/** Parents on a ring that delivers each message at once. No satellite answers their `Hello`. */
function cluster(ids: readonly number[], satellites: readonly number[], limits = {}) {
  const config = {
    Parent: { satellites: mapOf(satellites.map(id => [id, new List([])] as const)), window: 4, ...limits },
  }
  const nodes = ids.map(id => configureNode({ name: 'Parents', machines: [Parent] }, id, config))
  const states = new Map(nodes.map(node => [node.self, initialState(node)]))
  const words: Named[] = []
  const timers: string[] = []
  let [members, seq] = [ids, 0]

  function sendSignal(signal: Named, who = members): void {
    for (const node of nodes.filter(one => who.includes(one.self))) {
      const step = nodeStep(node, states.get(node.self) ?? [], { kind: 'signal', signal })
      states.set(node.self, step.state)
      for (const { effect } of step.effects) {
        if (effect.kind === 'arm') timers.push(effect.timer.kind)
        if (effect.kind === 'emit' && effect.signal.kind === tags.ParentMulticast)
          words.push(rec({ ...effect.signal, kind: tags.ParentDeliver, from: node.self }))
      }
    }
    for (let word = words.shift(); word; word = words.shift()) sendSignal(word)
  }

  function install(next: readonly number[]): void {
    members = next
    const ring = rec({ rep: Math.min(...members), seq: ++seq })
    sendSignal(rec({ kind: 'Regular', ring, members: setOf(members) }))
    sendSignal(
      rec({
        kind: 'QuorumChanged',
        quorate: true,
        members: setOf(members),
        total: members.length,
        quorum: 1,
        expected: 1,
      }),
    )
    sendSignal(rec({ kind: 'SyncDone', ring }))
  }
  const stateOf = (id: number) => (states.get(id) as unknown as [ParentState])[0]
  const courted = (id: number) => stateOf(id).sessions.keys
  return { install, sendSignal, courted, timers, stateOf }
}

test('a claim that a new ring cuts short is made again by the same parent', () => {
  const { install, courted } = cluster([1, 2, 3], [101, 102])
  install([2, 3])
  expect([1, 2, 3].map(courted)).toEqual([[], [101], [102]])
  install([1, 2, 3])
  expect([1, 2, 3].map(courted)).toEqual([[], [101], [102]])
})

test('the window of claims does not time out while claims complete, however slowly', () => {
  const { install, sendSignal, courted, timers } = cluster([1], [101, 102, 103, 104, 105])
  install([1])
  timers.length = 0
  sendSignal(rec({ kind: 'Lost', peer: 101 }))
  expect(courted(1)).toEqual([102, 103, 104])
  expect(timers).toContain('stalled')
})

test.each([
  [{ history: 64 }, 60, 64],
  [{ weight: 640 }, 60, 64],
  [{ history: 3 }, 3, 3],
  [{ weight: 5 }, 1, 1],
])('with %o a parent keeps %i to %i messages, and knows the last that it has dropped', (limits, least, most) => {
  const { install, sendSignal, stateOf } = cluster([1], [101], limits)
  install([1])
  const say = (word: object) => sendSignal(rec({ kind: tags.ParentDeliver, word: rec(word), from: 1 }))
  const own = setOf([rec({ group: 'g', pid: 1 })])
  const debt = rec({ born: stateOf(1).sessions.get(101)?.bond, settled: 0, changes: new List([]) })
  const arrival = rec({ life: 1, own, resumes: false, debt })
  say({ kind: tags.Bind, satellite: 101, bond: stateOf(1).sessions.get(101)?.bond, arrival })
  const payload = rec({ kind: 'GroupMcast', group: 'g', pid: 1, body: '0123456789', size: 10 })
  const sizes = new Set<number>()
  for (let sent = 0; sent < 100; sent++) {
    sendSignal(rec({ kind: 'Deliver', payload, from: 1 }))
    if (sent < 70) continue
    const { news, weight, dropped } = stateOf(1)
    sizes.add(news.size)
    expect([weight, dropped.index + 1]).toEqual([10 * news.size, news.at(0)?.place.index])
  }
  expect([Math.min(...sizes), Math.max(...sizes)]).toEqual([least, most])
})
