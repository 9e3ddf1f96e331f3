import { isClean } from '../../../../gen/cluster/peers.ts'
import { setOf } from '../../../core/value.ts'
import { clusterAt, isSettled, membersAt } from '../daemon-state.ts'
import type { Fault } from '../schedule.ts'
import { bothSupplies, membershipTime } from '../setup.ts'
import { faultOn, isRunning, type Machine, type Process, report, type Site, type World } from '../world.ts'

/** Reports to `spec/cluster/disruptions.mu` which machines a fault may have made unreachable. */
export interface Contact {
  /** To be called at each tick and at each fault. */
  readonly sample: () => void
  /** Whether all nodes of the site have been members since the last loss of contact. */
  readonly isRestored: (site: Site) => boolean
}

/** Contact counts as restored only this long after its last loss. */
const calmTime = 2000

export function watchContact(world: World): Contact {
  const { now } = world.clock
  const lostAt = new Map<Site, number>()
  /** After a fault of the network, nodes may still miss each other until this time. */
  const unreliableUntil = new Map<Site, number>()

  /** The operator's requests for fencing that have no answer yet. Their targets stay suspects meanwhile. */
  let pendingOrders = 0

  function lose(site: Site, machines: readonly Machine[]): void {
    lostAt.set(site, now())
    // A satellite depends on its parent, which may be any node.
    const ids = [...machines, ...site.remotes].map(one => one.nodeid)
    report(world, site.machines[0] as Machine, { kind: 'ContactLost', machines: setOf(ids) })
  }

  function sample(site: Site): void {
    const all = [...site.machines, ...site.remotes]
    if ([...world.faults].some(fault => separates(fault, all))) unreliableUntil.set(site, now() + membershipTime(site))
    if (now() <= (unreliableUntil.get(site) ?? -1)) lose(site, all)
    else if (now() - (lostAt.get(site) ?? now()) >= calmTime && pendingOrders === 0 && isWhole(site)) {
      lostAt.delete(site)
      report(world, site.machines[0] as Machine, { kind: 'ContactRestored' })
    }
  }

  for (const site of world.sites) lose(site, site.machines)
  world.observers.push({
    requested: (_machine, _unit, body, answer) => {
      if (body.do !== 'fence') return
      const ended = (): void => void pendingOrders--
      pendingOrders++
      answer.then(ended, ended)
    },
    commissioned: machine => lose(machine.site as Site, [machine]),
    exited: process => {
      const { machine, unit } = process
      if (unit === 'node' && machine.site) lose(machine.site, isOwnDoing(world, process) ? [] : [machine])
    },
  })
  return { sample: () => world.sites.forEach(sample), isRestored: site => !lostAt.has(site) }
}

/** A daemon that continues after SIGSTOP or a pause has missed the other nodes, as they have missed it. */
function separates({ kind, on, unit }: Fault, machines: readonly Machine[]): boolean {
  const cuts =
    ['partition', 'one-way-cut', 'packet-loss', 'pause'].includes(kind) || (kind === 'sigstop' && unit === 'node')
  return cuts && machines.some(one => on.includes(one.name))
}

/** Whether the cluster itself has ended this process: by fencing, or by halting at a full disk. */
function isOwnDoing(world: World, { machine, error }: Process): boolean {
  if (machine.switchedOff.size === bothSupplies.length) return !machine.site?.unfences
  return error?.message.includes('ENOSPC') === true && !faultOn(world, machine, 'fsync-fails')
}

function isWhole({ machines, remotes }: Site): boolean {
  const isCalm = (one: Machine): boolean => isRunning(one, 'node') && [...one.agents].every(agent => agent.recurring)
  // A node that was removed from the nodelist while it was lost still has to be fenced.
  const listed = new Set([...machines, ...remotes].map(one => one.nodeid))
  function hasLostNode(one: Machine): boolean {
    const cluster = clusterAt(one)
    const nodes = cluster?.cib.nodes.items ?? []
    return [...(cluster?.hosts ?? [])].some(
      ([id, h]) => !listed.has(id) && nodes[h] !== undefined && !isClean(nodes[h]),
    )
  }
  return (
    [...machines, ...remotes].every(isCalm) &&
    machines.every(one => membersAt(one)?.size === machines.length && isSettled(one) && !hasLostNode(one))
  )
}
