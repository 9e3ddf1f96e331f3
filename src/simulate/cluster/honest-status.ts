import type { Finished } from '../../../gen/cluster/messages.ts'
import { exitNotRunning, statusDone } from '../../../gen/policy/ocf.ts'
import { resourcesStatus } from '../../runtime/resources/status.ts'
import { isRunning, type Process, violate, type World } from './world.ts'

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
