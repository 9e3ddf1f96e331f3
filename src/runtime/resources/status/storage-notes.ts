import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import { type SbdDisks, shareMajority } from '../../../../gen/cluster/sbd-fencing.ts'
import type { NodeId } from '../../../core/machine.ts'
import { isSbdDevice } from '../agents/sbd.ts'
import { drbdBansIn } from '../cib/changes.ts'
import { nameIn } from '../cluster.ts'
import { configurationOf } from '../configuration.ts'
import { daemonIn, runsAttribute } from '../fencing/sbd-nodes.ts'

/** The status's notes on members that sbd cannot fence, and on copies of DRBD that cannot take over. */
export function storageNotes({ replica: { cluster }, phase, members, attributes }: ControllerState): string[] {
  const usesSbd = phase === 'Acting' && cluster.cib.resources.items.some(one => isSbdDevice(one.type))
  const withoutSbd = usesSbd ? members.items.filter(id => !attributes.get(id)?.has(runsAttribute)) : []
  const disksOf = (id: NodeId): SbdDisks => daemonIn(attributes.get(id)?.get(runsAttribute)?.exact).disks
  const apart = (usesSbd ? members.items : []).flatMap((id, i, all) =>
    all.slice(i + 1).flatMap(other => (shareMajority(disksOf(id), disksOf(other)) ? [] : [[id, other]])),
  )
  const root = configurationOf(cluster)?.document.root
  return [
    ...withoutSbd.map(id => `${nameIn(cluster, id)} runs no sbd with a watchdog, so sbd cannot fence it`),
    ...apart.map(
      pair =>
        `${pair.map(id => nameIn(cluster, id)).join(' and ')} run sbd on different disks, so sbd cannot fence both`,
    ),
    ...(root ? drbdBansIn(root) : []).map(
      ({ attributes: { id, rsc } }) =>
        `${rsc} cannot fail over until DRBD has resynchronised: its handler has added ${id}`,
    ),
  ]
}
