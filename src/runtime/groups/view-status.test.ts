import { expect, test } from 'vitest'
import type { NodeId } from '../../core/machine.ts'
import { rec, setOf } from '../../core/value.ts'
import { printStatus } from '../../report/status-text.ts'
import { createSim } from '../../simulate/sim.ts'
import { calmLinks } from '../../simulate/sim-net.ts'
import { configureNode } from '../control/configure.ts'
import { createEventLogger } from '../control/event-log.ts'
import { clusterOf } from '../testing/cluster.ts'
import { shipped } from '../testing/specs.ts'
import { signalDispatcher } from './listeners.ts'
import { type ViewStatus, viewStatuses } from './view-status.ts'

const { corosync } = await shipped()
const join = rec({ kind: 'ViewJoin', client: 7, group: 'db', view: null, opens: false })

/** Simulates whole nodes with a group with views, and collects their log lines about it. */
function cluster(ids: readonly NodeId[]) {
  const nodes = clusterOf(corosync, ids, {
    Views: { group: 'db', underWay: 10_000 },
    ViewFilter: { enabled: true, awaitsSaves: false, participants: null, present: false, uniqueQuorum: true },
  })
  const told = new Map(
    nodes.map(node => {
      const lines: string[] = []
      const narrated = createEventLogger(node, ({ event, text }) => event === 'Published' && lines.push(text))
      return [node.self, { sendSignal: signalDispatcher([narrated]), lines, node }] as const
    }),
  )
  const of = (id: NodeId) =>
    told.get(id) as { sendSignal: ReturnType<typeof signalDispatcher>; lines: string[]; node: (typeof nodes)[number] }
  const sim = createSim({
    nodes,
    seed: 1,
    world: { kind: 'links', links: calmLinks },
    observe: (id, step) => of(id).sendSignal(step),
  })
  return {
    sim,
    lines: (id: NodeId) => of(id).lines.splice(0),
    views: (id: NodeId) => viewStatuses(of(id).node, sim.state(id))[0],
  }
}

test('a node reports its open view, the reason for a blocked one, and which processes have state', () => {
  const { sim, lines, views } = cluster([1, 2, 3])
  for (const id of [1, 2, 3]) sim.start(id)
  sim.run(3000)
  expect(views(1)).toMatchObject({ group: 'db', phase: 'blocked', reason: 'nobody', standing: 'left' })
  expect(lines(1)).toEqual(['no view: no-quorum'])
  for (const id of [1, 2, 3]) sim.signal(id, join)
  sim.run(1000)
  const { view } = views(1) ?? {}
  expect(view).toMatchObject({ members: [1, 2, 3] })
  expect(lines(1).at(-1)).toBe(`view ${view?.generation} of lineage ${view?.lineage} of 1 2 3`)
  expect(views(1)).toMatchObject({ phase: 'stable', standing: 'active', reports: [], waitsFor: [] })

  sim.reach.split([[1, 2], [3]])
  sim.run(6000)
  expect(lines(3).at(-1)).toBe('no view: no-quorum')
  expect(views(3)).toMatchObject({ phase: 'blocked', reason: 'no-quorum', standing: 'active', view })
  expect(views(3)?.reports).toEqual([
    { node: 3, standing: 'active', view: { lineage: view?.lineage, generation: view?.generation } },
  ])

  sim.reach.heal()
  sim.run(6000)
  expect(lines(3)).toEqual([expect.stringMatching(/^evicted \(behind\): view \d+ of lineage \S+ continues with 1 2$/)])
  expect(views(3)).toMatchObject({ phase: 'stable', standing: 'evicted' })
  sim.signal(3, join)
  sim.run(1000)
  expect(lines(3)).toEqual([expect.stringMatching(/^view \d+ of lineage \S+ of 1 2 3$/)])
})

test('a status shows the group, and which nodes have reported state', () => {
  const views: ViewStatus = {
    group: 'db',
    phase: 'exchanging',
    standing: 'active',
    waitsFor: [3],
    view: { lineage: '1.d/1', generation: 2, members: [1, 2, 3] },
    reports: [
      { node: 1, standing: 'active', view: { lineage: '1.d/1', generation: 2 } },
      { node: 2, standing: 'clean' },
    ],
  }
  const shown = printStatus({ node: 1, incarnation: 0, uptime: 0, counters: {}, viewGroups: [views] })
  expect(shown.split('\n').slice(8, -1)).toEqual([
    'group with views  db',
    'group state       exchanging',
    'local process     dirty',
    'last local view   view 2 of lineage 1.d/1, of 1 2 3',
    'reported by node  1 dirty, view 2 of lineage 1.d/1',
    'reported by node  2 clean',
    'waits for         3',
  ])
})

test('a node that is not a participant is refused', () => {
  const machines = corosync.machines.filter(one => one.name === 'ViewFilter')
  const made = configureNode({ name: 'One', machines }, 3, { ViewFilter: { participants: setOf([1, 2]) } })
  expect(made).toEqual({ refused: ['this node is not one of those that take part in views'] })
})
