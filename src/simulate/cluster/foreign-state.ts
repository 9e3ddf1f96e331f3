import { noEdits } from '../../../gen/cluster/edits.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { Random } from '../../core/random.ts'
import { List, mapOf, rec, setOf } from '../../core/value.ts'
import { openStore } from '../../runtime/host/store.ts'
import { clusterOf } from '../../runtime/resources/cluster.ts'
import { encrypted } from '../../trace/encrypted.ts'
import { replicatorAt } from './daemon-state.ts'
import { endProcess, faultOn, folders, type Machine, type World } from './world.ts'

export const foreignResource = 'simulated-staging'

const foreignCib = `<cib><configuration><crm_config/><nodes/><resources>
<primitive id="${foreignResource}" class="ocf" provider="simulated" type="Service"/></resources><constraints/></configuration></cib>`

/** Encrypts a first CIB as a daemon does, with a key from the seed. */
export function withSeededKey(cluster: Cluster, r: Random): Cluster {
  const source = encrypted(cluster.source, length => Uint8Array.from({ length }, () => r.between(0, 255)))
  return rec({ ...cluster, source }) as Cluster
}

/**
 * Kills the daemon of a running cluster, and gives its machine the state folder of another cluster with a later ring. That cluster had
 * another key or, if it is a `twin`, the very same corosync.conf.
 */
export function plantForeignState(world: World, machine: Machine, twin: boolean): void {
  const { processes, disk, nodeid, site } = machine
  const [host, replicator] = [processes.get('node')?.host, replicatorAt(machine)]
  if (
    !host ||
    !site ||
    !replicator?.home ||
    faultOn(world, machine, 'disk-full') ||
    faultOn(world, machine, 'fsync-fails')
  )
    return
  const members = site.machines.map(one => ({ id: one.nodeid, name: one.name }))
  const cluster = withSeededKey(clusterOf(foreignCib, 'CIB', members).cluster as Cluster, machine.r)
  const ring = rec({ rep: nodeid, seq: replicator.synced.seq + 400 })
  const lineage = new List([rec({ ring, epoch: 7 })])
  const current = rec({ cluster, lineage, standby: mapOf([]), defined: mapOf([]), imported: null, edits: noEdits })
  const foreign: Readonly<Record<string, object>> = {
    Evs: { stored: ring.seq },
    CibStore: {
      stored: rec({ current, discarded: new List([]) }),
      recordedCommit: null,
      recordedHome: rec({ ...replicator.home, firstCib: 'other', ...(!twin && { keys: setOf(['other']) }) }),
    },
    Controller: { seen: mapOf(members.map(({ id }) => [id, ring.seq] as const)), deletions: setOf([]) },
    Leases: {
      revoked: mapOf(site.tickets.map(name => [name, rec({ ring, index: 0 })] as const)),
      managedTickets: setOf([]),
    },
  }
  const { stack } = host.node
  const state = host.state().map((one, i) => ({ ...one, ...foreign[stack.machines[i]?.name ?? ''] }))
  endProcess(world, processes.get('node'))
  disk.restore(folders.node, -1)
  openStore(folders.node, stack, nodeid, { files: disk }).save(state)
  for (const one of world.observers) one.stateLost?.(machine, 'node')
}
