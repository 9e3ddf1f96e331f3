import { expect, test } from 'vitest'
import { barredOn, callsOf, levelsOf, queriesOf } from '../../../../gen/cluster/fence-levels.ts'
import { runScheduler } from '../../../../gen/cluster/steps.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { traitsIn } from '../agents/fence-traits.ts'
import { entryIn } from '../cluster.ts'
import { cib, clusterIn, meta } from '../testing/cib.ts'
import { topologyOf, unassignedDevices } from './topology.ts'

const device = (id: string, inside = '') =>
  `<primitive id="${id}" class="stonith" type="fence_test">${inside}</primitive>`
const disk = `<primitive id="disk" class="stonith" type="fence_scsi">${meta({ provides: 'unfencing' })}</primitive>`
const nodes = `<nodes><node id="2" uname="beta">${meta({ rack: 'A' }, 'instance_attributes')}</node></nodes>`
const level = (target: string, index: number, devices: string) =>
  `<fencing-level ${target} index="${index}" devices="${devices}"/>`
const [named, racked] = ['target="beta"', 'target-attribute="rack" target-value="A"']

/** Level by level, the calls for beta. */
async function callsIn(text: string, action: string, actions: readonly string[] | undefined) {
  const cluster = clusterIn(text)
  const abilities = actions && traitsIn(actions.map(name => `<action name="${name}"/>`).join('')).abilities
  const topology = await topologyOf(cluster, 0, entryIn(cluster, 2) as NodeEntry, async () => abilities)
  return levelsOf(topology, action).items.map(one =>
    [...queriesOf(one), ...callsOf(one, action)].map(call => `${call.action} ${call.device}`).join(),
  )
}

test.each([
  ['reboot', level('target="alpha"', 1, 'b'), ['reboot a', 'reboot b', 'reboot disk']],
  ['reboot', level(named, 2, 'a,disk') + level(named, 1, 'b'), ['reboot b', 'off a,off disk,on a']],
  ['off', level(racked, 1, 'a,b'), ['off a,off b']],
  ['off', level('target-pattern="^b"', 1, 'a') + level(named, 2, 'b'), ['off b']],
  ['off', level('target-pattern="^b"', 1, 'a') + level(racked, 2, 'b'), ['off a']],
  ['off', level(named, 1, 'a,missing') + level(named, 2, ''), []],
  ['on', level(named, 1, 'a'), ['on disk']],
])('%s of beta with %s', async (action, levels, calls) => {
  const text = cib(device('a') + device('b') + disk, `${nodes}<fencing-topology>${levels}</fencing-topology>`)
  expect(await callsIn(text, action, ['on', 'off'])).toEqual(calls)
})

test.each<[Record<string, string>, string[] | undefined, string[]]>([
  [{ pcmk_host_list: 'alpha, BETA' }, ['list'], ['off a']],
  [{ pcmk_host_list: 'alpha' }, ['list'], []],
  [{ pcmk_host_map: 'alpha:1;beta=2,3' }, ['list'], ['off a']],
  [{ pcmk_host_list: 'alpha', pcmk_host_check: 'none' }, ['list'], ['off a']],
  [{ pcmk_host_check: 'static-list' }, [], []],
  [{ pcmk_host_map: 'beta:2', pcmk_host_check: 'dynamic-list' }, [], ['list a,off a']],
  [{}, ['list', 'status'], ['list a,off a']],
  [{}, ['status'], ['status a,off a']],
  [{}, undefined, ['list a,off a']],
  [{ port: 'alpha' }, ['list'], []],
])('a device with %j whose agent has the actions %j', async (parameters, actions, calls) => {
  expect(await callsIn(cib(device('a', meta(parameters, 'instance_attributes'))), 'off', actions)).toEqual(calls)
})

test('no node calls a device that is disabled, or banned from it', () => {
  const resources = `${device('a') + device('off', meta({ 'target-role': 'Stopped' }))}<clone id="c">${device('b')}</clone>`
  const ban = '<constraints><rsc_location id="l" rsc="c" node="alpha" score="-INFINITY"/></constraints>'
  const { work } = runScheduler(clusterIn(cib(resources).replace('<constraints/>', ban)).cib)
  expect([0, 1].map(host => barredOn(work, host).items)).toEqual([['b', 'off'], ['off']])
})

test.each<[string, Record<string, string>, string, boolean]>([
  ['ip plug port_as_ip', {}, '', false],
  ['ip', {}, '', false],
  ['ip plug', { plug: '3' }, '', false],
  ['ip', { pcmk_host_check: 'status' }, '', false],
  ['ip', {}, level(racked, 1, 'a'), false],
  ['ip', {}, level(named, 1, 'a'), true],
  ['ip plug port_as_ip', { pcmk_host_list: 'beta' }, '', true],
  ['ip', { pcmk_host_check: 'none' }, '', true],
  ['ip plug', { plug: 'beta' }, '', true],
  ['ip plug', {}, '', true],
  ['ip vm', { pcmk_host_argument: 'vm' }, '', true],
  ['nodename', {}, '', true],
])('a device whose agent takes "%s", with %j %s, is used: %s', async (declared, parameters, levels, isUsed) => {
  const resources = device('a', meta(parameters, 'instance_attributes'))
  const cluster = clusterIn(cib(resources, `${nodes}<fencing-topology>${levels}</fencing-topology>`))
  const { abilities } = traitsIn(declared.replace(/\w+/g, '<parameter name="$&"/>'))
  const topology = await topologyOf(cluster, 0, entryIn(cluster, 2) as NodeEntry, async () => abilities)
  expect(levelsOf(topology, 'off').size).toBe(Number(isUsed))
  expect(await unassignedDevices(cluster, async () => abilities)).toEqual(isUsed ? [] : ['a'])
})
