import { expect, test } from 'vitest'
import { healthAt } from '../../../runtime/node/health-urls.ts'
import { resourcesStatus } from '../../../runtime/resources/status/status.ts'
import { factsOf } from '../cib.ts'
import { controllerAt } from '../daemon-state.ts'
import { runSchedule } from '../run.ts'
import { shippedSpec } from '../spec.ts'
import { pair } from '../testing/pair.ts'

const spec = await shippedSpec()
const trio = pair({ size: 3, hosts: 'a1 a2 a3' })
trio.sites[0].cib = trio.sites[0].cib.replace(
  '</constraints>',
  '<rsc_location id="a" rsc="address" node="a1" score="10"/>$&',
)
const withDevice = pair({ quorum: 'device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.9\nalgorithm: ffsplit\n}\n}' })
const fault = (at, kind, name, ms, more = {}) => ({ at, kind, on: [name], ms, unit: 'node', ...more })

/** What a1 says at each of these times. */
async function said(setup, faults, times) {
  const answers = []
  function ask({ processes }, controller) {
    const { daemon, host } = processes.get('node')
    const sources = { status: daemon.status, resources: () => resourcesStatus(host.node, host.state()), controller }
    const metrics = daemon.metrics()
    answers.push({
      kinds: [...new Set(daemon.status().problems.map(one => one.kind))],
      counted: [...metrics.matchAll(/^muster_problems\{kind="(\w+)"\} [1-9]/gm)].map(one => one[1]),
      health: healthAt('/health', sources),
      serves: ['', '/promoted'].map(role => healthAt(`/health/resource/address${role}`, sources).healthy),
      isFailed: /resource="address".*status="failed"\} 1/.test(metrics),
    })
  }
  const observe = ({ clock, machines: [a1] }) => {
    for (const time of times) clock.at(time, () => ask(a1, controllerAt(a1)))
  }
  const { violation } = await runSchedule({ spec, setup, facts: setup.sites.map(factsOf), seed: 1, observe }, faults)
  expect(violation).toBeUndefined()
  for (const { kinds, counted, health } of answers)
    expect([counted, health]).toEqual([kinds, { healthy: kinds.length === 0, problems: kinds }])
  return answers
}

test('a failure shows at once while a plan holds the controller up', async () => {
  const faults = [
    fault(20_000, 'plan-hangs', 'a1', 40_000),
    fault(22_000, 'conditional-edit', 'a2', 0),
    fault(25_000, 'resource-dies', 'a1', undefined, { subject: 'address' }),
  ]
  expect(await said(trio, faults, [18_000, 45_000])).toMatchObject([
    { kinds: [], serves: [true, false], isFailed: false },
    { kinds: ['plan', 'resource'], serves: [false, false], isFailed: true },
  ])
})

test.each([
  ['quorum', trio, [fault(20_000, 'power-off', 'a2', 40_000), fault(20_000, 'power-off', 'a3', 40_000)], 40_000],
  ['disk', trio, [fault(20_000, 'disk-full', 'a2', 40_000)], 50_000],
  ['membership', trio, [fault(20_000, 'power-off', 'a2', 40_000)], 25_000],
  [
    'membership',
    trio,
    [
      fault(20_000, 'plan-hangs', 'a1', 40_000),
      fault(21_000, 'conditional-edit', 'a2', 0),
      fault(22_000, 'kill', 'a2', 40_000),
    ],
    30_000,
  ],
  [
    'authority',
    withDevice,
    [fault(15_000, 'power-off', 'a2', 120_000), fault(40_000, 'power-off', 'a1', 1000)],
    100_000,
  ],
])('a problem of the kind %s is reported', async (kind, setup, faults, time) => {
  expect((await said(setup, faults, [time]))[0].kinds).toContain(kind)
})

test('a service that is lost with its only node is a problem until that node returns', async () => {
  const pinned = pair()
  pinned.sites[0].cib = pinned.sites[0].cib.replace('node="a2" score="10"', 'node="a1" score="-INFINITY"')
  const faults = [fault(20_000, 'power-off', 'a2', 60_000), fault(110_000, 'conditional-edit', 'a1', 0)]
  const answers = await said(pinned, faults, [18_000, 60_000, 100_000])
  expect(answers.map(one => one.kinds)).toEqual([[], ['resource'], []])
})

test('a node that no device covers is a problem while resources run', async () => {
  const [answer] = await said(pair({ hosts: 'a1' }), [fault(20_000, 'conditional-edit', 'a1', 0)], [18_000])
  expect(answer.kinds).toEqual(['fencing'])
})

test.each([
  ['reports that', false, []],
  ['still shows the state from before', true, ['unmonitored']],
])(
  'a resource runs on a node whose daemon was killed and which cannot be fenced; the other node %s',
  async (_, isStale, causes) => {
    const setup = pair()
    const faults = [fault(19_000, 'fencing-fails', 'a1', 60_000), fault(20_000, 'kill', 'a2', 60_000)]
    function observe({ clock, machines: [a1] }) {
      clock.at(18_000, () => {
        const process = a1.processes.get('node')
        const [calm, status] = [process.host.state(), process.daemon.status()]
        if (!isStale) return
        process.host = { ...process.host, state: () => calm }
        process.daemon = { ...process.daemon, status: () => status }
      })
    }
    const run = await runSchedule({ spec, setup, facts: setup.sites.map(factsOf), seed: 1, observe }, faults)
    expect(run.violation).toBeUndefined()
    expect(run.lapses.map(one => one.cause)).toEqual(causes)
  },
)
