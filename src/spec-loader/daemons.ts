import { closure, loadSources, readSources, type Specs, shippedFolder } from './load.ts'

/** The stacks that Muster's daemons run. */
export const daemonStacks: readonly string[] = [
  'Corosync',
  'CorosyncParent',
  'CorosyncSatellite',
  'CorosyncController',
  'CorosyncWhole',
  'CorosyncRemote',
  'TicketMember',
  'ManualMember',
]

/** The modules that have models of these stacks. A test checks that none is missing. */
const modules = [
  'cluster/models/deadlines',
  'cluster/models/whole-nodes',
  'corosync/models/nodes',
  'satellite/models/whole-nodes',
  'ticket/models/ticket',
  'votequorum/models/primary',
]

/** Loads the shipped specs that the traces of daemons are checked against. Loading all takes longer than checking most traces. */
export function loadDaemonSpecs(): Promise<Specs> {
  const all = readSources(shippedFolder())
  const roots = all.filter(one => modules.includes(one.module))
  const needed = new Set(closure(all, roots))
  return loadSources(all.filter(one => needed.has(one)))
}
