import { type CheckStored, isQuorumOf } from '../../../gen/cluster/replication/storage.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { rec, setOf } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Disk } from '../host/background-saves.ts'
import { nameIn } from './cluster.ts'
import { machineState } from './machines.ts'

/** Answers the questions of `spec/cluster/replication/storage.mu` about this node's disk. */
export function storageChecks(disk: Disk, sendSignal: (signal: Named) => void): Listener {
  function report(): void {
    const failing = disk.failure() !== undefined
    sendSignal(rec({ kind: 'DiskChanged', full: failing || disk.isFull(), failing, slow: disk.isSlow() }))
  }
  disk.watch(report)
  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    FirstCib: () => (disk.isFull() || disk.failure() !== undefined) && report(),
    CheckStored: signal => {
      const { request } = signal as CheckStored
      disk.whenSaved(stored => sendSignal(rec({ kind: 'StoredChecked', request, stored })), 'CibStore')
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}

const conditions = { Slow: 'slow', Full: 'full', Failing: 'failing' } as const
type Condition = (typeof conditions)[keyof typeof conditions]

/** The members with sick disks. */
export function sickDisksOf(node: Node, state: NodeState): ReadonlyMap<NodeId, Condition> {
  const replicator = machineState(node, state, 'Replicator')
  const sick = new Map<NodeId, Condition>()
  for (const [id, condition] of replicator?.sickDisks ?? [])
    if (condition !== 'Healthy') sick.set(id, conditions[condition])
  return sick
}

const remedies: Readonly<Record<Condition, string>> = {
  slow: 'is slow: a write has taken over 2 s. The node keeps running, and stores changes of the CIB late',
  full: 'is full. The node keeps running, and stores only small changes of the CIB. Free some space in the file system of its state folder',
  failing:
    'takes no writes, as its log tells. The node keeps running, and stores the CIB when you have repaired the file system of its state folder',
}

export const sickDiskText = (name: string, condition: Condition): string => `The disk of ${name} ${remedies[condition]}`

/** One sentence for each sick disk, and one on what they mean for changes. */
export function diskNotes(node: Node, state: NodeState): readonly string[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  const replicator = machineState(node, state, 'Replicator')
  const sick = sickDisksOf(node, state)
  if (!cluster || !replicator || sick.size === 0) return []
  const notes = [...sick].map(([id, condition]) => sickDiskText(nameIn(cluster, id), condition))
  const healthy = replicator.replicas.items.filter(id => !sick.has(id))
  if (!replicator.ringVotes || !isQuorumOf(replicator.ringVotes, setOf(healthy)))
    return [...notes, 'The healthy disks are no quorum, so a change of the CIB may be late or refused']
  const [only, ...others] = healthy.map(id => nameIn(cluster, id))
  return others.length > 0
    ? notes
    : [...notes, `A change of the CIB is acknowledged with only one copy, on the disk of ${only}`]
}

/** The error for a change that too few disks can store, one of which is that of the node `name`. */
export function noSpaceText(name: string, refused: boolean): string {
  const cause = `the disk of ${name} is full or failing, and too few others can store this change`
  return refused
    ? `${cause}: it was not made. Free some space there or repair it, and try again`
    : `${cause}. It may still take effect: free some space there or repair it, and check`
}
