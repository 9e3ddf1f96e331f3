import type { Cluster } from '../../../gen/cluster/messages.ts'
import { tags } from '../../../gen/tags.ts'
import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { configureNode, machineConfigs } from '../../runtime/control/configure.ts'
import type { Daemon, DaemonOptions } from '../../runtime/daemon/daemon.ts'
import type { System } from '../../runtime/daemon/system.ts'
import { combineListeners } from '../../runtime/groups/listeners.ts'
import type { Clock } from '../../runtime/host/clock.ts'
import { type Host, PortError } from '../../runtime/host/host.ts'
import { StoreError } from '../../runtime/host/store.ts'
import { startLive } from '../../runtime/node/live.ts'
import { clusterOf } from '../../runtime/resources/cluster.ts'
import { nodelistConfig } from '../../runtime/resources/nodes/nodelist.ts'
import { Stalled } from '../../runtime/resources/planning/deliveries.ts'
import type { Cib, Survey } from '../../runtime/tickets/cib.ts'
import { startMember } from '../../runtime/tickets/member.ts'
import { nodeCib } from '../../runtime/tickets/node-cib.ts'
import { UnreadableCluster } from '../../runtime/tickets/site.ts'
import type { RunHandler } from '../../runtime/tickets/ticket.ts'
import { controllerMachines, controllerParentMachines, corosyncMachines } from '../../spec-loader/stacks.ts'
import { doubt, forgetDefinition } from './conditions.ts'
import { withSeededKey } from './foreign-state.ts'
import { agentsOf } from './hosts/agents.ts'
import { type Connections, createConnections } from './hosts/connections.ts'
import { hasDelayedPlan, mustAbandonPlans, plannerOf, slowCostCheck } from './hosts/delays.ts'
import { systemOf } from './hosts/system.ts'
import { withPlanErrors } from './plan-errors.ts'
import { fileAt, registryHosts, registryPeers } from './registry-files.ts'
import { simulatedReplication } from './replication.ts'
import { membersIn, ringOptionsOf } from './ring-options.ts'
import { parentConfigOf, startSimulatedSatellite, withSatellites } from './satellites.ts'
import type { Unit } from './schedule.ts'
import { bothSupplies, memberResource, type Setup } from './setup.ts'
import {
  endProcess,
  faultOn,
  folders,
  type Machine,
  type Process,
  type Site,
  setInstance,
  setPower,
  violate,
  type World,
} from './world.ts'

/** Looks up a machine or monitor of the spec by name. */
export type Spec = (name: string) => AnyMachine
type Start = (process: Process) => Promise<Daemon>

const restartDelay = 5000
const corosyncFolder = '/var/lib/corosync'
const observedInputs = [tags.FenceAgentResult, tags.AgentExited, 'ParametersCompared']

/** Thrown when a configuration or an option of the simulation is invalid. */
export class ConfigurationError extends Error {}

/** Returns a function that boots the machines and starts the daemons that no fault keeps down, as firmware and systemd would. */
export function supervisor(world: World, spec: Spec): () => void {
  const connections = createConnections(world)
  const units = world.machines.flatMap(machine =>
    machine.units.map(unit => ({
      machine,
      unit,
      start:
        unit === 'node'
          ? ringNode(world, withPlanErrors(world, machine, spec), machine, connections)
          : boothMember(world, spec, machine),
    })),
  )
  const satellite: Start = process => {
    dropUnrecordedDefinitions(world, process.machine)
    return startSimulatedSatellite(world, spec, connections, process, optionsOf(world, process, new Map()))
  }
  for (const machine of world.satellites) units.push({ machine, unit: 'node', start: satellite })
  if (world.setup.booth?.floating) runFloating(world, spec)
  watchStalls(world)
  return () => {
    connections.check()
    // Marks the resource of a dead floating member as stopped, so that its monitor fails. An action in progress reports first.
    for (const one of world.setup.booth?.floating ? world.machines : [])
      if (!one.processes.has('booth') && one.resources.get(memberResource)?.failed === false) {
        doubt(world, one, memberResource, 'monitor')
        setInstance(world, one, memberResource, undefined)
      }
    const now = world.clock.now()
    for (const { machine, unit, start } of units) {
      if (!machine.on && !machine.retired && now >= machine.notBefore.boot && !faultOn(world, machine, 'power-off')) {
        if (machine.switchedOff.size === bothSupplies.length) machine.switchedOff.clear()
        setPower(world, machine, true)
      }
      const due = machine.on && !machine.paused && !machine.processes.has(unit) && now >= machine.notBefore[unit]
      if (due && !keptDown(world, machine, unit)) void runDaemon(world, machine, unit, start)
    }
  }
}

/** The plan may arrive between the halt and the exit, so the reason for a halt is noted at once. */
function watchStalls(world: World): void {
  const note = (process: Process): void => {
    process.wasStalledByPlan = hasDelayedPlan(process.machine) && !mustAbandonPlans(process.machine)
  }
  world.observers.push({
    handlerFor: (process, kind) => (kind === 'DeliveriesStalled' ? () => note(process) : undefined),
  })
}

/** A floating member starts and ends with its resource. */
function runFloating(world: World, spec: Spec): void {
  const starts = new Map(world.sites.flatMap(site => site.machines).map(one => [one, boothMember(world, spec, one)]))
  world.observers.push({
    role: (machine, resource, promoted, active) => {
      if (resource !== memberResource || promoted) return
      if (!active) endProcess(world, machine.processes.get('booth'))
      else void runDaemon(world, machine, 'booth', starts.get(machine) as Start)
    },
  })
}

export function keptDown({ faults }: World, { name, retired }: Machine, unit: Unit): boolean {
  return (
    retired === true ||
    [...faults].some(
      one => one.on.includes(name) && (one.kind === 'power-off' || (one.unit === unit && one.kind !== 'sigstop')),
    )
  )
}

async function runDaemon(world: World, machine: Machine, unit: Unit, start: Start): Promise<void> {
  const process: Process = { machine, unit, alive: true, stoppedFor: 0, receivers: new Map(), hangUps: new Set() }
  machine.processes.set(unit, process)
  for (const one of world.observers) one.started?.(process)
  let error: Error | undefined
  try {
    process.daemon = await start(process)
    process.exit = await process.daemon.ended
    error = process.host?.halted()
  } catch (thrown) {
    error = thrown as Error
  }
  if (!process.alive) return
  process.error = error
  world.log(machine.name, `[${unit} exits${error ? `: ${error.message}` : ''}]`)
  // The operator deletes a member's unusable state, as the error advises. A ring node has to recover unaided.
  if (error instanceof StoreError && unit === 'booth') machine.disk.restore(folders.booth, -1)
  else if (error && !isExcused(process, error)) violate(world, 'crash', `${unit} on ${machine.name}: ${error.message}`)
  if (error) machine.notBefore[unit] = world.clock.now() + restartDelay
  endProcess(world, process)
}

/** A daemon cannot start without its disk, and halts if its controller stands still. */
function isExcused({ host, wasStalledByPlan }: Process, error: Error): boolean {
  if (error instanceof Stalled) return wasStalledByPlan === true
  const isStarting = error instanceof PortError || (error.message.includes('EROFS') && !host?.halted())
  return isStarting || error instanceof UnreadableCluster
}

function optionsOf(
  world: World,
  process: Process,
  peers: ReadonlyMap<NodeId, Machine>,
): DaemonOptions & { readonly system: System } {
  const { machine, unit } = process
  const system = systemOf(world, process, peers)
  // A member opens its tickets in the order of its file.
  const tickets = unit === 'booth' ? (world.setup.booth?.conf.tickets.map(one => one.name) ?? []) : []
  return {
    folder: process.lacksController ? corosyncFolder : folders[unit],
    seed: machine.r.next(),
    system,
    ...(!process.lacksController && world.equip?.(process, system)),
    log: (event, text) => {
      if (!process.alive) return
      world.log(unit === 'node' ? machine.name : `${machine.name} booth`, text)
      if (event === 'internal') violate(world, 'crash', `${unit} on ${machine.name}: ${text}`)
    },
    observer: host => {
      const ticket = tickets.shift()
      process.host ??= host
      observeInputs(world, process, host)
      const watchers = world.observers.flatMap(one => one.stepsOf?.(process, host) ?? [])
      return {
        ...combineListeners(
          world.observers.map(one => ({ handlerFor: kind => one.handlerFor?.(process, kind, ticket) })),
        ),
        observe: step => {
          for (const watch of watchers) watch(step)
        },
      }
    },
  }
}

/** Listeners receive only the signals that machines emit, so the runtime's answers are shown to the observers on their way in. */
function observeInputs(world: World, process: Process, host: Host): void {
  const { sendSignal } = host
  const observed: Host['sendSignal'] = signal => {
    if (process.alive && observedInputs.includes(signal.kind))
      for (const one of world.observers) one.handlerFor?.(process, signal.kind)?.(signal)
    return sendSignal(signal)
  }
  Object.assign(host, { sendSignal: observed })
}

const firstCibs = new WeakMap<Site, Cluster>()

function ringNode(world: World, spec: Spec, machine: Machine, connections: Connections): Start {
  const site = machine.site as Site
  const { cib, machines } = site
  const keys = machine.r.fork(1)
  function compiled(conf: CorosyncConf): Cluster {
    const { cluster, diagnostics } = clusterOf(cib, 'CIB', membersIn(conf))
    if (!cluster) throw new ConfigurationError(diagnostics.map(one => one.message).join('; '))
    return cluster
  }
  if (!firstCibs.has(site)) firstCibs.set(site, compiled(site.conf))
  const first = firstCibs.get(site) as Cluster
  const isParent = world.satellites.length > 0 && machine.site === world.sites[0]
  const stack = isParent
    ? { name: 'CorosyncWhole', machines: controllerParentMachines.map(spec) }
    : { name: 'CorosyncController', machines: controllerMachines.map(spec) }
  const nodeFor = (conf: CorosyncConf): Node =>
    nodeOrThrow(
      configureNode(stack, machine.nodeid, {
        ...(isParent && { Parent: parentConfigOf(world) }),
        ...machineConfigs(conf),
        // The limits are low so that small CIBs reach them. With booth the window is not lowered: a stuck agent must not delay a ticket.
        ControllerWords: { largestPart: 2000 },
        Controller: {
          initial: withSeededKey(conf === site.conf ? first : compiled(conf), keys),
          takesProposals: world.setup.proposals === true,
          ...(!world.setup.booth && { window: 3 }),
        },
        Nodelist: nodelistConfig(conf, { id: machine.nodeid, name: machine.name }),
      }),
    )
  // A wrong configuration is reported before the run begins.
  if (!machine.retired) nodeFor(site.conf)
  return process => {
    if (faultOn(world, machine, 'no-controller')) process.lacksController = true
    const options = optionsOf(world, process, new Map(machines.map(one => [one.nodeid, one])))
    if (process.lacksController) {
      const corosync = { name: 'Corosync', machines: corosyncMachines.map(spec) }
      const node = nodeOrThrow(configureNode(corosync, machine.nodeid, machineConfigs(site.currentConf)))
      return startLive({ ...options, ...ringOptionsOf(world, site), node })
    }
    dropUnrecordedDefinitions(world, machine)
    const agents = agentsOf(world, process, options.system.clock)
    const system = isParent ? withSatellites(world, connections, process, options.system) : options.system
    const planner = plannerOf(world, process, system.clock)
    const [node, members] = [nodeFor(site.currentConf), membersIn(site.currentConf)]
    const checkCost = slowCostCheck(world, process, system.clock)
    return startLive({ ...options, ...ringOptionsOf(world, site), system, agents, planner, checkCost, node, members })
  }
}

/** A new daemon knows how a resource was started only if its predecessor's record has reached the disk. */
function dropUnrecordedDefinitions(world: World, machine: Machine): void {
  const { disk, definitions } = machine
  const file = `${folders.node}/active-resources.json`
  let names: unknown[] = []
  try {
    names = (JSON.parse(disk.read(file)) as { probe: { name: string } }[]).map(one => one.probe.name)
  } catch {
    // The file is missing or truncated.
  }
  for (const resource of definitions.keys()) if (!names.includes(resource)) forgetDefinition(world, machine, resource)
}

function boothMember(world: World, spec: Spec, machine: Machine): Start {
  const { floating: floats, tls, replicated, measures } = world.setup.booth as NonNullable<Setup['booth']>
  const listed = machine.site?.machines[0] ?? machine
  const hosts = registryHosts(world)
  const peers = registryPeers(world)
  const isSite = Boolean(machine.site)
  const sites = new Map([...hosts].flatMap(([host, { id, ip }]) => (host.site ? [[id as NodeId, ip as string]] : [])))
  const incarnations = machine.r.fork(2)
  return process => {
    const options = optionsOf(world, process, peers)
    const self = registryHosts(world).get(listed)?.id as NodeId
    const cib = nodeCib(folders.node, options.system)
    return startMember({
      ...options,
      self,
      conf: fileAt(world, listed),
      reread: async () => ({ conf: fileAt(world, listed) }),
      mode: {
        keeps: 'Registry',
        reports: isSite,
        watches: isSite,
        floating: floats && isSite,
      },
      machineOf: spec,
      drawIncarnation: () => incarnations.between(1, 2 ** 31 - 1),
      port: 9929,
      patience: () => 3000,
      registry: true,
      isSite,
      handler: handlerOf(world, listed, options.system.clock),
      ...(tls && { tls: { folder: '', port: 9930, beat: 1000 } }),
      ...(replicated && machine.site && { services: [simulatedReplication(spec, machine, self, sites)] }),
      ...(machine.site && { cib: () => (measures ? cib : understating(cib)) }),
    })
  }
}

function understating(cib: Cib): Cib {
  const survey = async (): Promise<Survey> => {
    const found = await (cib.survey as () => Promise<Survey>)()
    return found.measured ? { ...found, measured: { ...found.measured, needs: {} } } : found
  }
  return { ...cib, survey }
}

function handlerOf(world: World, machine: Machine, clock: Clock): RunHandler {
  return ({ signal }) =>
    new Promise(resolve => {
      signal.addEventListener('abort', () => resolve('killed'))
      if (!faultOn(world, machine, 'handler-hangs'))
        clock.after(machine.r.between(5, 500), () =>
          resolve(faultOn(world, machine, 'handler-fails') && 'exited with 1'),
        )
    })
}

function nodeOrThrow(configured: { readonly node: Node } | { readonly refused: readonly string[] }): Node {
  if ('refused' in configured) throw new ConfigurationError(configured.refused.join('; '))
  return configured.node
}
