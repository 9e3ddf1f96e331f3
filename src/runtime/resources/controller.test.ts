import { expect, test } from 'vitest'
import { Controller, type ControllerState } from '../../../gen/cluster/controller.ts'
import { Executor } from '../../../gen/cluster/executor.ts'
import { FenceScheduler } from '../../../gen/cluster/fence-scheduler.ts'
import { Leases } from '../../../gen/cluster/leases.ts'
import { type Announce, type Cluster, noKnowledge, type RunAgent } from '../../../gen/cluster/messages.ts'
import { emptyHistory } from '../../../gen/cluster/outcomes.ts'
import { presumedCommitted } from '../../../gen/cluster/replication/commits.ts'
import { CibStore, Replicator } from '../../../gen/cluster/replication.ts'
import { protocolVersion } from '../../../gen/cluster/versions.ts'
import { tags } from '../../../gen/tags.ts'
import type { AnyMachine, Named } from '../../core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep, type Stack } from '../../core/stack.ts'
import { mapOf, rec, setOf, type Value } from '../../core/value.ts'
import { provideExterns } from '../../spec-loader/externs/machines.ts'
import { configureNode } from '../control/configure.ts'
import { clusterOf, type Member } from './cluster.ts'
import { membersFor } from './nodes/nodelist.ts'
import { resourcesStatus } from './status/status.ts'
import { cib, clusterIn, members, meta, trial } from './testing/cib.ts'

type Fields = Readonly<Record<string, Value>>
const stack: Stack = {
  name: 'Alone',
  machines: [Controller, CibStore, Replicator, Leases, FenceScheduler, Executor] as unknown as AnyMachine[],
}
stack.machines.forEach(provideExterns)
const nodeWith = (initial: Cluster) => (configureNode(stack, 1, { Controller: { initial } }) as { node: Node }).node

/** The controller of node 1, on a ring with node 2, which the test simulates. */
function stage(initial: Cluster, kept?: NodeState) {
  const node = nodeWith(initial)
  const emitted: Named[] = []
  let { state } = nodeStep(node, initialState(node, kept), { kind: 'start' })
  let seq = 0
  const now = () => state[0] as unknown as ControllerState
  function sendSignal(kind: string, fields: Fields): void {
    const step = nodeStep(node, state, { kind: 'signal', signal: rec({ kind, ...fields }) }, {})
    state = step.state
    const signals = step.effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal] : []))
    emitted.push(...signals)
    for (const one of signals) {
      if (one.kind === 'Announce') sendSignal('Announced', { word: (one as Announce).word, from: 1 })
      if (one.kind === 'AwaitSave') sendSignal('SaveEnded', { ...one, kind: 'SaveEnded', stored: true })
    }
  }
  const other = (kind: string, fields: Fields) => sendSignal('Announced', { word: rec({ kind, ...fields }), from: 2 })
  function form(...ids: number[]): void {
    const ring = rec({ rep: 1, seq: ++seq })
    sendSignal('Regular', { ring, members: setOf(ids) })
    sendSignal('QuorumChanged', { quorate: true })
    sendSignal('SyncDone', { ring })
    if (!ids.includes(2)) return
    const revision = rec({ ring: rec({ rep: 2, seq: 0 }), epoch: 0 })
    other('CommitOffer', { ring, commit: presumedCommitted(revision) })
    other('Offers', { ring, revision, served: false, protocol: protocolVersion })
    const blank = {
      departed: false,
      since: 1,
      unprobed: setOf([]),
      rebooting: mapOf([]),
      panics: false,
      now: 0,
      absences: mapOf([]),
      seen: mapOf([]),
    }
    other('StatusReport', {
      ring,
      knowledge: noKnowledge,
      report: rec({ ...blank, quorate: true, fresh: true, own: emptyHistory }),
    })
  }
  /** Completes agent calls successfully until there are no more. */
  function work(): void {
    const deed = now().steps.values.find(one => one.begun && one.deed.kind === tags.RunOperation)?.deed
    if (deed?.kind !== tags.RunOperation) return
    const result = { job: deed.job, ending: rec({ status: 0, code: deed.job.expected, at: 0, reason: '' }) }
    if (deed.host === now().replica.cluster.hosts.get(1)) sendSignal('Ended', result)
    else other('Ran', result)
    work()
  }
  form(1, 2)
  const all = (kind: string) => emitted.filter(one => one.kind === kind)
  return { sendSignal, other, form, work, all, now, status: () => resourcesStatus(node, state) }
}

const device = (inside = '') => `<primitive id="power" class="stonith" type="fence_test">${inside}</primitive>`
const among = (those: readonly Member[]) => clusterOf(cib(device() + trial('web')), 'CIB', those).cluster as Cluster

test('of two nodes, the one with the higher-priority resources fences first', () => {
  const text = cib(device() + trial('web', meta({ priority: '5' })))
    .replace(
      '<crm_config/>',
      `<crm_config>${meta({ 'priority-fencing-delay': '15s' }, 'cluster_property_set')}</crm_config>`,
    )
    .replace('<constraints/>', '<constraints><rsc_location id="l" rsc="web" node="beta" score="9"/></constraints>')
  const { work, form, all } = stage(clusterIn(text))
  work()
  form(1)
  expect(all('FencingWanted')).toMatchObject([{ node: 2, request: { action: 'reboot', delay: 15_000 } }])
})

test('a node unfences itself before it runs anything, once, and stays online', () => {
  const { work, sendSignal, other, form, all, status } = stage(
    clusterIn(cib(device(meta({ provides: 'unfencing' })) + trial('web'))),
  )
  work()
  sendSignal('FencingOver', { node: 1, action: 'on', done: false, succeeded: setOf([]) })
  other('Unfenced', { node: 2, done: true })
  work()
  expect(all('Run').filter(one => (one as RunAgent).job.name === 'web')).toEqual([])
  sendSignal('FencingOver', { node: 1, action: 'on', done: true, succeeded: setOf([]) })
  work()
  expect(status()).toMatchObject({ settled: true, nodes: [{ is: 'online' }, { is: 'online' }] })
  form(1, 2)
  const unfencing = { node: 1, request: { action: 'on' } }
  expect(all('FencingWanted')).toMatchObject([unfencing])
})

test('a new CIB adds a member without fencing it, while actions are pending', () => {
  const alpha = { id: 1, name: 'alpha' }
  const { sendSignal, work, all, status } = stage(among([alpha]))
  // Its name moves the other node to the second index.
  const cluster = among([alpha, { id: 2, name: 'aleph' }])
  sendSignal('Reconfigured', { cluster, changed: setOf([]) })
  work()
  expect(all('FencingWanted')).toEqual([])
  expect(status()).toMatchObject({ settled: true, resources: [{ on: ['aleph'] }, { on: ['alpha'] }] })
})

test('a node that is not in the CIB may leave at once', () => {
  const { sendSignal, all } = stage(among(members.slice(1)))
  sendSignal('Ask', { id: 1, order: rec({ kind: tags.RequestShutdown }) })
  expect(all('Released').length).toBe(1)
})

test('with a dynamic nodelist a new CIB keeps a delisted node until it is fenced, and adds no unseen one', () => {
  const { work, form, sendSignal, now } = stage(among(members))
  const listed = [
    { id: 1, name: 'alpha', unseen: true },
    { id: 3, name: 'gamma', unseen: true },
  ] as const
  work()
  form(1)
  expect(among(membersFor(listed, now())).hosts.keys).toEqual([1, 2])
  sendSignal('FencingOver', { node: 2, action: 'reboot', done: true, succeeded: setOf([]) })
  expect(among(membersFor(listed, now())).hosts.keys).toEqual([1])
})
