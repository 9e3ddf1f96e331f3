import { expect, test } from 'vitest'
import { recoveryHintsOn, settlingStopsDue } from '../../../gen/cluster/recovery.ts'
import { runScheduler } from '../../../gen/cluster/steps.ts'
import { setOf } from '../../core/value.ts'
import { decided, dummy, type Parts, runs } from '../../policy/testing/small-cib.ts'
import { job, meta } from './testing/cib.ts'

const failure = `<lrm_rsc_op id="x_last_failure_0" operation="monitor" call-id="7" rc-code="7" op-status="0" interval="1000"
 transition-key="2:1:0:x"/>`

/** The notices of the stops on node a, where these resources run with these fail counts. */
function stopNotices(counts: Readonly<Record<string, number>>, parts: Parts): string[] {
  const all = Object.entries(counts)
  const history = all.map(([id, count]) => runs(id, count > 0 ? failure : '')).join('')
  const attributes = meta(
    Object.fromEntries(all.map(([id, n]) => [`fail-count-${id}#monitor_1000`, `${n}`])),
    'instance_attributes',
  )
  const a = `${history.replaceAll('</lrm_resources></lrm><lrm><lrm_resources>', '')}<transient_attributes>${attributes}</transient_attributes>`
  const { input } = decided({ ...parts, states: { a }, lost: ['b'] })
  return [...recoveryHintsOn(runScheduler(input.cib), 0)].map(
    ([{ name }, { planned, left }]) => `${name} ${planned} ${left}`,
  )
}

const withThreshold = (id: string, threshold: number) => dummy(id, meta({ 'migration-threshold': `${threshold}` }))
const order = (first: string, then: string, kind = 'Mandatory') =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" kind="${kind}"/>`

test.each([
  [withThreshold('p', 3), 2, 'p Local 1'],
  [withThreshold('p', 3), 7, 'p Nowhere 0'],
  [withThreshold('p', 0), 7, 'p Local 1000000'],
  [dummy('p'), 7, 'p Local 1000000'],
])('recoveries left are the threshold less the failures: %#', (resources, p, notice) => {
  expect(stopNotices({ p }, { resources })).toEqual([notice])
})

test('a dependent inherits the least of all causes, through orders and groups', () => {
  const resources = `${withThreshold('p', 3)}${withThreshold('q', 9)}<group id="g">${dummy('r')}${dummy('s')}</group>${dummy('t')}`
  const constraints = order('p', 'g') + order('q', 'g') + order('s', 't')
  expect(stopNotices({ p: 1, q: 1, r: 0, s: 0, t: 0 }, { resources, constraints })).toEqual([
    'p Local 2',
    'q Local 8',
    'r Local 2',
    's Local 2',
    't Local 2',
  ])
})

test('nothing is inherited through an optional order, or from a later member', () => {
  const resources = `<group id="g">${withThreshold('p', 9)}${withThreshold('q', 3)}</group>${withThreshold('r', 6)}`
  expect(stopNotices({ p: 1, q: 1, r: 1 }, { resources, constraints: order('q', 'r', 'Optional') })).toEqual([
    'p Local 8',
    'q Local 2',
    'r Local 5',
  ])
})

test('members of a cloned group inherit', () => {
  const resources = `<clone id="c"><group id="g">${withThreshold('p', 2)}${dummy('q')}</group></clone>`
  expect(stopNotices({ p: 1, q: 0 }, { resources })).toEqual(['p Local 1', 'q Local 1'])
  expect(stopNotices({ p: 2, q: 0 }, { resources })).toEqual(['p Nowhere 0', 'q Nowhere 0'])
})

test.each([
  [{ 'target-role': 'Stopped' }, 1],
  [{ 'target-role': 'Stopped', 'is-managed': 'false' }, 0],
  [{}, 0],
])('a stopped resource with %j gets %i settling stops', (values, count) => {
  const { input } = decided({
    resources: dummy('p', meta(values)),
    states: { a: runs('p').replace('"start"', '"stop"') },
  })
  expect(settlingStopsDue(runScheduler(input.cib), 0, setOf([job('p', 'stop')])).size).toBe(count)
})
