import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { tags } from '../../../gen/tags.ts'
import { rec } from '../../../src/core/value.ts'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { linkMachines } from '../../../src/spec-loader/load.ts'
import { seed, usually } from '../../../src/testing/random.ts'
import { recordings } from '../../suites/traces/recordings.ts'
import { resources } from '../../suites/traces/setups.ts'
import { boots, simulateRun, stops } from '../../suites/traces/simulate-run.ts'
import { conform } from './conform.ts'
import { linkRelease } from './linked-release.ts'
import { report } from './report.ts'
import { judged } from './testing/runs.ts'

const { program } = await loadDaemonSpecs()
const [release, machineOf] = [await linkRelease(program), await linkMachines(program)]
const origin = 100_000

const plans = {
  ...Object.fromEntries(recordings.map(one => [one.name, one.plan])),
  'fenced-and-back': {
    nodes: 4,
    seed: 2,
    setup: resources,
    acts: [
      ...boots(0, 1, 2, 3, 4),
      { at: 1200, kind: 'split', groups: [[2], [1, 3, 4]] },
      { at: 3000, kind: 'heal' },
      ...boots(3100, 2),
      ...stops(5000, 1, 2, 3, 4),
    ],
  },
}

/** By node: each event, with the header of a segment that would begin there. */
function run(name) {
  const nodes = Array.from({ length: plans[name].nodes }, () => [])
  const store = node => ({
    admits: (_, pieces) => {
      const rest = pieces({})
      let text = ''
      return nodes[node - 1].push({ header: () => (text ||= [...rest].join('')) }) > 0
    },
    append: line => Object.assign(nodes[node - 1].at(-1), { event: JSON.parse(line) }),
  })
  simulateRun(machineOf, { ...plans[name], store })
  return nodes
}

/** Checks the events that `keeps` selects, with each node's clock set off by its skew. */
function check(nodes, keeps, { skews = [], ...window } = {}) {
  const files = nodes.map((all, n) =>
    all.flatMap(({ header, event }, i) => {
      if (!keeps(n, i, event)) return []
      const begins = event.index === 0 || !keeps(n, i - 1, all[i - 1].event)
      return [...(begins ? [header()] : []), { ...event, time: origin + event.time + (skews[n] ?? 0) }]
    }),
  )
  return judged(
    files.filter(lines => lines.length > 0),
    names => conform(names, release, window),
  )
}

const share = fc.noBias(fc.integer({ min: 0, max: 1000 }))
const forEachNode = arbitrary => fc.array(arbitrary, { minLength: 4, maxLength: 4 })
/** Recording is switched on and off at these shares of a node's events. */
const switches = forEachNode(fc.record({ on: fc.boolean(), at: fc.array(share, { maxLength: 3 }) }))
const skews = fc.oneof(fc.constant([]), ...[3, 50, 30_000].map(max => forEachNode(fc.nat(max))))

const correct = [
  'crash-and-return',
  'split-and-heal',
  'resource-moves',
  'fenced-and-back',
  'ticket-changes-sites',
  'satellite-adopted',
]

test.each(correct)('no cut of %s is rejected', async name => {
  const nodes = run(name)
  const property = fc.property(switches, skews, (cuts, skews) => {
    const keeps = (n, i) =>
      cuts[n].on === (cuts[n].at.filter(at => (at * nodes[n].length) / 1000 <= i).length % 2 === 0)
    const verdict = check(nodes, keeps, { skews })
    fc.pre(verdict.nodes.length > 0)
    expect(report(verdict)).toMatch(skews.length === 0 ? /^\S*accepted/ : /^\S*accepted|if the clocks/)
  })
  await fc.assert(property, { seed, numRuns: usually(5), endOnFailure: true })
})

test.each([40, -400, 2000, -2000])('a clock that is %i ms off is measured from the messages', skew => {
  const verdict = check(run('fenced-and-back'), (n, _, { time }) => time > 300 + 100 * n, { skews: [0, 0, skew] })
  expect(verdict.judgement).toBe('accepted')
  expect(Math.abs(verdict.runtime.clockOffset - Math.abs(skew))).toBeLessThan(10)
})

test.each([700, -700])('a restart with a clock that is %i ms off is accepted beside an untraced node', skew => {
  const nodes = run('fenced-and-back')
  for (const { event } of nodes[1]) if (event.time > 3000) event.time += skew
  expect(report(check(nodes, n => n !== 2))).toMatch(/^\S*accepted/)
})

test.each([
  ['pair-split', /oneQuorate/],
  ['resource-runs-twice', /once|runsOnce/],
])('every cut and every window of %s that has the violation finds it', async (name, why) => {
  const nodes = run(name)
  const at = check(nodes, () => true).rejection.time - origin
  const around = fc.record({ before: share, after: share })
  const property = fc.property(forEachNode(around), cuts => {
    const keeps = (n, i) => {
      const next = nodes[n].findIndex(one => one.event.time > at)
      return i >= ((next - 1) * cuts[n].before) / 1000 && i <= next + cuts[n].after / 10
    }
    // Just after a trace begins, no message has compared its clock yet. The violation is then named, but undetermined.
    const { rejection, reasons } = check(nodes, keeps)
    // For the same reason the check may end undetermined at a trace's first step, before it reaches the violation.
    const endsAtOnce = /^releasedByAll does not hold after \w:2 if the clocks/.test(reasons?.[0] ?? '')
    if (!endsAtOnce) expect(rejection?.why ?? reasons?.[0] ?? 'accepted').toMatch(why)
    const window = { since: origin + at - cuts[0].before, until: origin + at + cuts[0].after }
    expect(check(nodes, () => true, window).rejection?.why).toMatch(why)
  })
  await fc.assert(property, { seed, numRuns: usually(3), endOnFailure: true })
  expect(check(nodes, () => true, { until: origin + at - 1 }).judgement).toBe('accepted')
})

test('a violation that ended before the window does not count, and one that lasts into it does', () => {
  expect(check(run('resource-runs-twice'), () => true, { since: origin + 2550 })).toMatchObject({
    judgement: 'accepted',
    properties: expect.arrayContaining(['RecordedActivity']),
  })
  expect(check(run('pair-split'), () => true, { since: origin + 2200 }).rejection.why).toMatch(/oneQuorate/)
  expect(check(run('boot'), () => true, { since: 2 * origin }).reasons).toEqual([
    'the traces have no event of that time',
  ])
})

test('a node that was wrongly declared to be off is found when it forms a ring', () => {
  const confirm = rec({ kind: tags.SubmitRequest, id: 1, order: rec({ kind: 'ConfirmFenced', node: 2 }) })
  plans.confirmed = {
    nodes: 3,
    seed: 1,
    setup: () => {
      const { respond, ...rest } = resources()
      // Neither the fence device nor the agents of the isolated node answer.
      const isAnswered = (sim, node) => sim.clock.now() < 1200 || (node !== 2 && sim.clock.now() >= 2600)
      return { ...rest, respond: (sim, node, step) => isAnswered(sim, node) && respond(sim, node, step) }
    },
    acts: [
      ...boots(0, 1, 2, 3),
      { at: 1200, kind: 'split', groups: [[2], [1, 3]] },
      { at: 2600, kind: 'tell', node: 1, signal: confirm },
      { at: 3200, kind: 'tell', node: 2, signal: rec({ kind: 'RenewRing' }) },
      ...stops(3600, 1, 2, 3),
    ],
  }
  expect(report(check(run('confirmed'), () => true))).toMatch(/rejected.*reallyOff.*web/s)
})

test('a message that nobody sent is found in traces that begin and end anywhere', () => {
  plans.idle = { nodes: 3, seed: 1, acts: [...boots(0, 1, 2, 3), ...stops(8000, 1, 2, 3)] }
  const nodes = run('idle')
  nodes[1].find(({ event }) => event.time > 4000 && event.input.message?.kind === 'Token').event.input.message.fcc = 7
  const { rejection } = check(nodes, (n, _, { time }) => time > 500 + 200 * n && time < 7000 + 200 * n)
  expect(rejection).toMatchObject({ node: 2, rule: 'received' })
})

test('a ticket whose times are divided by 1,000 is rejected', () => {
  const nodes = run('ticket-changes-sites')
  for (const { event } of nodes.flat()) event.time /= 1000
  expect(check(nodes, () => true).rejection.rule).toBe('notEarly')
})

test.each([
  [0, 'RingIds', 'Bonds'],
  [2, 'Bonds', 'RingIds'],
])('a parent or a satellite alone has its own properties checked', (index, own, other) => {
  const verdict = check(run('satellite-adopted'), n => n === index)
  expect(verdict).toMatchObject({ judgement: 'accepted', properties: expect.arrayContaining([own]) })
  expect(verdict.properties).not.toContain(other)
})
