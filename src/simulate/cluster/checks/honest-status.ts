import type { Finished } from '../../../../gen/cluster/messages.ts'
import { exitNotRunning, statusDone } from '../../../../gen/policy/ocf.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { resourcesStatus } from '../../../runtime/resources/status/status.ts'
import { clusterAt, controllerAt } from '../daemon-state.ts'
import { isIsolated } from '../fabric.ts'
import { membershipTime } from '../setup.ts'
import { faultOn, isRunning, type Machine, type Process, type Site, violate, type World } from '../world.ts'

/**
 * Checks that a dead resource never looks well. Once a monitor has found it stopped, its node reports a problem or no longer shows it as
 * running, whatever the other nodes do. Returns a function that is to be called at each tick.
 */
export function watchStatus(world: World): () => void {
  /** For each daemon, the resources whose last result was that of such a monitor. */
  const foundDead = new WeakMap<Process, Set<string>>()

  function note(process: Process, { job, ending }: Finished): void {
    const names = foundDead.get(process) ?? new Set()
    if (job.interval > 0 && ending.status === statusDone && ending.code === exitNotRunning) names.add(job.name)
    else names.delete(job.name)
    foundDead.set(process, names)
  }

  function check(process: Process): void {
    const { machine, host } = process
    const isActive = (name: string): boolean => [...machine.resources.keys()].some(one => one.split(':')[0] === name)
    const dead = [...(foundDead.get(process) ?? [])].filter(name => !isActive(name))
    const status = dead.length > 0 && host ? resourcesStatus(host.node, host.state()) : undefined
    if (!status || status.problems.length > 0) return
    const shown = status.resources.find(one => dead.includes(one.name) && one.on.includes(machine.name))
    if (shown)
      violate(
        world,
        'honestStatus',
        `${shown.name} is dead on ${machine.name}, whose status shows it running and no problem`,
      )
  }

  world.observers.push({
    handlerFor: (process, kind) => (kind === 'Finished' ? signal => note(process, signal as Finished) : undefined),
  })
  return () => {
    for (const machine of world.machines)
      if (isRunning(machine, 'node')) check(machine.processes.get('node') as Process)
  }
}

/** The time that the survivors get beyond their token and consensus timeouts. */
const noticeMargin = 5000

/** A daemon that was killed, and the daemons that had it in their ring then and have run ever since. */
interface Loss {
  readonly due: number
  readonly witnesses: readonly Process[]
}

/**
 * Checks that an unprotected resource never looks well. If it is active on a machine whose daemon was killed, nothing monitors it. Once
 * the other members have had the time to notice, some node reports a problem. Returns a function that is to be called at each tick.
 */
export function watchProtection(world: World): () => void {
  const { now } = world.clock
  const lastDaemons = new Map<Machine, Process | undefined>()
  const losses = new Map<Machine, Loss>()
  const daemonsAt = ({ machines }: Site): Process[] =>
    machines.flatMap(one => (isRunning(one, 'node') ? (one.processes.get('node') as Process) : []))

  function lossOf(lost: Machine, site: Site): Loss {
    const isWitness = ({ machine }: Process): boolean => controllerAt(machine)?.members.has(lost.nodeid) === true
    return { due: now() + membershipTime(site) + noticeMargin, witnesses: daemonsAt(site).filter(isWitness) }
  }

  function check(lost: Machine, site: Site, { due, witnesses: earlier }: Loss): void {
    const daemons = daemonsAt(site)
    const witnesses = earlier.filter(one => daemons.includes(one))
    losses.set(lost, { due, witnesses })
    const cib = witnesses[0] && clusterAt(witnesses[0].machine)?.cib
    // Without fencing, the operator has chosen to take a lost node for stopped.
    if (now() < due || !cib || !optionsOf(cib).fencing) return
    if (daemons.some(({ host }) => host && resourcesStatus(host.node, host.state())?.problems.length !== 0)) return
    const names = [...lost.resources.keys()].join(', ')
    violate(world, 'honestStatus', `${lost.name} runs ${names} without a daemon, and no node reports a problem`)
  }

  return () => {
    for (const machine of world.machines) {
      const { site } = machine
      const [last, daemon] = [lastDaemons.get(machine), machine.processes.get('node')]
      lastDaemons.set(machine, daemon)
      const wasKilled = last && !last.terminating && faultOn(world, machine, 'kill')
      const loss = losses.get(machine) ?? (site && !daemon && wasKilled ? lossOf(machine, site) : undefined)
      if (site && loss && !daemon && machine.resources.size > 0 && !isIsolated(machine)) check(machine, site, loss)
      else losses.delete(machine)
    }
  }
}
