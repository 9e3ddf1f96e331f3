import { availableParallelism } from 'node:os'
import { setImmediate as rest } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named } from '../../../core/machine.ts'
import { rec, type Value } from '../../../core/value.ts'
import { realSystem } from '../../daemon/system.ts'
import type { Operation } from '../agents/operation.ts'
import type { Executor } from '../agents/run.ts'
import { realAgents } from '../agents/system.ts'
import { cib, clusterIn, job, trial } from '../testing/cib.ts'
import { jobs } from './jobs.ts'

const cluster = clusterIn(cib(trial('web')))

/** Recurring monitors hang, and all other actions print the given output. */
function stage(output = '') {
  const [asked, inputs]: [Operation[], Named[]] = [[], []]
  const executor = {
    run: operation => {
      asked.push(operation)
      return new Promise(resolve => operation.interval === 0 && resolve({ status: 0, code: 0, output }))
    },
  } as Executor
  const { handlerFor } = jobs({
    // No time passes, or slow monitors would give up their slots.
    system: { ...realSystem, ...realAgents, clock: { ...realSystem.clock, after: () => () => undefined } },
    cluster: () => cluster,
    here: () => 0,
    executor,
    sendSignal: one => inputs.push(one),
    log: () => undefined,
  })
  const run = (what: Job, notice: Value = null) => {
    handlerFor(tags.RunAgent)?.(rec({ kind: tags.RunAgent, job: what, notice }))
    return rest()
  }
  return { asked, inputs, run }
}

test('hanging monitors in all slots do not block a stop, and a queued monitor is cancelled', async () => {
  const { run, inputs } = stage()
  for (let i = 0; i < 2 * availableParallelism(); i++) await run(job(`other-${i}`, 'monitor', { interval: 1 }))
  await run(job('web', 'monitor', { interval: 1 }))
  await run(job('web', 'stop'))
  expect(inputs).toMatchObject([
    { job: { name: 'web', task: 'monitor' }, ending: { status: 1 } },
    { job: { task: 'stop' }, ending: { status: 0 } },
  ])
})

test.each([
  ['<parameters><parameter name="settling_stop"/></parameters>', ['Settles', 'Ended']],
  ['<!-- <parameters><parameter name="settling_stop"/></parameters> -->', ['Ended']],
  ['<broken', ['Ended']],
])('an agent with %s in its metadata is asked for it once', async (inside, signals) => {
  const { run, inputs, asked } = stage(`<!DOCTYPE resource-agent SYSTEM "x"><resource-agent>${inside}</resource-agent>`)
  for (const left of [2, null]) await run(job('web', 'stop'), rec({ planned: 'Local', left }))
  expect(inputs.map(one => one.kind)).toEqual([...signals, ...signals])
  expect(asked.map(({ task, meta }) => [task, meta.get('start_planned'), meta.get('recoveries_left')].join())).toEqual([
    'stop,local,2',
    'meta-data,,',
    'stop,local,',
  ])
})
