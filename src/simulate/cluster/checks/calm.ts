/* Checks `neverFalselyCalm`: while an enabled service lacks its role or its protection, each node that can know it reports a problem. */

import type { Finished } from '../../../../gen/cluster/messages.ts'
import { exitNotRunning, statusDone } from '../../../../gen/policy/ocf.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import type { Status } from '../../../runtime/control/event-log.ts'
import { type ResourcesStatus, resourcesStatus } from '../../../runtime/resources/status/status.ts'
import { controllerAt } from '../daemon-state.ts'
import { isIsolated } from '../fabric.ts'
import { membershipTime } from '../setup.ts'
import { faultOn, isRunning, type Machine, noteLapse, type Process, type Site, type World } from '../world.ts'
import { isLacking, roleText, type Service, servicesOf } from './services.ts'

/** A node gets this time to learn what another knows, beyond the token and consensus timeouts if that one was lost. */
export const noticeTime = 5000
const property = 'neverFalselyCalm'

/** Returns a function that is to be called at each tick. */
export function watchCalm(world: World): () => void {
  const { now } = world.clock
  const foundDead = watchMonitors(world)
  const checkProtection = watchProtection(world)
  /** For each daemon, since when each service has lacked its role. */
  const lacks = new WeakMap<Process, ReadonlyMap<string, number>>()

  /** A node knows of a lack that its own status shows, and of a death that a member of its ring has found. */
  function causeOf({ machine }: Process, status: ResourcesStatus, service: Service): string | undefined {
    const shown = status.resources.find(one => one.name === service.resource)
    if (!shown) return undefined
    const isAvailable = ({ is }: ResourcesStatus['nodes'][number]): boolean => is !== 'standby' && is !== 'offline'
    if (service.isCloned && !status.nodes.some(isAvailable)) return undefined
    const isShownLacking = shown.on.length === 0 || (service.promoted && !shown.promoted)
    if (shown.doing.some(one => /^(start|promote) /.test(one)) || (isShownLacking && !status.settled)) return 'starting'
    if (isShownLacking) return shown.on.length === 0 ? 'stopped' : 'not promoted'
    const hasFound = (name: string): boolean => {
      const other = machine.site?.machines.find(one => one.name === name)
      const foundAt = other && foundDead(other).get(service.resource)
      return foundAt !== undefined && now() - foundAt >= noticeTime && isRunning(other as Machine, 'node')
    }
    return (service.promoted ? shown.promoted : shown.on)?.every(hasFound) ? 'shown as running' : undefined
  }

  function checkServices(process: Process, site: Site): void {
    const cluster = controllerAt(process.machine)?.replica.cluster
    const lacking = cluster ? servicesOf(cluster).filter(one => !one.lacksTicket && isLacking(site, one)) : []
    const since = new Map(lacking.map(roleText).map(role => [role, lacks.get(process)?.get(role) ?? now()]))
    lacks.set(process, since)
    const due = lacking.filter(one => now() - (since.get(roleText(one)) as number) >= noticeTime)
    const status = due.length > 0 && !process.terminating ? calmStatus(process) : undefined
    for (const service of status ? due : []) {
      const cause = causeOf(process, status as ResourcesStatus, service)
      const text = `${roleText(service)} runs nowhere, and ${process.machine.name} reports no problem`
      if (cause) noteLapse(world, property, cause, text)
    }
  }

  /** A node knows at once what its own monitor has found, even if other instances run. */
  function checkOwn(process: Process): void {
    const { name, resources } = process.machine
    const isActive = (resource: string): boolean => resources.keys().some(one => one.split(':')[0] === resource)
    const dead = [...foundDead(process.machine).keys()].filter(resource => !isActive(resource))
    const status = dead.length > 0 ? calmStatus(process) : undefined
    const shown = status?.resources.find(one => dead.includes(one.name) && one.on.includes(name))
    if (shown)
      noteLapse(
        world,
        property,
        'shown as running',
        `${shown.name} is dead on ${name}, whose status shows it running and no problem`,
      )
  }

  return () => {
    for (const machine of world.machines) {
      const process = machine.processes.get('node')
      if (!process || !machine.site) continue
      if (isRunning(machine, 'node')) {
        checkOwn(process)
        checkServices(process, machine.site)
      } else lacks.delete(process)
    }
    checkProtection()
  }
}

/** The status of a daemon, if it reports no problem. */
function calmStatus({ host, daemon }: Process): ResourcesStatus | undefined {
  const status = host && resourcesStatus(host.node, host.state())
  return status?.problems.length === 0 && !(daemon?.status() as Status | undefined)?.problems?.length
    ? status
    : undefined
}

/** Returns the resources whose last result at a machine's daemon was that of a monitor which found them stopped, and since when. */
function watchMonitors(world: World): (machine: Machine) => ReadonlyMap<string, number> {
  const found = new WeakMap<Process, Map<string, number>>()

  function note(process: Process, { job, ending }: Finished): void {
    const times = found.getOrInsert(process, new Map())
    if (job.interval > 0 && ending.status === statusDone && ending.code === exitNotRunning)
      times.getOrInsert(job.name, world.clock.now())
    else times.delete(job.name)
  }

  world.observers.push({
    handlerFor: (process, kind) => (kind === 'Finished' ? signal => note(process, signal as Finished) : undefined),
  })
  return ({ processes }) => found.get(processes.get('node') as Process) ?? new Map()
}

/** A daemon that was killed, and the daemons that had it in their ring then and have run ever since. */
interface Loss {
  readonly due: number
  readonly witnesses: readonly Process[]
}

/** Nothing monitors a resource on a machine whose daemon was killed. Once the other members have had the time to notice, one says so. */
function watchProtection(world: World): () => void {
  const { now } = world.clock
  const lastDaemons = new Map<Machine, Process | undefined>()
  const losses = new Map<Machine, Loss>()
  const daemonsAt = ({ machines }: Site): Process[] =>
    machines.flatMap(one => (isRunning(one, 'node') ? (one.processes.get('node') as Process) : []))

  function lossOf(lost: Machine, site: Site): Loss {
    const isWitness = ({ machine }: Process): boolean => controllerAt(machine)?.members.has(lost.nodeid) === true
    return { due: now() + membershipTime(site) + noticeTime, witnesses: daemonsAt(site).filter(isWitness) }
  }

  function check(lost: Machine, site: Site, { due, witnesses: earlier }: Loss): void {
    const daemons = daemonsAt(site)
    const witnesses = earlier.filter(one => daemons.includes(one))
    losses.set(lost, { due, witnesses })
    const cib = witnesses[0] && controllerAt(witnesses[0].machine)?.replica.cluster.cib
    // Without fencing, the operator has chosen to take a lost node for stopped.
    if (now() < due || !cib || !optionsOf(cib).fencing || !daemons.every(calmStatus)) return
    const names = [...lost.resources.keys()].join(', ')
    noteLapse(
      world,
      property,
      'unmonitored',
      `${lost.name} runs ${names} without a daemon, and no node reports a problem`,
    )
  }

  return () => {
    for (const machine of world.machines) {
      const { site } = machine
      const [last, daemon] = [lastDaemons.get(machine), machine.processes.get('node')]
      lastDaemons.set(machine, daemon)
      const wasKilled = last && !last.terminating && !last.lacksController && faultOn(world, machine, 'kill')
      const loss = losses.get(machine) ?? (site && !daemon && wasKilled ? lossOf(machine, site) : undefined)
      if (site && loss && !daemon && machine.resources.size > 0 && !isIsolated(machine)) check(machine, site, loss)
      else losses.delete(machine)
    }
  }
}
