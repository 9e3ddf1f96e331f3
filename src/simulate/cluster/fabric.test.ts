import { expect, test } from 'vitest'
import { request } from './hosts/system.ts'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { mutant } from './testing/play.ts'
import { seedOf } from './testing/seeds.ts'

const spec = await shippedSpec()
const names = ['a1', 'a2', 'a3']
const provides = { provides: 'unfencing' }
const freeze = { at: 20_000, kind: 'sigstop', unit: 'node', on: ['a3'], ms: 25_000 }

const seed = seedOf(/^a1 a2 a3 with \w+, fenced by host-list$/)
const [{ conf }] = drawTrial({ spec }, seed).setup.sites

const pairs = (set, id, values) =>
  `<${set} id="${id}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${set}>`
const device = (id, kind, parameters = {}, meta = {}) =>
  `<primitive id="${id}" class="stonith" type="fence_simulated_${kind}">${pairs('instance_attributes', `${id}-i`, { ip: id, ...parameters })}${pairs('meta_attributes', `${id}-m`, meta)}</primitive>`
const dummy = id => `<primitive id="${id}" class="ocf" provider="heartbeat" type="Dummy"/>`
const both = (...given) => device('left', ...given) + device('right', ...given)

/** Three nodes with a level of the storage switches `left` and `right`. The resource web prefers a3. */
async function play(
  devices,
  faults,
  { constraints = '', wiring = {}, requests = [], web = dummy('web'), machines = spec, troubled, forgets } = {},
) {
  const cib = `<cib validate-with="pacemaker-3.7"><configuration><crm_config/><nodes/>
    <resources>${devices}${web}${dummy('other')}</resources>
    <constraints><rsc_location id="home" rsc="web" node="a3" score="100"/><rsc_location id="away" rsc="other" node="a1" score="100"/><rsc_order id="order" first="web" then="other"/>${constraints}</constraints>
    <fencing-topology><fencing-level id="level" target-pattern="a." index="1" devices="left,right"/></fencing-topology>
    </configuration></cib>`
  const plugs = new Map(names.map(name => [name, name]))
  const switches = new Map(['left', 'right'].map(path => [path, { plugs, supplies: [], lists: true, path, ...wiring }]))
  const [lines, answers] = [[], []]
  function observe(world) {
    if (forgets) world.observers.push({ stateLost: machine => machine.memory.clear() })
    for (const [i, { at, on = 0, ...body }] of requests.entries())
      world.clock.at(at, async () => {
        answers[i] = await request(world, world.machines[on], 'node', { do: 'fence', node: 'a3', ...body }).catch(
          error => ({ error: error.message }),
        )
      })
  }
  const trial = drawTrial({ spec: machines, setup: { sites: [{ conf, cib, switches }], summary: '', troubled } }, seed)
  const { violation } = await runSchedule({ ...trial, observe }, faults, line => lines.push(line))
  const calls = lines.flatMap(line => {
    const [, time, call] = /([\d.]+)s .*\b((?:on|off) of a3 by \w+)/.exec(line) ?? []
    return time > 20 ? [{ at: time * 1000, call: call.replace(' of a3 by', '') }] : []
  })
  return { violation, log: lines.join('\n'), answers, calls }
}

test.each([
  ['automatic', {}],
  ['target', {}],
  ['off', {}],
  ['remapped', { pcmk_reboot_action: 'off' }],
  ['remapped', { action: 'off' }],
])('a frozen node stays isolated by switches of the kind %s with %o', async (kind, parameters) => {
  const { violation, calls } = await play(both(kind, parameters), [freeze])
  expect(violation).toBeUndefined()
  expect(new Set(calls.map(one => one.call))).toEqual(new Set(['off left', 'off right']))
})

test('switches inherit provides=unfencing from their group', async () => {
  const group = `<group id="san">${pairs('meta_attributes', 'san-m', provides)}${both('port')}</group>`
  expect((await play(group, [freeze])).violation).toBeUndefined()
})

test('an unfencing by command fails if its level has a device without on', async () => {
  const outage = { at: 1, kind: 'power-off', on: ['a3'], ms: 90_000 }
  const requests = [{ at: 50_000, action: 'on' }]
  const { answers, calls } = await play(device('left', 'off') + device('right', 'automatic'), [outage], { requests })
  expect(answers).toEqual([{ error: expect.any(String) }])
  expect(calls.filter(one => one.at >= 50_000)).toEqual([])
})

test('the simulation notices storage switches that pass for power switches', async () => {
  expect((await play(both('port'), [freeze])).violation?.property).toBe('reallyOff')
})

test('the simulation notices an operator who unfences a frozen node', async () => {
  const { violation } = await play(both('automatic'), [freeze], { requests: [{ at: 42_000, action: 'on' }] })
  expect(violation?.property).toBe('staysIsolated')
})

test.each(['sigstop', 'kill'])('a node that returns from %s stops its resource before it is unfenced', async kind => {
  const { violation, log } = await play(both('automatic', {}, provides), [{ ...freeze, kind }])
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a3: \[is isolated.*a3: \[web is no longer active.*a3: \[is reconnected.*a3: \[web is active/s)
})

const killed = { ...freeze, kind: 'kill' }
const returns = {
  'without quorum': [[killed, { at: 40_000, kind: 'partition', on: ['a3'], ms: 70_000 }]],
  'to daemons that have forgotten its fencing': [[killed, { ...killed, at: 44_000, on: ['a1', 'a2'], ms: 1000 }]],
  'without its state folder': [[{ ...killed, kind: 'state-lost' }], { forgets: true }],
  'while a ticket is missing': [
    [killed],
    {
      constraints: '<rsc_ticket id="needs" rsc="shop" ticket="T" loss-policy="stop"/>',
      web: dummy('web') + dummy('shop'),
    },
  ],
}
const unfencesEarly = log => /a3: \[is isolated.*?(on of a3|a3: \[web is no longer active)/s.exec(log)[1] === 'on of a3'
const playReturn = (name, machines) =>
  play(both('automatic', {}, provides), returns[name][0], { ...returns[name][1], machines })

test.each(Object.keys(returns))('an isolated node that returns %s stops its resource first', async name => {
  const { violation, log } = await playReturn(name)
  expect(violation).toBeUndefined()
  expect(unfencesEarly(log)).toBe(false)
  expect(log).toMatch(/a3: \[is isolated.*a3: \[web is no longer active.*a3: \[is reconnected/s)
})

test('an isolated node whose probe finds no agent is not unfenced until its resource is stopped', async () => {
  const missing = { at: 20_000, on: ['a3'], kind: 'agent-missing', subject: 'web', action: 'probe', ms: 30_000 }
  const { violation, log } = await play(both('automatic', {}, provides), [killed, missing], {
    troubled: 'web',
    web: dummy('web') + dummy('mail'),
    constraints: '<rsc_location id="back" rsc="mail" node="a3" score="100"/>',
  })
  expect(violation).toBeUndefined()
  expect(log).toMatch(
    /refused to unfence a3 before a stop of web.*a3: \[web is no longer active.*a3: \[is reconnected/s,
  )
})

test('without the rules for these returns, each unfences a node that runs the resource', async () => {
  const changes = [
    { from: 'unfencingOnlyWithQuorum(steps, work)', to: 'steps' },
    { from: 'if quorum() then doubtfulSurvivors', to: 'if false then doubtfulSurvivors' },
    { from: 'probingBeforeUnfencing(steps, cib)', to: 'steps' },
    { from: 'withoutEarlyUnfencing(steps, cib)', to: 'steps' },
    { from: 'exceedsLimit(view, node, h) or', to: '' },
  ]
  const like = (await simulatedMutants()).find(one => one.machine.name === 'Controller')
  const machines = await mutatedSpec({ ...like, decl: { ...like.decl, changes } })
  for (const name of Object.keys(returns).slice(0, 3))
    expect(unfencesEarly((await playReturn(name, machines)).log), name).toBe(true)
  // In this trial an urgent transition plans no stop that would delay the unfencing.
  const urgent = keptTrial('urgent-unfencing', machines)
  expect((await runSchedule(urgent, urgent.faults)).violation?.property).toBe('once')
  expect((await runSchedule({ ...urgent, spec }, urgent.faults)).violation).toBeUndefined()
}, 300_000)

test('both nodes of a pair need unfencing when their link fails again, and no resource runs on two connected nodes', async () => {
  const cut = (at, ms) => ({ at, kind: 'partition', on: ['a1'], ms })
  const flap = async (machines, [timing, ms, again]) => {
    const trial = { ...keptTrial('isolated-pair', machines), timing }
    return (await runSchedule(trial, [cut(10_000, ms), cut(again, 25_000)])).violation?.property
  }
  const trusting = await mutant('Controller', 'when fencedAlone != {}', 'when false')
  for (const times of [
    [15, 4064, 14_495],
    [40, 5257, 15_539],
    [58, 6940, 17_778],
  ])
    expect([await flap(spec, times), await flap(trusting, times)]).toEqual([undefined, 'once'])
})

test('an isolated node is not unfenced while its unmanaged resource also runs elsewhere', async () => {
  const unmanaged = { at: 38_000, kind: 'maintenance', action: 'resource', subject: 'web', on: ['a1'], ms: 25_000 }
  const returning = machines =>
    play(both('automatic', {}, provides), [killed, unmanaged], {
      machines,
      web: dummy('web') + dummy('mail'),
      constraints: '<rsc_location id="back" rsc="mail" node="a3" score="100"/>',
    })
  const { violation, log } = await returning(spec)
  expect(violation).toBeUndefined()
  expect(log).toMatch(/refused to unfence a3.*end of maintenance.*a3: \[web is no longer.*a3: \[is reconnected/s)
  const careless = await mutant('Controller', 'exceedsLimit(view, node, h) or', '')
  expect((await returning(careless)).violation?.property).toBe('once')
})

test('nothing migrates to a node that has yet to be unfenced', async () => {
  const web = `<primitive id="web" class="ocf" provider="heartbeat" type="Dummy">${pairs('meta_attributes', 'live', { 'allow-migrate': true })}</primitive>`
  const constraints = '<rsc_location id="back" rsc="mail" node="a3" score="100"/>'
  const faults = [
    { at: 15_000, kind: 'resource-edit', action: 'disable', subject: 'web', on: ['a1'], ms: 15_000 },
    freeze,
  ]
  const arrivesIsolated = async machines => {
    const { log } = await play(both('automatic', {}, provides), faults, {
      web: web + dummy('mail'),
      constraints,
      machines,
    })
    return /a3: \[is isolated.*?(is reconnected|a3: \[web is active)/s.exec(log)[1] !== 'is reconnected'
  }
  const hasty = await mutant(
    'Controller',
    'isSatellite(node) or mustProbeFirst(nodeHistoryOf(node))',
    'isSatellite(node)',
  )
  expect([await arrivesIsolated(spec), await arrivesIsolated(hasty)]).toEqual([false, true])
})

test('a daemon that restarts before it is fenced keeps its resource running', async () => {
  const { violation, log } = await play(both('automatic', { pcmk_delay_base: 9 }, provides), [
    { ...freeze, kind: 'kill', ms: 500 },
  ])
  expect(violation).toBeUndefined()
  expect(log).not.toContain('a3: [web is no longer active')
})

test('another member unfences through a device that is banned from the target, and a disabled device is left out', async () => {
  const devices =
    both('automatic', {}, provides) + device('retired', 'automatic', {}, { ...provides, 'target-role': 'Stopped' })
  const constraints = '<rsc_location id="ban" rsc="left" node="a3" score="-INFINITY"/>'
  const { violation, log } = await play(devices, [], { constraints })
  expect(violation).toBeUndefined()
  expect(log).toMatch(/a[12]: .*on of a3 by left[\s\S]*a3: \[web is active/)
  expect(log).not.toMatch(/by retired|a3: .*by left/)
})

test('devices whose list fails are asked for the status', async () => {
  const { violation, log } = await play(both('automatic'), [freeze], { wiring: { listFails: true } })
  expect(violation).toBeUndefined()
  expect(log).toContain('a3 is fenced')
})

const outage = { at: 1, kind: 'power-off', on: ['a3'], ms: 90_000 }
const requested = async (requests, parameters = {}) => {
  const { calls, answers } = await play(both('automatic', parameters), [outage], { requests })
  return { answers, calls: calls.filter(one => one.at >= 50_000) }
}

test('concurrent requests on all members share one fencing, which overrules an unfencing', async () => {
  const requests = [0, 0, 0, 1, 1].map((on, i) => ({ at: 50_000 + 20 * i, on, action: i === 0 ? 'off' : 'reboot' }))
  const { calls, answers } = await requested([...requests, { at: 50_100, action: 'on' }], { pcmk_delay_base: 1 })
  expect(answers).toEqual([
    ...requests.map(() => ({ done: true })),
    { error: expect.stringContaining('is being fenced') },
  ])
  expect(calls.map(one => one.call)).toEqual(['off left', 'off right'])
})

test('an operator unfences a node that is off', async () => {
  const { calls, answers } = await requested([{ at: 50_000, action: 'on' }])
  expect(answers).toEqual([{ done: true }])
  expect(calls.map(one => one.call)).toEqual(['on left', 'on right'])
})

test.each([
  [0, 55],
  [10, 65],
  [-1, 50],
])('with a delay of %i, a device that waits for 5 s has acted after %i s', async (delay, seconds) => {
  const { calls } = await requested([{ at: 50_000, action: 'off', delay }], { pcmk_delay_base: 5 })
  expect(5 * Math.round(calls[1].at / 5000)).toBe(seconds)
})
