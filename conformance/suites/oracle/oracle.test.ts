import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { readCib } from '../../../src/formats/cib/read-cib.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { accepted, acceptedAs } from './accepted.ts'
import { compare, type Observation } from './compare.ts'
import { drawScenario } from './draw.ts'
import { endsBefore } from './left-out.ts'
import type { Difference } from './pair.ts'
import { cibText, type Scenario } from './scenario.ts'
import { shrink } from './shrink.ts'

function observation(actions: Record<string, string> = {}, placement: Record<string, string> = {}): Observation {
  return {
    exit: undefined,
    report: { online: [], changing: false, roles: new Map() },
    off: [],
    actions: new Map(Object.entries(actions)),
    placement: new Map(Object.entries(placement)),
    failCounts: new Map(),
    decisions: [],
  }
}

function difference(step: string, scenario: Scenario, ours: Observation, theirs: Observation): Difference {
  const mismatch = compare(ours, theirs)
  if (!mismatch) throw new Error('the observations are equal')
  return { ...mismatch, kind: `${step}: ${mismatch.aspect}`, scenario }
}

const restart = observation({ 'p1 on op1': 'stop start' })

test('a seed always gives the same scenario, and its CIB can be read', () => {
  for (let seed = 0; seed < 50; seed++) {
    const scenario = drawScenario(seed)
    expect(drawScenario(seed)).toEqual(scenario)
    expect(readCib(cibText(scenario), `seed ${seed}`).diagnostics).toEqual([])
  }
})

test('a mismatch is named after the first aspect that differs', () => {
  expect(compare(restart, restart)).toBeUndefined()
  expect(compare(restart, observation())).toMatchObject({ aspect: 'extra stop', converged: true })
  const started = observation({ 'p1 on op1': 'start' }, { 'p1 on op1': 'started' })
  expect(compare(observation(), started)).toMatchObject({ aspect: 'missing start', converged: false })
})

function isAccepted(step: string, ours: Observation, theirs: Observation): boolean {
  return acceptedAs(difference(step, drawScenario(1), ours, theirs)) !== undefined
}

test('a restart that Muster lacks is accepted only with its cause in the log of Pacemaker', () => {
  const because = (decision: string): Observation => ({ ...restart, decisions: [decision] })
  expect(isAccepted('cleanup of all', observation(), because('Restart p1 ( op1 ) due to required p2 start'))).toBe(true)
  expect(isAccepted('node loss', observation(), because('Restart p1:0 ( op1 ) due to required p2 start'))).toBe(false)
  for (const step of ['parameter', 'reloadable parameter', 'cleanup of all'])
    expect(isAccepted(step, observation(), because('Restart p1 ( op1 ) due to resource definition change'))).toBe(false)
})

test('a restart for a missing attribute is accepted only if the restart of its writer explains it', () => {
  const scenario = { ...drawScenario(1), constraints: ['<expression attribute="up-p2" operation="not_defined"/>'] }
  const accepts = (...decisions) =>
    acceptedAs(difference('parameter', scenario, observation(), { ...restart, decisions }))
  const cause = 'Restart p2:0 ( op1 ) due to resource definition change'
  const undone = ['Stop p1 ( op1 ) due to node availability', 'Start p1 ( op1 )']
  expect(accepts(cause, ...undone)).toMatch(/missing for a moment/)
  expect(accepts(cause.replace('p2', 'p3'), ...undone)).toBeUndefined()
  expect(accepts(cause, undone[0])).toBeUndefined()
  expect(accepts(cause, undone[1])).toBeUndefined()
})

test('no rule accepts a stop, demotion or fencing by Muster alone, or a service that it leaves down', () => {
  const up = observation({}, { 'p1 on op1': 'promoted' })
  const restless = { ...up, report: undefined }
  expect(isAccepted('crash', up, restless)).toBe(true)
  for (const ours of [
    { ...up, actions: restart.actions },
    { ...up, actions: new Map([['p1 on op1', 'demote promote']]) },
    { ...up, off: ['op2'] },
    observation({}, { 'p1 on op1': 'started' }),
    observation({}, { 'p1 on op1': 'promoted failed' }),
    observation(),
  ])
    expect(isAccepted('crash', ours, restless)).toBe(false)
  expect(isAccepted('crash', observation(), { ...observation({ 'p1 on op1': 'start stop' }), report: undefined })).toBe(
    false,
  )
})

test('a demotion that Muster lacks is accepted only if it follows a failed start, and finds the instance stopped', () => {
  const accepts = (actions, count = 'p1#demote_0 on op3', placement = {}) =>
    isAccepted('failing start', observation({ 'p1 on op3': 'demote stop start=1 stop' }, placement), {
      ...observation({ 'p1 on op3': actions }),
      failCounts: new Map([[count, '1']]),
    })
  const seen = 'demote stop start=1 demote=7 stop'
  expect(accepts(seen)).toBe(true)
  expect(accepts('demote stop start=1 demote stop')).toBe(false)
  expect(accepts('demote demote=7 stop start=1 stop')).toBe(false)
  expect(accepts(seen, 'p1#start_0 on op3')).toBe(false)
  expect(accepts(seen, undefined, { 'p1 on op1': 'started' })).toBe(false)
})

const command = (kind, resource, ...words) => ({
  kind,
  do: 'command',
  words: ['crm_resource', '-r', resource, ...words],
})
const played = (resources, ...steps) => ({ ...drawScenario(1), resources, steps })

function reporting(role, state, actions = {}) {
  const report = { online: [], changing: false, roles: new Map([['p1 on op1', role]]) }
  return { ...observation(actions, { 'p1 on op1': state }), report }
}

test('a failure that only Pacemaker reports is accepted only for a healthy instance that was just demoted', () => {
  const accepts = (state, actions) =>
    isAccepted('ban', reporting('Unpromoted', state, actions), reporting('Unpromoted failed', state, actions))
  expect(accepts('started', { 'p1 on op1': 'demote' })).toBe(true)
  expect(accepts('started failed', { 'p1 on op1': 'demote' })).toBe(false)
  expect(accepts('started', {})).toBe(false)
})

test('a promotion that only Muster reports is accepted only if it is real, in maintenance after a reload', () => {
  const accepts = (step, state, changed) => {
    const scenario = played([], command('reloadable parameter', changed))
    return acceptedAs(difference(step, scenario, reporting('Promoted', state), reporting('Unpromoted', state)))
  }
  expect(accepts('maintenance-mode', 'promoted', 'p1')).toMatch(/reloaded instance/)
  expect(accepts('maintenance-mode', 'started', 'p1')).toBeUndefined()
  expect(accepts('maintenance-mode', 'promoted', 'p2')).toBeUndefined()
  expect(accepts('ban', 'promoted', 'p1')).toBeUndefined()
})

test('a start despite on-fail=stop is accepted only after a fencing that has left no fail count', () => {
  const accepts = (policy, decisions, counts) => {
    const failCounts = new Map(counts)
    const ours = { ...observation({ 'p1 on op1': 'start' }, { 'p1 on op1': 'started' }), failCounts }
    const scenario = played([`<op id="p1-monitor" on-fail="${policy}"/>`])
    return acceptedAs(difference('node loss', scenario, ours, { ...observation(), failCounts, decisions }))
  }
  expect(accepts('stop', ['Fence (reboot) op2'], [])).toMatch(/is fenced/)
  expect(accepts('stop', ['Fence (reboot) op2'], [['p1#monitor_1000 on op3', '1']])).toBeUndefined()
  expect(accepts('stop', [], [])).toBeUndefined()
  expect(accepts('restart', ['Fence (reboot) op2'], [])).toBeUndefined()
})

test('a new parameter ends a play only for a clone with a stopped, failed instance and a node in maintenance', () => {
  const primitive = '<primitive id="p1"/>'
  const clone = `<clone id="c1">${primitive}</clone>`
  const [on, off] = [{ kind: 'node maintenance' }, { kind: 'end of node maintenance' }]
  const ends = (xml, placement, ...steps) =>
    endsBefore(command('parameter', 'p1'), played([xml], ...steps), {
      ...observation({}, placement),
      failCounts: new Map([['p1#start_0 on op1', '1']]),
    })
  expect(ends(clone, {}, on)).toBe(true)
  expect(ends(clone, {}, on, off)).toBe(false)
  expect(ends(clone, { 'p1 on op1': 'started' }, on)).toBe(false)
  expect(ends(primitive, {}, on)).toBe(false)
})

test('shrinking leaves only the steps that the difference needs', async () => {
  const scenario = drawScenario(1)
  const needed = scenario.steps.filter((_, at, all) => at === 3 || at === all.length - 1)
  const replay = async (smaller: Scenario): Promise<Difference | undefined> =>
    needed.every(step => smaller.steps.includes(step)) ? difference('move', smaller, restart, observation()) : undefined
  const found = difference('move', scenario, restart, observation())
  expect((await shrink(found, replay, () => true)).scenario.steps).toEqual(needed)
  expect(await shrink(found, replay, () => false)).toBe(found)
})

test('each accepted difference has a comment with its reason', () => {
  const source = readFileSync(path.join(packageRoot(), 'conformance/suites/oracle/accepted.ts'), 'utf8')
  const explained = [...source.matchAll(/^ +\/\/ .*\n +name: '(.*)',$/gm)].map(([, name]) => name)
  expect(explained).toEqual(accepted.map(one => one.name))
})
