import type { AnyMachine } from '../core/machine.ts'
import type { Stack } from '../core/stack.ts'
import { provideExterns } from './externs/machines.ts'
import { generatedMachines } from './generated.ts'

/** The stack of `spec/corosync/stacks.mu`, lowest first. A test checks that the two agree. */
export const corosyncMachines = ['Evs', 'Totempg', 'Sync', 'Cpg', 'Votequorum', 'Views', 'ViewFilter', 'Cfg']

/** The stacks of `spec/satellite/stacks.mu`. A satellite is a node outside the ring, attached to a parent that is a ring member. */
export const parentMachines = [...corosyncMachines, 'ParentWords', 'Parent']
export const satelliteMachines = ['Satellite', 'Cpg', 'Cfg']

const resourceMachines = [
  'ControllerWords',
  'Versions',
  'WatchdogWitness',
  'Nodelist',
  'CibStore',
  'Replicator',
  'Leases',
  'Attributes',
  'FenceScheduler',
  'Fencer',
  'FenceHistory',
  'RemoteNodes',
  'Inheritance',
  'Controller',
  'Executor',
]

/** The stacks of `spec/cluster/stacks.mu`: nodes that run resources, without and with satellites. */
export const controllerMachines = [...corosyncMachines, ...resourceMachines]
export const controllerParentMachines = [...parentMachines, ...resourceMachines]
export const remoteMachines = [...satelliteMachines, 'Inheritance', 'RemoteExecutor', 'Executor']

/**
 * The stack of a node that only replaces corosync. Like the other stacks here, it uses the generated machines. Loading the specs
 * takes longer than starting a node, so they are interpreted only if gen/ lacks a machine.
 */
export async function corosyncStack(): Promise<Stack> {
  return stackOf('Corosync', corosyncMachines)
}

/** The stack of a node that has satellites. */
export async function parentStack(): Promise<Stack> {
  return stackOf('CorosyncParent', parentMachines)
}

/** The stack of a node that runs resources, with or without satellites. */
export async function controllerStack(satellites: boolean, watchdog = false): Promise<Stack> {
  const names = satellites ? controllerParentMachines : controllerMachines
  return stackOf(satellites ? 'CorosyncWhole' : 'CorosyncController', watchdog ? withWatchdog(names) : names)
}

/** The machines of a node that has a watchdog device. */
export function withWatchdog(names: readonly string[]): string[] {
  return names.toSpliced(names.indexOf('WatchdogWitness'), 0, 'Watchdog')
}

/** The stack of a satellite. */
export async function satelliteStack(): Promise<Stack> {
  return stackOf('CorosyncSatellite', satelliteMachines)
}

/** The stack of a satellite that runs resources. */
export async function remoteStack(): Promise<Stack> {
  return stackOf('CorosyncRemote', remoteMachines)
}

/** Returns the messages that a satellite receives from its parent. `resources` adds those for running resources. */
export async function satelliteMachine(resources = false): Promise<Receiver> {
  return receiverIn(await stackOf('', resources ? satelliteEnd : ['Satellite']), satelliteEnd)
}

/** Returns the messages that a parent receives from a satellite. `resources` adds those for running resources. */
export async function parentMachine(resources = false): Promise<Receiver> {
  return receiverIn(await stackOf('', resources ? parentEnd : ['Parent']), parentEnd)
}

/** One end of the connection between a satellite and its parent, with the messages that it receives. A codec is built from it. */
export type Receiver = Pick<AnyMachine, 'name' | 'receives'>
export const satelliteEnd: readonly string[] = ['Satellite', 'RemoteExecutor']
export const parentEnd: readonly string[] = ['Parent', 'RemoteNodes']

/** Combines the messages that the named machines of a stack receive. */
export function receiverIn({ machines }: Stack, names: readonly string[]): Receiver {
  return { name: names[0] ?? '', receives: machines.flatMap(one => (names.includes(one.name) ? one.receives : [])) }
}

async function stackOf(name: string, names: readonly string[]): Promise<Stack> {
  const machineOf = (await generated(names)) ?? (await interpreted())
  const machines = names.map(machineOf)
  machines.forEach(provideExterns)
  return { name, machines }
}

async function generated(names: readonly string[]): Promise<((name: string) => AnyMachine) | undefined> {
  const found = await generatedMachines(names)
  return names.every(name => found.has(name)) ? name => found.get(name) as AnyMachine : undefined
}

async function interpreted(): Promise<(name: string) => AnyMachine> {
  const { linkMachines, loadSpecs, shippedFolder } = await import('./load.ts')
  const { program } = await loadSpecs(shippedFolder())
  if (!program) throw new Error('the specs have errors: run muster check for details')
  return linkMachines(program)
}
