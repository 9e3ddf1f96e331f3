import type { CheckSpace, CheckStored } from '../../../gen/cluster/replication/storage.ts'
import type { Named } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { DiskSpace } from '../host/store.ts'
import { nameIn } from './cluster.ts'
import { machineState } from './machines.ts'

/** Answers the questions of `spec/cluster/replication/storage.mu` about this node's disk. */
export function storageChecks(disk: DiskSpace, sendSignal: (signal: Named) => void): Listener {
  const report = (): void => sendSignal(rec({ kind: 'DiskChanged', full: disk.isFull() }))
  disk.watch(report)
  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    FirstCib: () => disk.isFull() && report(),
    CheckSpace: signal => {
      const { request, bytes } = signal as CheckSpace
      sendSignal(rec({ kind: 'SpaceChecked', request, enough: disk.hasSpaceFor(bytes) }))
    },
    CheckStored: signal =>
      sendSignal(rec({ kind: 'StoredChecked', request: (signal as CheckStored).request, stored: disk.isComplete() })),
  }
  return { handlerFor: kind => signalHandlers[kind] }
}

/** One sentence for each member whose disk is full. */
export function fullDiskNotes(node: Node, state: NodeState): readonly string[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  const full = machineState(node, state, 'Replicator')?.fullDisks.items ?? []
  return cluster
    ? full.map(
        id =>
          `The disk of ${nameIn(cluster, id)} is full. The node keeps running, and changes of the CIB that do not fit into its ` +
          'reserve are refused. Free some space in the file system of its state folder',
      )
    : []
}

/** The error for a change that the node `name` has no space for. */
export function noSpaceText(name: string, refused: boolean): string {
  return refused
    ? `the disk of ${name} is full, and has no space for this change: it was not made. Free some space there, and try again`
    : `the disk of ${name} is full, so the change is not stored on all members. It may have taken effect: free some space there, and check`
}
