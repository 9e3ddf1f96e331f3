import type { CpgAnswer, CpgConfchg, CpgDeliver } from '../../../gen/cpg.ts'
import type { QuorumForwarded } from '../../../gen/satellite/satellite.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import { watchers } from '../sim-monitors.ts'
import { isQuorate } from './daemon-state.ts'
import type { Spec } from './daemons.ts'
import { whenRunning } from './system.ts'
import { type Machine, type Process, runs, violate, type World } from './world.ts'

export const satelliteMonitors = ['Bonds']

/** One client of process groups on each satellite and parent, which counts aloud and checks what it hears. */
export interface SatelliteClients {
  /** What is still amiss, once all faults are over. */
  readonly amiss: () => string | undefined
  /** A satellite without a parent, although it runs and a parent has quorum. Drains are no excuse. */
  readonly orphan: () => string | undefined
}

interface Client {
  /** Tells the starts of a daemon apart. */
  readonly pid: number
  readonly group: string
  said: number
  quorate: boolean
  members: ReadonlySet<number>
  /** By sender the last number, and the senders after which a gap has been reported. */
  readonly heard: Map<number, number>
  readonly excused: Set<number>
}

/** No real client has this number. */
const client = 1_000_000
/** So many of its own messages may be under way when a client counts as recovered. */
const mostUnheard = 2

export function runSatelliteClients(world: World, spec: Spec): SatelliteClients {
  const { clock, satellites, setup } = world
  if (!setup.satellites) return { amiss: () => undefined, orphan: () => undefined }
  const { groupSize, speakEvery } = setup.satellites
  const machines = [...satellites, ...(world.sites[0]?.machines ?? [])]
  const groups = Math.ceil(satellites.length / groupSize)
  const groupOf = new Map(machines.map((one, i) => [one, `group-${i % groups}`]))
  const clients = new Map<Process, Client>()
  const bonds = watchers([{ name: 'Bonds' }], spec)
  let starts = 0

  function speak(process: Process, me: Client): void {
    const { machine, host, daemon, leaving } = process
    if (daemon && !leaving) {
      if (me.said === 0 && me.members.size === 0)
        host?.sendSignal(rec({ kind: 'CpgJoin', client, group: me.group, pid: me.pid }))
      else host?.sendSignal(rec({ kind: 'CpgMcast', client, body: String(me.said + 1), size: 8 }))
    }
    const ms = daemon ? machine.r.between(1, 2 * speakEvery) : 10
    clock.at(clock.now() + ms, () => whenRunning(process, () => speak(process, me)))
  }
  function deliver({ name }: Machine, me: Client, { pid, node, parts }: CpgDeliver): void {
    const [last, number] = [me.heard.get(pid), Number(parts.items[0])]
    const text = `${name} gets message ${number} of node ${node} after its message ${last}`
    if (last !== undefined && number <= last) violate(world, 'deliveredOnce', text)
    if (last !== undefined && number > last + 1 && !me.excused.has(pid)) violate(world, 'gapReported', text)
    me.heard.set(pid, number)
    me.excused.delete(pid)
  }
  function handlerFor({ machine }: Process, me: Client, kind: string): ((signal: Named) => void) | undefined {
    switch (kind) {
      case 'CpgAnswer':
        return signal => void (me.members.size > 0 && (signal as CpgAnswer).result === 'Ok' && me.said++)
      case 'CpgDeliver':
        return signal => deliver(machine, me, signal as CpgDeliver)
      case 'CpgConfchg':
        return signal => {
          const { members, left } = signal as CpgConfchg
          me.members = new Set(members.items.map(one => one.pid))
          for (const { pid } of left) me.excused.add(pid)
        }
      case 'Missed':
        return () => {
          for (const pid of me.heard.keys()) me.excused.add(pid)
        }
      case 'QuorumForwarded':
        return signal => {
          me.quorate = (signal as QuorumForwarded).verdict.quorate
        }
      case 'Attached':
      case 'Reached':
        return signal => {
          // Thousands of satellites in one monitor would cost more than all else.
          if (satellites.length <= groupSize * 10) bonds.sendSignal(signal, machine.nodeid)
          const broken = bonds.broken()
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
      const me: Client = {
        ...{ pid: ++starts, group, said: 0, quorate: false },
        ...{ members: new Set(), heard: new Map(), excused: new Set() },
      }
      clients.set(process, me)
      speak(process, me)
    },
    exited: process => clients.delete(process) && bonds.crash(process.machine.nodeid),
    handlerFor: (process, kind) => clients.get(process) && handlerFor(process, clients.get(process) as Client, kind),
  })

  function amiss(): string | undefined {
    const sizes = new Map<string, number>()
    for (const { group } of clients.values()) sizes.set(group, (sizes.get(group) ?? 0) + 1)
    const alive = new Set([...clients.values()].map(one => one.pid))
    for (const machine of machines) {
      const me = clients.get(machine.processes.get('node') as Process)
      if (!me) return `${machine.name} does not run`
      if (satellites.includes(machine) && !me.quorate) return `${machine.name} is not quorate`
      if (me.members.size !== sizes.get(me.group) || [...me.members].some(pid => !alive.has(pid)))
        return `${machine.name} sees ${me.members.size} members in its group of ${sizes.get(me.group)}`
      if (me.said - (me.heard.get(me.pid) ?? 0) > mostUnheard) return `the messages of ${machine.name} do not come back`
    }
    return undefined
  }

  function orphan(): string | undefined {
    if (!world.sites[0]?.machines.some(one => runs(one, 'node') && isQuorate(one))) return undefined
    const found = satellites.find(
      one => runs(one, 'node') && !clients.get(one.processes.get('node') as Process)?.quorate,
    )
    return found && `${found.name} has no parent with quorum`
  }
  return { amiss, orphan }
}
