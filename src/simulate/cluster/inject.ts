import { isWithdrawable } from '../../../gen/cluster/agent-order.ts'
import type { Execute } from '../../../gen/cluster/messages.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import { doubt } from './conditions.ts'
import { plantForeignState } from './foreign-state.ts'
import { pauseMachine, stopProcess } from './hosts/pauses.ts'
import { whenRunning } from './hosts/system.ts'
import type { Operator } from './operator.ts'
import { editMembers } from './registry-files.ts'
import { type Fault, faultText, triggers } from './schedule.ts'
import {
  endProcess,
  folders,
  type Instance,
  type Machine,
  memberOf,
  type Process,
  setInstance,
  setPower,
  type World,
} from './world.ts'

/** A fault whose trigger does not come within this time begins without it. */
const triggerTimeout = 15_000

/** Calls `begin` for each fault when it is due, with the machine that it is aimed at. */
export function whenDue(world: World, faults: readonly Fault[], begin: (fault: Fault) => void): void {
  const { clock, observers } = world
  const armed = new Set<Fault>()
  for (const fault of faults) {
    clock.at(fault.at, () => armed.add(fault))
    clock.at(fault.at + (fault.when ? triggerTimeout : 0), () => armed.delete(fault) && begin(aimed(world, fault)))
  }
  function fire(machine: Machine, kind: string, signal: Named): void {
    const { job } = signal as Partial<Execute>
    // The agent of a start or promotion begins only with `BeginCall`.
    const begins = job && isWithdrawable(job.task) === (kind === 'BeginCall')
    const task = !begins ? undefined : job.task === 'monitor' && job.interval === 0 ? 'probe' : job.task
    for (const fault of armed)
      if ((fault.when === kind || fault.when === task) && fault.when && armed.delete(fault))
        clock.at(clock.now(), () => begin(aimed(world, fault, machine)))
  }
  observers.push({
    handlerFor: ({ machine }, kind) =>
      kind in triggers || kind === 'BeginCall' ? signal => fire(machine, kind, signal) : undefined,
  })
}

function aimed(world: World, { aim, ...fault }: Fault, emitter?: Machine): Fault {
  const given = world.machines.find(one => one.name === fault.on[0])
  if (!aim || !given?.site) return fault
  const held = (one: Machine): Instance | undefined => one.resources.get(fault.subject ?? '')
  const tests = {
    emitter: [(one: Machine) => one === emitter],
    peer: [(one: Machine) => one !== emitter],
    // Half of the faults prefer the promoted instance of a clone.
    holder: [(one: Machine) => held(one)?.promoted && given.index % 2 === 0, held],
    primary: [(one: Machine) => held(one)?.promoted, held],
  }[aim]
  const candidates = [given, ...given.site.machines]
  const [found = given] = tests.flatMap(test => candidates.filter(test))
  return { ...fault, on: [found.name] }
}

/** Begins a fault and returns a function that ends it. Many kinds act only through `world.faults`, which disks, clocks and agents read. */
export function inject(world: World, operator: Operator, fault: Fault): () => void {
  world.log('schedule', faultText(fault))
  world.faults.add(fault)
  const site = world.sites.find(one => one.machines.some(({ name }) => fault.on.includes(name)))
  if (fault.kind === 'reload' && site?.otherConf)
    site.currentConf = site.currentConf === site.conf ? site.otherConf : site.conf
  const ends = [...world.machines, ...world.satellites]
    .filter(one => fault.on.includes(one.name))
    .map(one => begin(world, operator, fault, one))
  applyNetworkFaults(world)
  return () => {
    if (!world.faults.delete(fault)) return
    world.pastFaults.set(fault, world.clock.now())
    if (fault.ms !== 0) world.log('schedule', `end of ${faultText(fault)}`)
    applyNetworkFaults(world)
    for (const end of ends) end?.()
  }
}

function begin(world: World, operator: Operator, fault: Fault, machine: Machine): (() => void) | undefined {
  const { kind, unit = 'node', subject = '', amount = 0 } = fault
  const process = (unit === 'booth' ? memberOf(machine) : machine).processes.get(unit)
  switch (kind) {
    case 'power-off':
      return void setPower(world, machine, false)
    case 'kill':
      return void endProcess(world, process)
    case 'sigterm':
      return void terminate(process)
    case 'no-controller':
      terminate(process)
      return () => void (machine.processes.get('node')?.lacksController && terminate(machine.processes.get('node')))
    case 'sigstop':
      return stopProcess(world, process)
    case 'pause':
      return pauseMachine(world, machine, fault.action)
    case 'state-lost':
    case 'state-stale':
    case 'state-torn':
      endProcess(world, process)
      if (kind === 'state-torn') machine.disk.tear(folders[unit])
      else machine.disk.restore(folders[unit], kind === 'state-lost' ? -1 : world.clock.now() - 1000 * amount)
      // The fifth guarantee does not cover a resource whose record is replaced by that of an earlier definition.
      if (kind === 'state-stale')
        for (const [name, change] of machine.definitions) if (change > 0) doubt(world, machine, name, 'action')
      if (kind === 'state-lost') machine.sockets.delete(unit)
      for (const one of world.observers) one.stateLost?.(machine, unit, kind === 'state-stale' ? 'older' : undefined)
      return undefined
    case 'state-foreign':
      return void plantForeignState(world, machine, fault.action === 'twin')
    case 'edit-members':
      return void editMembers(world, machine, fault)
    case 'reload':
      return process && void whenRunning(process, () => void process.daemon?.reload())
    case 'move-satellites': {
      const steering = rec(
        fault.action === 'drain' ? { kind: 'DrainParent', parent: machine.nodeid } : { kind: 'Rebalance' },
      )
      const steer = (steering: object) =>
        process?.host?.sendSignal(rec({ kind: 'SteerSatellites', request: 0, steering }))
      if (process) whenRunning(process, () => steer(steering))
      return () => process && whenRunning(process, () => steer(rec({ kind: 'UndrainParent', parent: machine.nodeid })))
    }
    case 'resource-dies': {
      const instance = machine.resources.get(subject)
      if (!instance) return undefined
      const isActedOn = [...machine.agents].some(one => !one.recurring)
      if (fault.ms && !instance.failed && !isActedOn)
        machine.revivals.set(subject, { at: world.clock.now() + fault.ms, instance })
      doubt(world, machine, subject, 'monitor')
      return void setInstance(world, machine, subject, undefined)
    }
    default:
      return operator.command(fault, machine)
  }
}

/** A second signal means "exit at once", which `kill` covers. */
function terminate(process: Process | undefined): void {
  if (!process || process.terminating) return
  process.terminating = true
  whenRunning(process, () => process.daemon?.stop())
}

function applyNetworkFaults({ net, faults, machines }: World): void {
  net.reach.heal()
  for (const { kind, on } of faults)
    for (const from of machines)
      for (const to of machines) {
        const partitioned = kind === 'partition' && on.includes(from.name) !== on.includes(to.name)
        if (partitioned || (kind === 'one-way-cut' && on[0] === from.name && on[1] === to.name))
          net.reach.cut(from.index, to.index)
      }
}
