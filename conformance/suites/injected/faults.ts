import type { Random } from '../../../src/core/random.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Side } from '../oracle/side.ts'
import { nodeFaults, type Victim } from '../recording/node-faults.ts'

/** An active instance of a primitive, on which a fault is injected. */
export interface Target {
  readonly resource: string
  readonly host: Host
  readonly promoted: boolean
}

interface Scene extends Target, Victim {
  readonly side: Side
  readonly random: Random
}

export type FaultKind = keyof typeof faults

/** Each fault with its weight in the draw. `none` stands for routine commands, and `standby` and `ban` for planned moves. */
export const faults = {
  none: [5, routine],
  crash: [3, scene => tamper(scene, 'stop')],
  monitor: [3, scene => tamper(scene, 'fail')],
  start: [4, scene => failing(scene, 'start', scene.random.pick([1, 1, 5, 6]))],
  stop: [4, scene => failing(scene, 'stop', 1)],
  promotion: [3, scene => failing(scene, scene.promoted ? scene.random.pick(['promote', 'demote']) : 'start', 1)],
  standby: [1, ({ side, host }) => command(side, 'crm_attribute', '-N', host.name, '-n', 'standby', '-v', 'on')],
  ban: [1, ({ side, host, resource }) => command(side, 'crm_resource', '-r', resource, '--ban', '-N', host.name)],
  'power-loss': [1, ({ side, host }) => side.perform({ kind: 'node loss', do: 'lose', host: host.name })],
  partition: [1, nodeFaults.partition],
  killed: [1, nodeFaults.killed],
  frozen: [1, nodeFaults.frozen],
} as const satisfies Record<string, readonly [weight: number, inject: (scene: Scene) => Promise<void>]>

export function drawFault(random: Random): FaultKind {
  return random.pick(Object.entries(faults).flatMap(([kind, [weight]]) => Array(weight).fill(kind) as FaultKind[]))
}

/** Removes the cause of a fault, starts the hosts that are off, and cleans up, as an operator would. */
export async function repair(side: Side, fault: string, resource: string, node: string): Promise<void> {
  const hosts = side.lab.hosts.map(({ name }) => name)
  for (const action of ['start', 'stop', 'promote', 'demote'])
    await side.perform({ kind: 'repair', do: 'fault', resource, hosts, action, code: 0 })
  await side.perform({ kind: 'repair', do: 'tamper', resource, hosts: [node], change: 'recover' })
  await side.perform({ kind: 'node return', do: 'return' })
  if (fault === 'standby') await command(side, 'crm_attribute', '-N', node, '-n', 'standby', '-v', 'off')
  else await command(side, 'crm_resource', ...(fault === 'ban' ? ['-r', resource, '--clear'] : ['--cleanup']))
}

function command(side: Side, ...words: readonly string[]): Promise<void> {
  return side.perform({ kind: 'command', do: 'command', words })
}

function routine({ side, resource, random }: Scene): Promise<void> {
  const words = random.pick([['--cleanup'], ['--refresh', '-r', resource], ['-r', resource, '-p', 'level', '-v', 'b']])
  return command(side, 'crm_resource', ...words)
}

function tamper({ side, resource, host }: Scene, change: 'stop' | 'fail'): Promise<void> {
  return side.perform({ kind: change, do: 'tamper', resource, hosts: [host.name], change })
}

/** The action begins to fail, and a failed monitor makes the cluster run it. */
async function failing(scene: Scene, action: string, code: number): Promise<void> {
  const { side, resource, host, random } = scene
  const everywhere = action !== 'stop' && random.chance(0.5)
  const hosts = everywhere ? side.lab.hosts.map(({ name }) => name) : [host.name]
  await side.perform({ kind: 'fault', do: 'fault', resource, hosts, action, code })
  await tamper(scene, 'fail')
}
