import { expect, test } from 'vitest'
import { doubt } from '../../../src/simulate/cluster/conditions.ts'
import { runSchedule } from '../../../src/simulate/cluster/run.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from '../../../src/simulate/cluster/spec.ts'
import { keptTrial } from '../../../src/simulate/cluster/testing/kept-run.ts'
import { withCibs } from '../../../src/simulate/cluster/testing/play.ts'
import { guaranteeWatch } from './faulty-runs.ts'
import { doubtIn, rejectionIn, withRecordedRun } from './simulated.ts'

const spec = await shippedSpec()
const mutantNamed = async name => (await simulatedMutants()).find(one => one.name === name)
const recorded = (name, use) => withRecordedRun(keptTrial(name, spec), use)

test('a node with resources has the properties of the ring too, and one alone names the traces that it lacks', async () => {
  const [[whole], [alone]] = await recorded('plain-node', async ({ check, machines }) => [
    await check(),
    await check(machines.slice(1)),
  ])
  expect(whole.properties).toEqual(expect.arrayContaining(['storesOneRing', 'RingIds', 'runsOnce', 'RecordedActivity']))
  expect(alone).toMatchObject({ judgement: 'accepted', properties: expect.arrayContaining(['storesOneRing']) })
  expect(alone.properties).not.toContain('runsOnce')
  expect(alone.notes.join('\n')).toMatch(/runsOnce.*: there is no trace of node \d/)
  expect(alone.uncheckedSignals).toContain('ShutdownEscalated')
})

const firstSite = ['a1', 'a2', 'a3']
const grant = { at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }

test('a service at two sites is rejected, and one site alone says that it cannot tell', async () => {
  // The members of this set-up are told no stop time, so the slow stop outlasts their wait.
  const faults = [
    grant,
    { at: 15_000, kind: 'agent-slow', action: 'stop', on: firstSite, ms: 40_000 },
    { at: 15_000, kind: 'kill', unit: 'booth', on: ['a1'], ms: 32_000 },
  ]
  await withRecordedRun({ ...keptTrial('uncertain-clocks', spec), faults }, async ({ run, check, machines }) => {
    expect(run.excused).toBeGreaterThan(0)
    expect(rejectionIn(await check())).toMatch(/^sites.*shop was active at two sites/)
    const [site] = await check(machines.filter(name => name.startsWith('b')))
    expect(site.notes.join()).toContain('activeAtOneSite: there is no trace of another site')
  })
})

test('an overlap within the uncertainty of the clocks is undetermined, although the system clocks hide it', async () => {
  await recorded('uncertain-clocks', async ({ run, check }) => {
    expect(run.excused).toBeGreaterThan(0)
    expect(doubtIn(await check())).toMatch(/^sites: shop was active at two sites: on a2, and on b1 .* unless/)
    const sites = (await check(['arbitrator', 'a1', 'a3'])).find(one => one.recording === 'sites')
    expect([...(sites.reasons ?? []), ...sites.notes].join()).toMatch(/unless it ended|system clocks .* were trusted/)
  })
})

async function sitesAfter(...faults) {
  const trial = { ...keptTrial('uncertain-clocks', spec), faults: [grant, ...faults] }
  return withRecordedRun(trial, async ({ check }) => (await check()).at(-1))
}

test('a site that loses its power is named as not shown to have stopped', async () => {
  expect(await sitesAfter({ at: 15_000, kind: 'power-off', on: firstSite, ms: 90_000 })).toMatchObject({
    judgement: 'accepted',
    notes: [expect.stringContaining('whether shop had ended on a2 before it began on b1')],
  })
})

test('a start while the other site has a failed stop is undetermined', async () => {
  const fault = { at: 15_000, on: firstSite, ms: 90_000 }
  const stopFails = { ...fault, kind: 'agent-fails', subject: 'shop', action: 'stop' }
  expect(
    await sitesAfter(stopFails, { ...fault, kind: 'fencing-fails' }, { ...fault, kind: 'partition' }),
  ).toMatchObject({ judgement: 'undetermined', reasons: [expect.stringContaining('shop was active at two sites')] })
})

test('a probe with old parameters that proves nothing is repeated before the start', async () => {
  const violated = async spec => {
    const trial = keptTrial('old-parameters', spec)
    const faults = trial.faults.filter(one => one.kind !== 'plan-throws')
    return (await runSchedule(trial, faults)).violation?.property
  }
  const like = await mutantNamed('TrustsUnseenNodes')
  const changes = [
    {
      from: 'replansAtDroppedHistory(job, hostHistory(h))',
      to: '[]',
    },
  ]
  expect(await violated(spec)).toBeUndefined()
  expect(await violated(await mutatedSpec({ ...like, decl: { ...like.decl, changes } }))).toBe('nothingRefused')
})

test('a second start is named as not checked if the fencing may lie in a gap of all traces', async () => {
  const watch = guaranteeWatch()
  const trial = keptTrial('fencing-in-gap', await mutatedSpec(await mutantNamed('TrustsUnseenNodes')))
  const [verdict] = await withRecordedRun({ ...trial, observe: watch.observe }, ({ check }) => check())
  expect(watch.violation().property).toBe('once')
  expect(verdict.notes.join('\n')).toContain('whether address had ended on node 2 before it started elsewhere')
})

test('two nodes that have isolated each other are not rejected, and undetermined if the device may be a power switch', async () => {
  const [verdict] = await recorded('mutual-isolation', ({ check }) => check())
  expect(verdict).toMatchObject({
    judgement: 'undetermined',
    reasons: expect.arrayContaining([expect.stringMatching(/^address was started on .* reported it as off/)]),
  })
  const trial = withCibs(keptTrial('mutual-isolation', spec), cib =>
    cib.replace(/(name="stonith-action" value=")off/, '$1reboot'),
  )
  const [certain] = await withRecordedRun(trial, ({ check }) => check())
  expect(certain.judgement).toBe('accepted')
  expect(certain.warnings).toContainEqual(expect.objectContaining({ kind: 'startInIsolation', isCertain: true }))
})

test('a handover between restarted members whose clocks drift is accepted', async () => {
  const verdicts = await recorded('drifting-sites', ({ check }) => check())
  expect(verdicts.find(one => one.recording === 'ticket.shop').judgement).toBe('accepted')
})

test.each([
  ['a satellite whose clock drifts while its parent restarts', 'drifting-satellite', []],
  ['a boot with a clock that is ahead, while the other node loses its last steps', 'boot-ahead', []],
  ['a halt that the spec demands', 'demanded-halt', []],
  ['a node that a fabric device isolates', 'fabric-isolation', []],
  ['a lost state folder whose next start fails', 'lost-folder', []],
  ['a power loss before the number of a joined ring is on disk', 'unsaved-ring', []],
  ['a plan that one member abandons', 'abandoned-plan', []],
  ['a floating member with a store on each host', 'floating-member', []],
  ['a late datagram from a host whose store is missing', 'floating-member', ['a2']],
])('%s is accepted', async (_, name, without) => {
  const verdicts = await recorded(name, ({ check }) => check(without))
  expect(verdicts.filter(one => one.judgement !== 'accepted')).toEqual([])
  expect(verdicts.filter(one => one.recording.startsWith('ticket')).length).toBeLessThan(2)
})

test('a second primary that a monitor has found leaves the verdict undetermined', async () => {
  const promoteByHand = world =>
    world.clock.at(5000, () => {
      const standby = world.machines.find(one => one.resources.get('db')?.promoted === false)
      doubt(world, standby, 'db', 'action')
      standby.resources.set('db', { ...standby.resources.get('db'), promoted: true })
    })
  const trial = {
    ...keptTrial('deleted-primary', spec),
    faults: [{ at: 25_000, kind: 'conditional-edit', on: ['a1'], ms: 0 }],
    observe: promoteByHand,
  }
  const verdicts = await withRecordedRun(trial, ({ check }) => check())
  expect(doubtIn(verdicts)).toContain('a monitor found a second primary of db')
})
