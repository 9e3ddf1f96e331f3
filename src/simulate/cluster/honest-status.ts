import type { Finished } from '../../../gen/cluster/messages.ts'
import { exitNotRunning, statusDone } from '../../../gen/policy/ocf.ts'
import { resourcesStatus } from '../../runtime/resources/status.ts'
import { isIsolated } from './fabric.ts'
import { membershipTime } from './setup.ts'
import { faultOn, isRunning, type Machine, type Process, violate, type World } from './world.ts'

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

/**
 * Checks that an unprotected resource never looks well. If it is active on a machine whose daemon was killed, nothing monitors it. Once
 * the other nodes have had the time to notice, one of them reports a problem. Returns a function that is to be called at each tick.
 */
export function watchProtection(world: World): () => void {
  const { now } = world.clock
  const unwatchedSince = new Map<Machine, number>()
  const runningSince = new WeakMap<Process, number>()

  function check(lost: Machine, since: number): void {
    const { site } = lost
    if (!site) return
    const due = now() - membershipTime(site) - noticeMargin
    const daemons = site.machines.flatMap(one => (isRunning(one, 'node') ? (one.processes.get('node') as Process) : []))
    if (since > due || !daemons.some(one => Number(runningSince.get(one)) <= due)) return
    const statuses = daemons.flatMap(({ host }) => (host && resourcesStatus(host.node, host.state())) ?? [])
    if (statuses.length === 0 || statuses.some(one => one.problems.length > 0)) return
    const names = [...lost.resources.keys()].join(', ')
    violate(world, 'honestStatus', `${lost.name} runs ${names} without a daemon, and no node reports a problem`)
  }

  return () => {
    for (const machine of world.machines) {
      const daemon = machine.processes.get('node')
      if (daemon && !isRunning(machine, 'node')) runningSince.delete(daemon)
      else if (daemon && !runningSince.has(daemon)) runningSince.set(daemon, now())
      const isUnwatched =
        !daemon && faultOn(world, machine, 'kill') && machine.resources.size > 0 && !isIsolated(machine)
      if (isUnwatched) unwatchedSince.set(machine, unwatchedSince.get(machine) ?? now())
      else unwatchedSince.delete(machine)
    }
    for (const [machine, since] of unwatchedSince) check(machine, since)
  }
}
