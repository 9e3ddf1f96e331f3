import { type Random, random } from '../../../../src/core/random.ts'
import { cibOf, element, type Pairs, primitive } from '../../services/cib.ts'
import { hostNames, labOptions } from '../scenario.ts'

/** Fence devices with the agent `fence_mock`, and the requests that are made with them. */
export interface DeviceScenario {
  readonly seed: number
  readonly devices: readonly Device[]
  /** The ids of the devices of each level. */
  readonly levels: readonly (readonly string[])[]
  readonly requests: readonly Request[]
}

export interface Device {
  readonly id: string
  /** The words in its agent's name. */
  readonly abilities: readonly string[]
  readonly parameters: Pairs
  readonly disabled: boolean
  readonly bannedFrom: readonly string[]
}

export interface Request {
  readonly option: '--reboot' | '--fence' | '--unfence'
  readonly target: string
}

/** A node of the CIB that never runs, so the clusters survive its fencing. The member is only unfenced. */
const [absent, member] = ['op4', 'op3']

const switchings = [
  ['reboot', 'on'],
  ['reboot', 'on'],
  ['reboot', 'on'],
  ['on'],
  ['reboot'],
  [],
  ['on', 'automatic'],
  ['on', 'automatic'],
  ['on', 'automatic', 'target'],
  ['reboot', 'on', 'target'],
]

export function drawDevices(seed: number): DeviceScenario {
  const r = random(seed)
  const devices = Array.from({ length: r.between(1, 4) }, (_, at) => drawDevice(r, `s${seed}d${at + 1}`))
  const ids = devices.map(one => one.id)
  const levels: string[][] = []
  // Without levels, Pacemaker tries several devices in the order of a hash table.
  if (ids.length > 1 || r.chance(0.3)) while (ids.length > 0) levels.push(ids.splice(0, r.between(1, 3)))
  if (levels.length > 1 && r.chance(0.2)) levels.pop()
  const requests: Request[] = [
    { option: r.pick(['--reboot', '--reboot', '--reboot', '--fence'] as const), target: absent },
    { option: '--unfence', target: r.pick([absent, member]) },
  ]
  return { seed, devices, levels, requests }
}

function drawDevice(r: Random, id: string): Device {
  const switching = r.pick(switchings)
  const queries = r.pick([['list', 'status'], ['list', 'status'], ['status'], []])
  // Two rules of Pacemaker 2 that Muster keeps are not drawn: `port` for an agent that lacks it, and the parameter `action`.
  const declared = r.pick([['port'], ['plug'], ['port', 'plug'], ['port', 'nodeid']])
  const knows = r.chance(0.9) ? `${member} ${absent}` : 'op1'
  const pcmk_host_map = `${member}:3;${absent}:4`
  const hosts = r.pick<Pairs>([
    { pcmk_host_list: knows },
    { pcmk_host_list: knows.toUpperCase() },
    { pcmk_host_map },
    { pcmk_host_map, pcmk_host_check: 'dynamic-list', knows: '3 4' },
    { knows },
    { knows, padding: 1500 },
    { knows, fails: 'list' },
    { knows, pcmk_host_check: r.pick(['status', 'none']) },
  ])
  const remapping = r.pick<Pairs>([
    { pcmk_reboot_action: 'off' },
    { pcmk_reboot_action: 'cycle' },
    { pcmk_off_action: 'disable', pcmk_on_action: 'enable' },
    { pcmk_host_argument: 'slot' },
  ])
  const action = r.pick(['reboot', 'off', 'on'])
  const trouble = r.pick<Pairs>([
    { fails: action },
    { fails: 'reboot off on' },
    { fails: 'list' },
    { slow: 'reboot off' },
    { hangs: action, [`pcmk_${action}_timeout`]: 3 },
  ])
  // Each further try costs a second.
  const tries = Object.fromEntries(['reboot', 'off', 'on', 'list', 'status'].map(one => [`pcmk_${one}_retries`, 1]))
  return {
    id,
    abilities: [...switching, ...queries, ...declared],
    parameters: { label: id, ...tries, ...hosts, ...(r.chance(0.3) && remapping), ...(r.chance(0.25) && trouble) },
    disabled: r.chance(0.07),
    bannedFrom: r.chance(0.25) ? hostNames.filter(() => r.chance(0.5)) : [],
  }
}

export function agentOf({ abilities }: Device): string {
  return ['fence_mock', ...abilities].join('_')
}

/** The cluster itself fences nothing. Its devices stay stopped, which saves time and does not keep them from being used. */
export function cibWith({ devices, levels }: Pick<DeviceScenario, 'devices' | 'levels'>): string {
  const topology = levels.map((ids, at) =>
    element('fencing-level', { id: `level-${ids[0]}`, 'target-pattern': 'op.*', index: at + 1, devices: ids.join() }),
  )
  return cibOf(hostNames.length + 1, {
    resources: [],
    options: { ...labOptions, 'startup-fencing': false, 'stop-all-resources': true },
    devices: devices.map(one =>
      primitive(
        one.id,
        `stonith:${agentOf(one)}`,
        one.parameters,
        [],
        one.disabled ? { 'target-role': 'Stopped' } : {},
      ),
    ),
    constraints: devices.flatMap(({ id, bannedFrom }) =>
      bannedFrom.map(node => element('rsc_location', { id: `${id}-${node}`, rsc: id, node, score: '-INFINITY' })),
    ),
  }).replace('</configuration>', `${element('fencing-topology', {}, ...topology)}$&`)
}
