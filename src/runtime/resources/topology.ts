import {
  type Abilities,
  type DeviceSettings,
  deviceFor,
  providedBy,
  withAbilities,
} from '../../../gen/cluster/fence-devices.ts'
import { type Device, mayReach, type Topology } from '../../../gen/cluster/fence-levels.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { NodeEntry, ResourceEntry } from '../../../gen/policy/cib.ts'
import { List, rec, setOf } from '../../core/value.ts'
import { readTimeout } from '../../formats/cib/data-types.ts'
import { hostListOf } from '../../policy/devices.ts'
import { matchingLevels } from '../../policy/topology.ts'
import { remappedIn } from './agents/fence-input.ts'
import { configurationOf } from './configuration.ts'
import { parametersOf } from './operations.ts'

/** What the metadata of a fence agent declares; `undefined` if it gave no answer. */
export type AbilitiesOf = (type: string) => Promise<Abilities | undefined>

/** The fencing levels and devices for one target, as the fencer on host `here` needs them. May reject with `Intractable`. */
export async function topologyOf(
  cluster: Cluster,
  here: number,
  target: NodeEntry,
  abilitiesOf: AbilitiesOf,
): Promise<Topology> {
  const configured = configuredTopologies(cluster, here)(target)
  const entries = devicesOf(cluster)
  const devices = configured.devices.items.map(async (device, at): Promise<Device> => {
    const abilities = mayReach(device) ? await abilitiesOf(entries[at]?.type ?? '') : undefined
    return abilities ? withAbilities(device, abilities) : device
  })
  return rec({ ...configured, devices: new List(await Promise.all(devices)) })
}

/** The same for any target, without the agents' metadata. The result may throw `Intractable`. */
export function configuredTopologies(cluster: Cluster, here: number): (target: NodeEntry) => Topology {
  const names = setOf(cluster.cib.nodes.items.map(one => one.name.toLowerCase()))
  const settings = devicesOf(cluster).map(entry => settingsOf(cluster, here, entry))
  return target =>
    rec({
      levels: matchingLevels(configurationOf(cluster)?.document.configuration, target),
      devices: new List(settings.map(one => deviceFor(one, target.name.toLowerCase(), names, null))),
    })
}

function devicesOf({ cib }: Cluster): ResourceEntry[] {
  return cib.resources.items.filter(one => one.class === 'stonith')
}

function settingsOf(cluster: Cluster, here: number, entry: ResourceEntry): DeviceSettings {
  const parameters = parametersOf(cluster, here, entry.name)
  const hosts = hostListOf(parameters)
  const plugs = [parameters.get('pcmk_host_argument') ?? 'port', 'plug'].map(one => parameters.get(one) ?? '')
  return rec({
    name: entry.name,
    check: parameters.get('pcmk_host_check')?.toLowerCase() ?? null,
    hosts: hosts ? setOf(hosts.map(one => one.toLowerCase())) : null,
    plugs: setOf(plugs.map(one => one.toLowerCase())),
    provides: providedBy(cluster.cib, entry),
    remapped: remappedIn(parameters),
    onTimeout: readTimeout(parameters.get('pcmk_on_timeout') ?? ''),
  })
}
