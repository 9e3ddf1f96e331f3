import type { AnyMachine } from '../core/machine.ts'
import type { Stack } from '../core/stack.ts'
import { provideWords } from './externs/words.ts'
import { generatedMachines } from './generated.ts'

/** The stack of `spec/corosync.mu`, lowest first; a test holds the two together. */
export const corosyncMachines = ['Evs', 'Totempg', 'Sync', 'Cpg', 'Votequorum', 'Views', 'ViewFilter', 'Cfg']

/** The stacks of `spec/satellite-nodes.mu`: a node of the ring that has satellites, and a satellite. */
export const parentMachines = [...corosyncMachines, 'ParentWords', 'Parent']
export const satelliteMachines = ['Satellite', 'Cpg']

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
  'Controller',
  'Executor',
]

/** The stacks of `spec/cluster-nodes.mu`: nodes that run resources, without and with satellites. */
export const controllerMachines = [...corosyncMachines, ...resourceMachines]
export const wholeMachines = [...parentMachines, ...resourceMachines]

/**
 * What a node of a corosync.conf runs: the generated machines. Reading the specs takes longer than starting a node, so
 * that is only done where gen/ is empty.
 */
export async function corosyncStack(): Promise<Stack> {
  return stackOf('Corosync', corosyncMachines)
}

/** What a node runs that has satellites. */
export async function parentStack(): Promise<Stack> {
  return stackOf('CorosyncParent', parentMachines)
}

/** What a node runs that has resources, and perhaps satellites. */
export async function controllerStack(satellites: boolean, watchdog = false): Promise<Stack> {
  const names = satellites ? wholeMachines : controllerMachines
  return stackOf(satellites ? 'CorosyncWhole' : 'CorosyncController', watchdog ? withWatchdog(names) : names)
}

/** The machines of a node that has a watchdog device. */
export function withWatchdog(names: readonly string[]): string[] {
  return names.toSpliced(names.indexOf('WatchdogWitness'), 0, 'Watchdog')
}

/** What a satellite runs. */
export async function satelliteStack(): Promise<Stack> {
  return stackOf('CorosyncSatellite', satelliteMachines)
}

/** The machines at both ends of a satellite's connections. */
export async function satelliteMachine(): Promise<AnyMachine> {
  return (await stackOf('', ['Satellite'])).machines[0] as AnyMachine
}
export async function parentMachine(): Promise<AnyMachine> {
  return (await stackOf('', ['Parent'])).machines[0] as AnyMachine
}

async function stackOf(name: string, names: readonly string[]): Promise<Stack> {
  const machineOf = (await generated(names)) ?? (await interpreted())
  const machines = names.map(machineOf)
  machines.forEach(provideWords)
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
