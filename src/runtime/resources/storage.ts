import type { CheckSpace, CheckStored } from '../../../gen/cluster/replication/storage.ts'
import type { Named } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Disk } from '../host/background-saves.ts'
import { nameIn } from './cluster.ts'
import { machineState } from './machines.ts'

/** Answers the questions of `spec/cluster/replication/storage.mu` about this node's disk. */
export function storageChecks(disk: Disk, sendSignal: (signal: Named) => void): Listener {
  const isFull = (): boolean => disk.isFull() || disk.failure() !== undefined
  const report = (): void => sendSignal(rec({ kind: 'DiskChanged', full: isFull() }))
  disk.watch(report)
  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    FirstCib: () => isFull() && report(),
    CheckSpace: signal => {
      const { request, bytes } = signal as CheckSpace
      sendSignal(rec({ kind: 'SpaceChecked', request, enough: disk.hasSpaceFor(bytes) }))
    },
    CheckStored: signal => {
      const { request } = signal as CheckStored
      disk.whenSaved(stored => sendSignal(rec({ kind: 'StoredChecked', request, stored })), 'CibStore')
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}

/** One sentence for each member whose disk is full or failing. */
export function fullDiskNotes(node: Node, state: NodeState): readonly string[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  const full = machineState(node, state, 'Replicator')?.fullDisks.items ?? []
  return cluster
    ? full.map(
        id =>
          `The disk of ${nameIn(cluster, id)} is full or takes no writes, as its log tells. The node keeps running, and changes of ` +
          'the CIB that it cannot store are refused. Free some space in the file system of its state folder, or repair that',
      )
    : []
}

/** The error for a change that the node `name` has no space for. */
export function noSpaceText(name: string, refused: boolean): string {
  return refused
    ? `the disk of ${name} is full or failing, and has no space for this change: it was not made. Free some space there or repair it, and try again`
    : `the disk of ${name} is full or failing, so the change is not stored on all members. It may still take effect: free some space there or repair it, and check`
}
