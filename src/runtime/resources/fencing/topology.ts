import {
  type Abilities,
  type DeviceSettings,
  deviceFor,
  isAssignedBy,
  isUnassigned,
  providedBy,
  withAbilities,
} from '../../../../gen/cluster/fence-devices.ts'
import { type Device, mayReach, type Topology } from '../../../../gen/cluster/fence-levels.ts'
import type { Cluster } from '../../../../gen/cluster/messages.ts'
import type { NodeEntry, ResourceEntry } from '../../../../gen/policy/cib.ts'
import { List, rec, type SortedSet, setOf } from '../../../core/value.ts'
import { readMs, readTimeout } from '../../../formats/cib/data-types.ts'
import { childrenOf, within } from '../../../formats/cib/xml.ts'
import { hostListOf } from '../../../policy/devices.ts'
import { matchingLevels } from '../../../policy/topology.ts'
import { remappedIn } from '../agents/fence-input.ts'
import { printable } from '../agents/results.ts'
import { configurationOf } from '../configuration.ts'
import { parametersOf } from '../operations.ts'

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
    const entry = entries[at] as ResourceEntry
    const abilities = mayReach(device) ? await abilitiesOf(entry.type) : undefined
    if (!abilities) return device
    const elsewhere =
      isUnassigned(settingsOf(cluster, here, entry), abilities, namesIn(cluster)) &&
      !isAssignedBy(configured.levels, device.name)
    return rec({ ...withAbilities(device, abilities), elsewhere })
  })
  return rec({ ...configured, devices: new List(await Promise.all(devices)) })
}

/** The devices that are never used, because they switch one machine and nothing says which. */
export async function unassignedDevices(cluster: Cluster, abilitiesOf: AbilitiesOf): Promise<string[]> {
  const { configuration } = configurationOf(cluster)?.document ?? {}
  const levels = childrenOf(within(configuration, 'fencing-topology'), 'fencing-level')
  const assigned = levels.flatMap(({ attributes }) =>
    attributes.target ? (attributes.devices?.match(/[^\s,]+/g) ?? []) : [],
  )
  const found: string[] = []
  for (const entry of devicesOf(cluster).filter(one => !assigned.includes(one.name))) {
    const settings = settingsOf(cluster, 0, entry)
    const abilities = settings.hosts === null ? await abilitiesOf(entry.type) : undefined
    if (abilities && isUnassigned(settings, abilities, namesIn(cluster))) found.push(entry.name)
  }
  return found
}

export function unassignedText(device: string): string {
  return printable(
    `${device} switches only one machine, and does not say which: give it pcmk_host_list=NODE. ` +
      'If its agent does choose the machine by its name, set pcmk_host_check=none',
  )
}

function namesIn({ cib }: Cluster): SortedSet<string> {
  return setOf(cib.nodes.items.map(one => one.name.toLowerCase()))
}

/** The same for any target, without the agents' metadata. The result may throw `Intractable`. */
export function configuredTopologies(cluster: Cluster, here: number): (target: NodeEntry) => Topology {
  const names = namesIn(cluster)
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
    argument: parameters.get('pcmk_host_argument') ?? null,
    provides: providedBy(cluster.cib, entry),
    remapped: remappedIn(parameters),
    onTimeout: readTimeout(parameters.get('pcmk_on_timeout') ?? ''),
    ownTime: ownTimeOf(parameters),
  })
}

function ownTimeOf(parameters: ReadonlyMap<string, string>): number | null {
  const longest = (names: RegExp, read: (text: string) => number | null): number => {
    // `pcmk_delay_base` may give each node a delay of its own.
    const texts = [...parameters].flatMap(([name, value]) =>
      names.test(name) ? [value, ...value.split(/[\s;,:=]+/)] : [],
    )
    return Math.max(0, ...texts.map(text => read(text) ?? 0))
  }
  return Math.ceil(longest(/^pcmk_\w+_timeout$/, readTimeout) + longest(/^pcmk_delay_/, readMs)) || null
}
