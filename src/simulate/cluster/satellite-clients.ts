import type { CpgAnswer, CpgConfchg, CpgDeliver } from '../../../gen/groups/cpg.ts'
import type { QuorumForwarded } from '../../../gen/satellite/satellite.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import { watchers } from '../sim-monitors.ts'
import { awaitsAuthority, isQuorate } from './daemon-state.ts'
import type { Spec } from './daemons.ts'
import { whenRunning } from './hosts/system.ts'
import { isRunning, type Machine, type Process, violate, type World } from './world.ts'

export const satelliteMonitors = ['Bonds']

/** One CPG client on each satellite and parent. Each multicasts consecutive numbers and checks the numbers that it receives. */
interface SatelliteClients {
  /** Describes a client that has not recovered, if there is one. It applies once all faults have ended. */
  readonly problem: () => string | undefined
  /** Describes a running satellite that has no quorate parent although one exists. A drained parent counts too. */
  readonly orphan: () => string | undefined
}

interface Client {
  /** Distinguishes the incarnations of a daemon. */
  readonly pid: number
  readonly group: string
  sent: number
  quorate: boolean
  members: ReadonlySet<number>
  /** The last number received from each sender, and the senders for which a gap or a departure has been reported. */
  readonly received: Map<number, number>
  readonly gapAllowed: Set<number>
}

/** No real client has this number. */
const client = 1_000_000
/** A client counts as recovered with at most this many of its own messages undelivered. */
const maxInFlight = 2

export function runSatelliteClients(world: World, spec: Spec): SatelliteClients {
  const { clock, satellites, setup } = world
  if (!setup.satellites) return { problem: () => undefined, orphan: () => undefined }
  const { groupSize, speakEvery } = setup.satellites
  const machines = [...satellites, ...(world.sites[0]?.machines ?? [])]
  const groups = Math.ceil(satellites.length / groupSize)
  const groupOf = new Map(machines.map((one, i) => [one, `group-${i % groups}`]))
  const clients = new Map<Process, Client>()
  const monitor = watchers([{ name: 'Bonds' }], spec)
  let starts = 0

  function sendNext(process: Process, state: Client): void {
    const { machine, host, daemon, terminating } = process
    if (daemon && !terminating) {
      if (state.sent === 0 && state.members.size === 0)
        host?.sendSignal(rec({ kind: 'CpgJoin', client, group: state.group, pid: state.pid }))
      else host?.sendSignal(rec({ kind: 'CpgMcast', client, body: String(state.sent + 1), size: 8 }))
    }
    const ms = daemon ? machine.r.between(1, 2 * speakEvery) : 10
    clock.at(clock.now() + ms, () => whenRunning(process, () => sendNext(process, state)))
  }
  function deliver({ name }: Machine, state: Client, { pid, node, parts }: CpgDeliver): void {
    const [last, number] = [state.received.get(pid), Number(parts.items[0])]
    const text = `${name} gets message ${number} of node ${node} after its message ${last}`
    if (last !== undefined && number <= last) violate(world, 'deliveredOnce', text)
    if (last !== undefined && number > last + 1 && !state.gapAllowed.has(pid)) violate(world, 'gapReported', text)
    state.received.set(pid, number)
    state.gapAllowed.delete(pid)
  }
  function handlerFor({ machine }: Process, state: Client, kind: string): ((signal: Named) => void) | undefined {
    switch (kind) {
      case 'CpgAnswer':
        return signal => void (state.members.size > 0 && (signal as CpgAnswer).result === 'Ok' && state.sent++)
      case 'CpgDeliver':
        return signal => deliver(machine, state, signal as CpgDeliver)
      case 'CpgConfchg':
        return signal => {
          const { members, left } = signal as CpgConfchg
          state.members = new Set(members.items.map(one => one.pid))
          for (const { pid } of left) state.gapAllowed.add(pid)
        }
      case 'Missed':
        return () => {
          for (const pid of state.received.keys()) state.gapAllowed.add(pid)
        }
      case 'QuorumForwarded':
        return signal => {
          state.quorate = (signal as QuorumForwarded).verdict.quorate
        }
      case 'Attached':
      case 'Reached':
        return signal => {
          // With thousands of satellites, this monitor would dominate the run time.
          if (satellites.length <= groupSize * 10) monitor.sendSignal(signal, machine.nodeid)
          const broken = monitor.broken()
          if (broken) violate(world, broken.property, `${machine.name} goes back in the order (${broken.site})`)
        }
      default:
        return undefined
    }
  }

  world.observers.push({
    started: process => {
      const group = process.unit === 'node' ? groupOf.get(process.machine) : undefined
      if (group === undefined) return
      const state: Client = {
        pid: ++starts,
        group,
        sent: 0,
        quorate: false,
        members: new Set(),
        received: new Map(),
        gapAllowed: new Set(),
      }
      clients.set(process, state)
      sendNext(process, state)
    },
    exited: process => clients.delete(process) && monitor.crash(process.machine.nodeid),
    handlerFor: (process, kind) => clients.get(process) && handlerFor(process, clients.get(process) as Client, kind),
  })

  function problem(): string | undefined {
    const sizes = new Map<string, number>()
    for (const { group } of clients.values()) sizes.set(group, (sizes.get(group) ?? 0) + 1)
    const alive = new Set([...clients.values()].map(one => one.pid))
    for (const machine of machines) {
      const state = clients.get(machine.processes.get('node') as Process)
      if (!state) return `${machine.name} does not run`
      if (satellites.includes(machine) && !state.quorate) return `${machine.name} is not quorate`
      if (state.members.size !== sizes.get(state.group) || [...state.members].some(pid => !alive.has(pid)))
        return `${machine.name} sees ${state.members.size} members in its group of ${sizes.get(state.group)}`
      if (state.sent - (state.received.get(state.pid) ?? 0) > maxInFlight)
        return `the messages of ${machine.name} do not come back`
    }
    return undefined
  }

  function orphan(): string | undefined {
    // `recovers` checks that a partition does not wait for its authority without need.
    if (!world.sites[0]?.machines.some(one => isRunning(one, 'node') && isQuorate(one) && !awaitsAuthority(one)))
      return undefined
    const found = satellites.find(
      one => isRunning(one, 'node') && !clients.get(one.processes.get('node') as Process)?.quorate,
    )
    return found && `${found.name} has no parent with quorum`
  }
  return { problem, orphan }
}
