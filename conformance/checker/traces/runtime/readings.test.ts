import { expect, test } from 'vitest'
import { tags } from '../../../../gen/tags.ts'
import { List } from '../../../../src/core/value.ts'
import { boothSettingRules } from './booth-settings.ts'
import { changeRules } from './changes.ts'
import { nodeSettingRules } from './node-settings.ts'
import { readingRules } from './readings.ts'

/** In each step, `seen` precedes the input. Returns the first fault as text. */
function faultOf(rulesAt, steps) {
  const now = { time: 0, previous: 0, awake: 0 }
  const rules = rulesAt(now)
  const faults = steps.flatMap(({ time = now.time, seen = [], signal }) => {
    now.time = now.awake = time
    const input = signal ? { kind: 'signal', signal } : { kind: 'timer' }
    return [...seen.map(one => rules.saw(one)), rules.took({ outside: { input } })]
  })
  const fault = faults.find(Boolean)
  return fault ? `${fault.rule}: ${fault.why}` : 'none'
}

const time = { of: 'time', wall: 5_400, zone: -3600 }
const records = { of: 'records', boot: 'b', lastBoot: 'b', rememberedIn: '', active: { 'db:0': 'b' }, finished: '2' }
const found = boot => ({
  kind: 'RecordsFound',
  lastStart: 'ThisBoot',
  rememberedIn: 'UnknownBoot',
  starts: 3,
  finishedStart: 2,
  active: new List([{ probe: { name: 'db', number: 0 }, boot }]),
})
const fencing = {
  of: 'fencing',
  target: 'Beta',
  levels: [{ index: '1', target: 'beta', devices: 'a,b' }],
  devices: [{ id: 'a', list: 'alpha' }],
}
const topology = (devices, listed) => ({
  kind: tags.TopologyResult,
  topology: {
    levels: new List([{ index: 1, devices: new List(devices) }]),
    devices: new List([{ name: 'a', listed }]),
  },
})
const surveyed = grant => ({ kind: 'ClusterSurveyed', survey: { grant } })

test.each([
  ['the time', time, { kind: 'Clock', now: 5 }, { kind: 'Clock', now: 5400 }],
  [
    'the offset of the time zone',
    time,
    { kind: 'ClockRead', reading: { utc: 5, offset: 3600 } },
    { kind: 'ClockRead', reading: { utc: 5, offset: -3600 } },
  ],
  ['the boot in which db:0 was active', records, found('ThisBoot'), found('EarlierBoot')],
  ['whether the level 1: a,b fences beta', fencing, topology(['a', 'b'], false), topology(['a'], false)],
  ['whether a lists beta', fencing, topology(['a', 'b'], false), topology(['a', 'b'], true)],
  [
    'whether the handler has passed',
    { of: 'handler', exits: [0, 1] },
    { kind: 'HandlerEnded', passed: false },
    { kind: 'HandlerEnded', passed: true },
  ],
  ['whether shop is granted', { of: 'grants', ticket: 'shop', granted: ['shop'] }, surveyed({}), surveyed(null)],
])('asRead derives %s', (what, reading, right, wrong) => {
  const [sound, faulty] = [right, wrong].map(signal =>
    faultOf(() => readingRules({ incarnation: 3 }), [{ seen: [{ kind: 'reading', ...reading }], signal }]),
  )
  expect([sound, faulty]).toEqual(['none', expect.stringContaining(` for ${what}, but the reading gives`)])
})

const stack = { machines: [{ hears: [{ name: 'DiskChanged' }, { name: 'ClockStepped' }] }] }
const disk = { kind: 'DiskChanged', full: false, failing: false, slow: false }

test.each([
  ['a save has failed', { kind: 'saveFailed' }, { ...disk, failing: true }],
  ['a save is slow', { kind: 'saveBegan' }, { ...disk, slow: true }],
  ['the disk is full', { kind: 'save', calls: ['write', 'overwrite', 'sync'] }, { ...disk, full: true }],
  ['the clock was stepped by 9000 ms', { kind: 'clocks', stepped: 9000, suspended: 0 }, { kind: 'ClockStepped' }],
  ['the connection to node 7 is closed', { kind: 'closed', peer: 7 }, { kind: 'Lost', peer: 7 }],
])('changeTold notices that %s', (what, one, signal) => {
  const faultWith = told => faultOf(now => changeRules(stack, {}, now), [{ seen: [one] }, told, { time: 20_000 }])
  expect(faultWith({ signal })).toBe('none')
  expect(faultWith({})).toBe(`changeTold: ${what}, but the machines were not told`)
})

const nodeWith = (name, config) => ({ stack: { machines: [{ name }] }, contexts: [{ config }] })
const nodes = [1, 2, 3].map(id => `node {\nnodeid: ${id}\n}\n`).join('')
const file = `totem {\ntoken: 1000\n}\nnodelist {\n${nodes}}\n`

test.each([
  ['none', 1650, [1, 2, 3]],
  ['the node runs with token 1000', 1000, [1, 2, 3]],
  ['the node lists the nodes 1, 2,', 1650, [1, 2]],
])('the timeouts and the nodes of corosync.conf: %s', (fault, token, ids) => {
  const rules = () => nodeSettingRules({ file }, nodeWith('Evs', { token, consensus: 1980 }))
  expect(faultOf(rules, [{ signal: { kind: 'Relisted', listing: { ids: new List(ids) } } }])).toContain(fault)
})

test.each([
  ['none', 30_000],
  ['the ticket runs with acquire-after 0', 0],
])('the settings of booth.conf: %s', (fault, acquireAfter) => {
  const settings = { expire: 600_000, acquireAfter, timeout: 5000, retries: 10 }
  const seen = [{ kind: 'reading', of: 'booth', options: { 'acquire-after': '30' }, whole: true }]
  const rules = () => boothSettingRules(nodeWith('Ticket', settings))
  expect(faultOf(rules, [{ seen, signal: { kind: 'MemberStarted', settings } }])).toContain(fault)
})
