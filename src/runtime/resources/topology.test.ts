import { expect, test } from 'vitest'
import { levelsOf, type Request } from '../../../gen/cluster/fencer.ts'
import { List, rec } from '../../core/value.ts'
import { topologyOf } from '../../policy/topology.ts'
import { entryIn } from './cluster.ts'
import { createOperations } from './operations.ts'
import { cib, clusterIn, meta } from './testing/cib.ts'

const disk = `<primitive id="disk" class="stonith" type="fence_scsi">${meta({ provides: 'unfencing' })}</primitive>`
const nodes = `<nodes><node id="2" uname="beta">${meta({ rack: 'A' }, 'instance_attributes')}</node></nodes>`
const level = (target: string, index: number, devices: string) =>
  `<fencing-level ${target} index="${index}" devices="${devices}"/>`
const [named, racked] = ['target="beta"', 'target-attribute="rack" target-value="A"']

test.each([
  ['reboot', level('target="alpha"', 1, 'b'), ['reboot a', 'reboot b', 'reboot disk']],
  ['reboot', level(named, 2, 'a,disk') + level(named, 1, 'b'), ['reboot b', 'off a,off disk,on a']],
  ['off', level(racked, 1, 'a,b'), ['off a,off b']],
  ['off', level('target-pattern="^b"', 1, 'a') + level(named, 2, 'b'), ['off b']],
  ['off', level('target-pattern="^b"', 1, 'a') + level(racked, 2, 'b'), ['off a']],
  ['off', level(named, 1, 'a,missing') + level(named, 2, ''), []],
  ['on', level(named, 1, 'a'), ['on disk']],
])('%s of beta with %s', (action, levels, calls) => {
  const cluster = clusterIn(cib(disk, `${nodes}<fencing-topology>${levels}</fencing-topology>`))
  const topology = topologyOf(createOperations().documentIn(cluster)?.configuration, cluster.cib, entryIn(cluster, 2))
  const request = rec({ name: 'beta', action, timeout: 1, delay: 0, devices: new List(['a', 'b', 'disk']) }) as Request
  expect(
    levelsOf(request, topology).items.map(({ items }) => items.map(one => `${one.action} ${one.device}`).join()),
  ).toEqual(calls)
})
