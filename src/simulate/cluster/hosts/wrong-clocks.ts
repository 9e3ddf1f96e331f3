import type { Planned } from '../../../../gen/cluster/messages.ts'
import type { Random } from '../../../core/random.ts'
import { controllerAt } from '../daemon-state.ts'
import type { Fault } from '../schedule.ts'
import { namesIn, type Setup } from '../setup.ts'
import { faultOn, type Machine, type Site, violate, type World } from '../world.ts'
import { epoch } from './system.ts'

const [day, year] = [86_400, 365 * 86_400]

/** Draws a large step of one node's clock around another fault, so that the node is likely to report results meanwhile. */
export function drawClockSteps(r: Random, { sites, booth, ordinaryDay }: Setup, others: readonly Fault[]): Fault[] {
  if (booth || ordinaryDay !== false || others.length === 0 || !r.chance(0.15)) return []
  const at = Math.max(0, r.pick(others).at - r.between(0, 10_000))
  const on = [r.pick(sites.flatMap(namesIn))]
  return [{ at, kind: 'clock-step', on, amount: r.pick([day, day, year, -day]), ms: r.between(5000, 70_000) }]
}

/**
 * Checks that only a senior member's clock puts the cluster's time ahead, and that a failure on a node with a right clock is never dated
 * after both.
 */
export function watchClocks(world: World): void {
  /** The machines whose clock has been ahead, and the sites at which such a machine has then been the senior. */
  const wasAhead = new Set<Machine | Site | undefined>()

  function note(machine: Machine): void {
    if ((faultOn(world, machine, 'clock-step')?.amount ?? 0) > 0) wasAhead.add(machine)
    if (wasAhead.has(machine) && isSenior(machine)) wasAhead.add(machine.site)
  }

  function check({ site, name, rate }: Machine, { cluster: { cib, hosts } }: Planned): void {
    // The clocks of a site drift by up to 1 %, unless they are all slewed.
    const latest = (epoch + Math.max(1.01, rate) * world.clock.now()) / 1000 + 1
    if (cib.now > latest && !wasAhead.has(site))
      violate(world, 'seniorsTime', `${name} plans with a time ${Math.round(cib.now - latest)} s ahead of the senior's`)
    for (const peer of site?.machines.filter(one => !wasAhead.has(one)) ?? [])
      for (const failure of cib.nodes.items[hosts.get(peer.nodeid) ?? -1]?.failures ?? [])
        if ((failure.last ?? 0) > Math.max(latest, cib.now))
          violate(world, 'ownDate', `${name} dates the failure of ${failure.name} on ${peer.name} in the future`)
  }

  world.observers.push({
    handlerFor: ({ machine }, kind) => {
      if (kind === 'Announce') return () => note(machine)
      return kind === 'Planned' ? signal => check(machine, signal as Planned) : undefined
    },
  })
}

function isSenior(machine: Machine): boolean {
  const [first] = [...(controllerAt(machine)?.reports ?? [])].sort(([, a], [, b]) => a.since - b.since)
  return first?.[0] === machine.nodeid
}
