/* Decides from the true history whether a partition is the only one that can have acted. It does not ask the rule of authority. */

import type { InForce } from '../../../../gen/cluster/properties.ts'
import type { Regular } from '../../../../gen/totem/types.ts'
import { diskKinds } from '../schedule.ts'
import { hadFault, type Machine, type Site, type World } from '../world.ts'
import { diskAftermath, membersOf } from './availability.ts'
import { type OwedChanges, votesOf } from './owed-changes.ts'

/** The reason why no other node can have acted. Without one, `haveOthersActed` says whether the wait has protected anything. */
export interface Standing {
  readonly reason?: string
  readonly haveOthersActed?: boolean
}

/** The members of the last ring with authority. */
interface Actors {
  readonly ring: number
  readonly members: readonly Machine[]
  /** Those members, and the nodes that they have met since. */
  readonly heirs: Set<Machine>
  /** They have had the time and the healthy disks to store that they act. */
  isStored: boolean
}

const storingTime = 2000

/** Returns the standing of a machine's ring. */
export function watchLastActors(world: World, owed: OwedChanges): (machine: Machine) => Standing {
  const latest = new Map<Site | undefined, Actors>()

  function act(machine: Machine, { ring }: InForce): void {
    const last = latest.get(machine.site)
    if (last?.ring === ring.seq && last.members.includes(machine)) return
    const members = membersOf(machine)
    const actors: Actors = { ring: ring.seq, members, heirs: new Set(members), isStored: false }
    const daemons = members.map(one => one.processes.get('node'))
    latest.set(machine.site, actors)
    world.clock.at(world.clock.now() + storingTime, () => {
      actors.isStored =
        daemons.every(one => one?.alive && !one.stopped) &&
        !members.some(one => hadFault(world, one, diskKinds, diskAftermath))
    })
  }

  function meet(machine: Machine, { members }: Regular): void {
    const heirs = latest.get(machine.site)?.heirs
    for (const one of heirs?.has(machine) ? (machine.site?.machines ?? []) : [])
      if (members.has(one.nodeid)) heirs?.add(one)
  }

  world.observers.push({
    handlerFor: ({ machine, unit }, kind) => {
      if (unit !== 'node' || !world.machines.includes(machine)) return undefined
      if (kind === 'InForce') return signal => act(machine, signal as InForce)
      return kind === 'Regular' ? signal => meet(machine, signal as Regular) : undefined
    },
  })

  return machine => {
    const site = machine.site as Site
    const actors = latest.get(site)
    const holders = membersOf(machine).filter(owed.hasState)
    const [present, all] = [votesOf(holders), votesOf(site.machines)]
    // The nodes of an earlier nodelist may have acted by its votes.
    if (owed.areOwed(site) && !world.setup.spares) {
      if (site.noQuorumPolicy === 'ignore') {
        if (2 * present > all) return { reason: 'majority that ignores quorum' }
      } else if (all - present < fewestVotes(site)) return { reason: 'others lack the votes' }
      if (actors?.isStored && actors.heirs.values().every(one => holders.includes(one)))
        return { reason: 'last to act' }
    }
    return { haveOthersActed: actors?.members.every(one => !holders.includes(one)) === true }
  }
}

/** The fewest votes of nodes that can ever be quorate, by votequorum(5). */
function fewestVotes({ currentConf: { quorum }, machines }: Site): number {
  const { twoNode, lastManStanding, autoTieBreaker, expectedVotes, device } = quorum
  if (twoNode || (lastManStanding && (autoTieBreaker || device))) return 1
  const listed = votesOf(machines)
  const ofDevice = device ? (device.votes ?? listed - 1) : 0
  const expected = Math.min(listed + ofDevice, expectedVotes ?? Number.POSITIVE_INFINITY)
  const needed = (autoTieBreaker ? Math.ceil(expected / 2) : Math.floor(expected / 2) + 1) - ofDevice
  return Math.max(1, lastManStanding ? Math.min(2, needed) : needed)
}
