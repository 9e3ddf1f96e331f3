import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import { isSbdDevice } from '../agents/sbd.ts'
import { drbdBansIn } from '../cib/changes.ts'
import { nameIn } from '../cluster.ts'
import { configurationOf } from '../configuration.ts'
import { runsAttribute } from '../fencing/sbd-nodes.ts'

/** The status's notes on members that sbd cannot fence, and on copies of DRBD that cannot take over. */
export function storageNotes({ replica: { cluster }, phase, members, attributes }: ControllerState): string[] {
  const usesSbd = phase === 'Acting' && cluster.cib.resources.items.some(one => isSbdDevice(one.type))
  const withoutSbd = usesSbd ? members.items.filter(id => !attributes.get(id)?.has(runsAttribute)) : []
  const root = configurationOf(cluster)?.document.root
  return [
    ...withoutSbd.map(id => `${nameIn(cluster, id)} runs no sbd with a watchdog, so sbd cannot fence it`),
    ...(root ? drbdBansIn(root) : []).map(
      ({ attributes: { id, rsc } }) =>
        `${rsc} cannot fail over until DRBD has resynchronised: its handler has added ${id}`,
    ),
  ]
}
