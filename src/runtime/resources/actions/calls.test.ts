import { expect, test } from 'vitest'
import type { Cluster, Planned } from '../../../../gen/cluster/messages.ts'
import { emptyHistory, type Job, withAgentResult, withPendingOperation } from '../../../../gen/cluster/outcomes.ts'
import { asOnline } from '../../../../gen/cluster/peers.ts'
import { agentActionOf, jobOf, runScheduler } from '../../../../gen/cluster/steps.ts'
import { List, rec } from '../../../core/value.ts'
import { actionAt } from '../../../policy/lookup.ts'
import { ocfEnvironment } from '../agents/ocf.ts'
import { withEncryptedSource } from '../cluster.ts'
import { replacementOf } from '../replacement.ts'
import { cib, clusterIn, job, members, meta, trial, withIds } from '../testing/cib.ts'
import { createCalls } from './calls.ts'

const parameters = (values: Record<string, string>) => meta(values, 'instance_attributes')
const unfenced = `<crm_config>${meta({ 'stonith-enabled': 'false' }, 'cluster_property_set')}</crm_config>`
const scored = `<nodes><node id="1" uname="alpha">${parameters({ 'master-web': '10' })}</node></nodes>`

/** With both nodes online, after these jobs have succeeded on alpha. */
function online(resources: string, done: readonly Job[]): Cluster {
  const cluster = withEncryptedSource(clusterIn(cib(resources, scored).replace('<crm_config/>', unfenced)))
  const own = done.reduce(
    (all, one) =>
      withAgentResult(withPendingOperation(all, one), one, rec({ status: 0, code: 0, at: 0, reason: '' }), true),
    emptyHistory,
  )
  const nodes = new List(cluster.cib.nodes.items.map((node, at) => asOnline(node, at === 0 ? own : emptyHistory)))
  return rec({ ...cluster, cib: rec({ ...cluster.cib, quorate: true, nodes }) }) as Cluster
}

function stage(host = 0) {
  let cluster: Cluster
  const calls = createCalls(
    () => cluster,
    () => host,
  )
  const run = (one: Job) => {
    const { operation, delay } = calls.callOf(one, null)
    calls.ended(operation, { status: 0, code: one.expected })
    const variables = Object.entries(ocfEnvironment(operation, '', ''))
    const env = Object.fromEntries(
      variables.map(([name, value]) => [name.replace(/^OCF_RESKEY_(CRM_meta_)?/, ''), value]),
    )
    return { job: one, delay, env }
  }
  /** Runs this node's part of the transition; finds the first call of a task. */
  function plan(resources: string, done: readonly Job[] = []) {
    cluster = online(resources, done)
    const transition = runScheduler(cluster.cib)
    calls.planned(rec({ kind: 'Planned', transition, host, cluster }) as Planned)
    const isStop = (id: number) => Number(actionAt(transition.work, id).task === 'Stop')
    const stopsFirst = transition.synapses.items.map(one => one.action).sort((a, b) => isStop(b) - isStop(a))
    const all = stopsFirst.flatMap(id => {
      const action = actionAt(transition.work, id)
      if (action.pseudo || action.host !== host || action.resource === null) return []
      const one = jobOf(transition.work, action.resource, agentActionOf(action.task), action.key)
      calls.initiated(one, id)
      return [run(one)]
    })
    return (task: string, interval = 0) => all.find(one => one.job.task === task && one.job.interval === interval)
  }
  return { plan, run }
}

const web = (ip: string, level = '10', timeout = '7s') =>
  trial(
    'web',
    `${parameters({ ip })}<operations><op name="stop" interval="0">${parameters({ force: level })}</op>
    <op name="monitor" interval="1s" timeout="${timeout}" start-delay="3s">${parameters({ OCF_CHECK_LEVEL: level })}</op></operations>`,
  )
const running = [job('web', 'start'), job('web', 'monitor', { interval: 1_000 })]

test('an instance of a promotable clone gets the variables of its clone and of the transition', () => {
  const clone = `<clone id="all">${meta({ promotable: 'true', notify: 'true' })}${trial('web')}</clone>`
  const call = stage().plan(clone)
  expect(call('promote')?.env).toMatchObject({
    crm_feature_set: '3.16.2',
    OCF_RESOURCE_INSTANCE: 'web',
    on_node: 'alpha',
    on_node_uuid: '1',
    clone: '0',
    clone_max: '2',
    globally_unique: 'false',
    promoted_max: '1',
    master_max: '1',
    notify_start_resource: 'web:0 web:1',
    notify_promote_uname: 'alpha',
    notify_stop_uname: ' ',
  })
  expect(call('notify')?.env).toMatchObject({
    notify_type: 'post',
    notify_operation: 'promote',
    notify_key_operation: 'promoted',
  })
  expect(stage(1).plan(clone)('start')?.env).toMatchObject({ clone: '1', on_node: 'beta', on_node_uuid: '2' })
})

test('a probe has the timeout of the monitor, and not its depth', () => {
  const { env } = stage().plan(web('a'))('monitor') ?? {}
  expect([env?.timeout, env?.op_target_rc, env?.OCF_CHECK_LEVEL]).toEqual(['7000', undefined, undefined])
})

test('a monitor is delayed once, follows changes of its operation, and keeps the parameters of the running instance', () => {
  const { plan, run } = stage()
  const first = plan(web('a'))('monitor', 1_000)
  const again = () => run(first?.job as Job)
  expect(first).toMatchObject({ delay: 3_000, env: { ip: 'a', OCF_CHECK_LEVEL: '10' } })
  expect(again()).toEqual({ ...first, delay: 0 })
  plan(trial('before') + web('a', '20', '9s'), running)
  expect(again()).toMatchObject({ delay: 0, env: { ip: 'a', OCF_CHECK_LEVEL: '20', timeout: '9000' } })
  plan(web('b', '20'), running)
  expect(again().env.ip).toBe('a')
})

test('a stop has the parameters of its start, and the current ones of its own operation', () => {
  const { plan } = stage()
  plan(web('a'))
  const disabled = web('b', '20').replace('<operations>', `${meta({ 'target-role': 'Stopped' })}$&`)
  expect(plan(disabled, running)('stop')?.env).toMatchObject({ ip: 'a', force: '20' })
  plan(web('a'))
  expect(plan('', running)('stop')?.env).toMatchObject({ ip: 'a', on_node: 'alpha' })
})

test('after a change of agent the old one stops the resource, and the new one starts it', () => {
  const { plan } = stage()
  plan(web('a'))
  const call = plan(web('b').replace('Trial', 'Other'), running)
  expect(call('stop')?.env).toMatchObject({ OCF_RESOURCE_TYPE: 'Trial', ip: 'a' })
  expect(call('start')?.env).toMatchObject({ OCF_RESOURCE_TYPE: 'Other', ip: 'b' })
})

test('a change restarts a resource if its start would differ on the node where it runs', () => {
  const changed = (resources: string) => {
    const made = replacementOf(withIds(cib(resources)), online(web('a'), running), members)
    return 'error' in made ? made : [...made.changed]
  }
  const only = (node: string) =>
    `<instance_attributes><rule><expression attribute="#uname" operation="eq" value="${node}"/></rule><nvpair name="nic" value="x"/></instance_attributes>$&`
  expect(changed(web('b'))).toEqual(['web'])
  expect(changed(web('a', '20'))).toEqual([])
  expect(changed(web('a').replace('"stop"', '"start"'))).toEqual(['web'])
  expect(['alpha', 'beta'].map(node => changed(web('a').replace('<operations>', only(node))))).toEqual([['web'], []])
})

test.each(['demote', 'notify'])('a %s of a deleted resource has the parameters of its start', task => {
  const { plan, run } = stage()
  plan(web('a'))
  plan(trial('other'))
  expect(run(job('web', task)).env.ip).toBe('a')
})
