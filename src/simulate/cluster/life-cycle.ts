import { isIP } from 'node:net'
import type { Planned } from '../../../gen/cluster/messages.ts'
import type { TurnedAway } from '../../../gen/cluster/replication/introductions.ts'
import type { NodeConf } from '../../formats/corosync-conf.ts'
import { nameIn } from '../../runtime/resources/cluster.ts'
import { clusterAt, replicatorAt } from './daemon-state.ts'
import { foreignResource } from './foreign-state.ts'
import { request, whenRunning } from './hosts/system.ts'
import type { Fault } from './schedule.ts'
import {
  endProcess,
  folders,
  type Machine,
  type Process,
  report,
  type Site,
  setPower,
  violate,
  type World,
} from './world.ts'

/** The operator's procedures that add, remove, rename and replace a node. Each begins at any moment, whatever is down then. */
export interface LifeCycle {
  /** Queues the procedure, if the fault is one. */
  readonly request: (fault: Fault) => void
  /** To be called at each tick. */
  readonly advance: () => void
  readonly isBusy: () => boolean
}

/** It exceeds the startup wait, which each attempt begins again. */
const retryMs = 30_000
const reloadRetryMs = 5000

/** Yields until the next tick. */
type Procedure = Generator<void, void>

export function runLifeCycle(world: World): LifeCycle {
  const site = world.sites[0] as Site
  const queue: Procedure[] = []
  const unused = new Set(world.machines.filter(one => one.retired))
  /** A machine that has lost its id while it may still run resources. */
  let abandoned: Machine | undefined
  /** The machine that will start with the folder of a cluster that has this one's corosync.conf. */
  let twin: string | undefined
  /** No other folder had a home then, so the twin's looks like the one disk that has survived. */
  let isTwinUnopposed = false
  /** The daemons that have yet to accept the latest corosync.conf. */
  const outdated = new Set<Process>()
  let reloadedAt = 0
  const entryOf = ({ nodeid, name }: Machine): NodeConf => ({ id: nodeid, name, address: `10.0.1.${nodeid}`, votes: 1 })

  function* until(condition: () => boolean): Procedure {
    while (!condition()) yield
  }

  function writeFiles(machines: readonly Machine[]): void {
    const { totem } = site.currentConf
    const configVersion = (totem.configVersion ?? 0) + 1
    site.currentConf = { ...site.currentConf, totem: { ...totem, configVersion }, nodes: machines.map(entryOf) }
    reload()
  }

  function reload(): void {
    for (const { processes } of site.machines) {
      const process = processes.get('node')
      if (process) outdated.add(process)
    }
    reloadOutdated()
  }

  function reloadOutdated(): void {
    reloadedAt = world.clock.now()
    for (const process of outdated)
      if (!process.alive) outdated.delete(process)
      else
        request(world, process.machine, 'node', { do: 'reload' }).then(
          () => outdated.delete(process),
          () => undefined,
        )
  }

  /** The operator repeats a reload that was refused, until its obstacle has gone. */
  function* finishReloads(): Procedure {
    while ([...outdated].some(one => one.alive)) {
      if (world.clock.now() - reloadedAt >= reloadRetryMs) reloadOutdated()
      yield
    }
  }

  function install(machine: Machine, folder: 'empty' | 'copied'): void {
    if (folder === 'empty') for (const one of world.observers) one.startsEmpty?.(machine)
    unused.delete(machine)
    machine.retired = false
    site.rewired.set(entryOf(machine).address, machine)
  }

  /** From now on the checks take the machine for the node with its id. */
  function commission(machines: readonly Machine[]): void {
    const before = site.machines.splice(0, site.machines.length, ...machines)
    for (const machine of machines.filter(one => !before.includes(one)))
      for (const one of world.observers) one.commissioned?.(machine)
  }

  /** Waits until no daemon expects resources on the machine, and then unplugs it. */
  function* awaitRelease(old: Machine): Procedure {
    const isRemembered = (by: Machine): boolean => replicatorAt(by)?.witnessed.get(old.nodeid)?.name === old.name
    // The operator does not switch an abandoned machine off before the cluster has decided to do without it.
    const isUndecided = (): boolean =>
      old === abandoned && old.on && !site.machines.some(one => replicatorAt(one)?.established)
    yield* until(() => !old.processes.has('node') && !site.machines.some(isRemembered) && !isUndecided())
    setPower(world, old, false)
  }

  function* shutDown(old: Machine): Procedure {
    old.retired = true
    yield* until(() => old.processes.get('node')?.daemon !== undefined || !old.processes.has('node'))
    const process = old.processes.get('node')
    if (process && !process.terminating) {
      process.terminating = true
      whenRunning(process, () => process.daemon?.stop())
    }
    yield* awaitRelease(old)
  }

  function* succeed(old: Machine, next: Machine, { kind, action }: Fault): Procedure {
    const machines = site.machines.map(one => (one === old ? next : one))
    if (action === 'hastily') {
      old.retired = true
      endProcess(world, old.processes.get('node'))
      abandoned = old
    } else yield* shutDown(old)
    if (kind === 'rename-node') next.disk.copyFrom(old.disk, folders.node)
    else for (const one of world.observers) one.stateLost?.(old, 'node')
    writeFiles(machines)
    install(next, kind === 'rename-node' ? 'copied' : 'empty')
    if (abandoned) yield* awaitRelease(old)
    abandoned = undefined
    commission(machines)
    reload()
  }

  function* carryOut(fault: Fault): Procedure {
    const old = site.machines.find(one => fault.on.includes(one.name))
    const next = [...unused].find(one => one.name === fault.subject)
    const others = site.machines.filter(one => one !== old)
    report(world, site.machines[0] as Machine, { kind: 'Interfered' })
    world.log('operator', `begins ${fault.kind}`)
    if (fault.kind === 'add-node' && next && site.machines.every(one => one.nodeid !== next.nodeid)) {
      install(next, 'empty')
      commission([...site.machines, next])
      writeFiles(site.machines)
    } else if (fault.kind === 'remove-node' && old && others.length >= 3) {
      yield* shutDown(old)
      for (const one of world.observers) one.stateLost?.(old, 'node')
      commission(others)
      writeFiles(others)
    } else if (fault.kind !== 'add-node' && old && next?.nodeid === old.nodeid) yield* succeed(old, next, fault)
    yield* finishReloads()
  }

  function checkPlan(machine: Machine, { cluster }: Planned): void {
    const { nodeid, name } = machine
    if (isIP(name) === 0 && cluster.hosts.has(nodeid) && nameIn(cluster, nodeid) !== name)
      violate(world, 'oneNodeEach', `${name} acts as ${nameIn(cluster, nodeid)}`)
    if (
      cluster.cib.quorate &&
      !isTwinUnopposed &&
      cluster.cib.resources.items.some(one => one.name === foreignResource)
    )
      violate(world, 'ownCibOnly', `${name} acts on the CIB of another cluster`)
  }

  /** A node that was turned away stays down until the operator tries again. */
  function awaitOperator(machine: Machine, { node }: TurnedAway): void {
    if (node !== machine.nodeid) return
    machine.isTurnedAway = true
    machine.notBefore.node = world.clock.now() + retryMs
  }

  world.observers.push({
    // Empty folders may found a cluster that has no record of the abandoned machine.
    stateLost: machine => {
      if (abandoned && machine.nodeid !== abandoned.nodeid) setPower(world, abandoned, false)
    },
    started: ({ machine }) => {
      machine.isTurnedAway = false
      if (machine.name !== twin) return
      twin = undefined
      isTwinUnopposed = site.machines.every(one => one === machine || replicatorAt(one)?.home === null)
    },
    handlerFor: ({ machine }, kind) => {
      if (kind === 'TurnedAway') return signal => awaitOperator(machine, signal as TurnedAway)
      return kind === 'Planned' && clusterAt(machine) ? signal => checkPlan(machine, signal as Planned) : undefined
    },
  })
  return {
    request: fault => {
      if (fault.kind === 'state-foreign' && fault.action === 'twin') [twin] = fault.on
      if (fault.kind.endsWith('-node')) queue.push(carryOut(fault))
    },
    advance: () => {
      if (queue[0]?.next().done) queue.shift()
    },
    isBusy: () => queue.length > 0,
  }
}
