import type { Execute } from '../../../../gen/cluster/messages.ts'
import { type Job, sameResource } from '../../../../gen/cluster/outcomes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { NodeId } from '../../../core/machine.ts'
import { same } from '../../../core/value.ts'
import { clusterAt, isQuorate, membersAt } from '../daemon-state.ts'
import { type Machine, type Process, violate, type World } from '../world.ts'

/** Checks that a partition without quorum fences no absent node, and starts no resource that none of its machines has had. */
export function watchQuorum(world: World): void {
  /** The daemons that have had quorum on their current ring. */
  const entitled = new WeakSet<Process>()
  const had = new Map<Machine, Set<string>>(world.machines.map(one => [one, new Set()]))
  const lacksQuorum = (process: Process): boolean =>
    process.machine.site?.noQuorumPolicy !== 'ignore' && !entitled.has(process) && !isQuorate(process.machine)

  function checkStart(process: Process, { job }: Execute): void {
    const { machine } = process
    const { site, name } = machine
    if (job.task !== 'start' || !site?.primitives.has(job.name) || !lacksQuorum(process)) return
    // With `no-quorum-policy=freeze`, a partition recovers the resources that it has.
    const partition = site.machines.filter(one => membersAt(machine)?.has(one.nodeid))
    if (site.remotes.length === 0 && !partition.some(one => had.get(one)?.has(job.name)))
      violate(world, 'withQuorum', `${name} starts ${job.name} without quorum`)
  }

  function checkFencing(process: Process, target: NodeId): void {
    const { machine } = process
    const absent = machine.site?.machines.find(one => one.nodeid === target && !membersAt(machine)?.has(target))
    if (absent && clusterAt(machine) && lacksQuorum(process))
      violate(world, 'withQuorum', `${machine.name} begins to fence ${absent.name} without quorum`)
  }

  world.observers.push({
    role: (machine, resource) => had.get(machine)?.add(resource.split(':')[0] as string),
    handlerFor: (process, kind) => {
      if (!had.has(process.machine) || process.unit !== 'node') return undefined
      if (kind === 'Regular') return () => void entitled.delete(process)
      if (kind === 'Planned' || kind === 'FallbackBegun')
        return () => void (isQuorate(process.machine) && entitled.add(process))
      if (kind === 'Execute') return signal => checkStart(process, signal as Execute)
      return kind === tags.QueryTopology
        ? signal => checkFencing(process, (signal as { node?: NodeId }).node ?? 0)
        : undefined
    },
  })
}

/** Returns a function that checks that each start of a clone with notifications was followed by one, unless something failed. */
export function watchNotifications(world: World): () => void {
  const awaited = new Map<string, Machine>()
  const failedSince = new Set<unknown>()
  world.observers.push({
    report: (machine, signal) => {
      const { kind, condition } = signal as { readonly kind: string; readonly condition?: unknown }
      if (kind === 'ContactRestored') failedSince.delete(machine.site)
      if (kind !== 'ContactLost' && condition !== null) return
      failedSince.add(machine.site)
      for (const [key, one] of awaited) if (one.site === machine.site) awaited.delete(key)
    },
    handlerFor: ({ machine }, kind) => {
      if (kind !== 'Execute' || world.setup.booth) return undefined
      return signal => {
        const { name, task } = (signal as Execute).job
        const key = `${name} on ${machine.name}`
        if (task === 'notify') awaited.delete(key)
        else if (task === 'start' && machine.site?.primitives.get(name)?.notifies && !failedSince.has(machine.site))
          awaited.set(key, machine)
      }
    },
  })
  return () => {
    for (const key of awaited.keys()) violate(world, 'toldOfStart', `${key} was not notified of its start`)
  }
}

/**
 * Checks that an executor asks for one operation of an instance at a time, except that a stop or demotion interrupts a recurring monitor.
 * The job queue would hide an overlap from the agents.
 */
export function watchExecutors(world: World): void {
  const running = new WeakMap<Process, Job[]>()

  function begin(process: Process, job: Job): void {
    const jobs = running.get(process) ?? []
    const interrupts = job.task === 'stop' || job.task === 'demote'
    const rival = jobs.find(one => sameResource(one, job) && !(interrupts && one.interval > 0))
    if (rival)
      violate(world, 'oneAtATime', `${process.machine.name} asks for ${job.task} of ${job.name} during ${rival.task}`)
    running.set(process, [...jobs, job])
  }

  function end(process: Process, job: Job): void {
    running.set(process, running.get(process)?.filter(one => !same(one, job)) ?? [])
  }

  world.observers.push({
    handlerFor: (process, kind) => {
      const record = kind === tags.RunAgent ? begin : kind === tags.AgentExited || kind === 'DropCall' ? end : undefined
      return record && (signal => record(process, (signal as Execute).job))
    },
  })
}
