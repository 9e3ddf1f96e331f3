import type { Named, NodeId } from '../../core/machine.ts'
import type { Random } from '../../core/random.ts'
import type { NodeStep } from '../../core/stack.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { ControlHandlers } from '../../runtime/control/control.ts'
import type { Daemon, DaemonOptions, Exit } from '../../runtime/daemon/daemon.ts'
import type { System } from '../../runtime/daemon/system.ts'
import type { Host } from '../../runtime/host/host.ts'
import type { Request } from '../../runtime/protocol/request.ts'
import type { Json } from '../../trace/values.ts'
import type { SimClock } from '../sim-clock.ts'
import type { SimNet } from '../sim-net.ts'
import type { CibFacts } from './cib.ts'
import type { Disk } from './hosts/disk.ts'
import type { Fault, Kind, Unit } from './schedule.ts'
import type { Setup, SiteSetup, Supply } from './setup.ts'

/** The true state of the simulated machines in one run, as opposed to the state that the daemons believe them to have. */
export interface World {
  /** Adds to the options of each daemon, for example so that it records its traces. */
  equip?: (process: Process, system: System) => Pick<DaemonOptions, 'storeLimit'> & { readonly system: System }
  /** The booth.conf of the last edit. */
  wantedBoothFile?: string
  readonly setup: Setup
  readonly clock: SimClock
  readonly net: SimNet
  readonly sites: readonly Site[]
  readonly machines: readonly Machine[]
  /** The nodes outside the ring. They are not in `machines`. A satellite has a site only if it runs that site's resources. */
  readonly satellites: readonly Machine[]
  /** The faults that are currently active. */
  readonly faults: Set<Fault>
  /** The faults that are over, each with the time of its end. */
  readonly pastFaults: Map<Fault, number>
  readonly observers: Observer[]
  readonly log: (source: string, text: string) => void
  /** The violation that has ended the run. */
  violation?: Violation
  /** The first violation of availability for each property and cause. They end no run, so they hide no violation of safety. */
  readonly lapses: Violation[]
  /** For a test that looks at what follows a violation: it does not end the run. */
  continues?: boolean
}

export interface Violation {
  readonly property: string
  /** The kind of situation, if the property distinguishes several. */
  readonly cause?: string
  readonly at: number
  readonly text: string
}

export interface Site extends SiteSetup, CibFacts {
  /** The corosync.conf on the nodes' disks. */
  currentConf: CorosyncConf
  readonly machines: Machine[]
  /** The addresses that spare machines have got. */
  readonly rewired: Map<string, Machine>
  /** The satellites that run this site's resources. */
  readonly remotes: Machine[]
}

export interface Machine {
  /** The position in `World.machines`. Satellites continue the numbering. */
  readonly index: number
  readonly name: string
  /** The arbitrator has no site, and its `nodeid` is 0. */
  readonly site: Site | undefined
  readonly nodeid: NodeId
  /** The daemons that start at boot. A floating booth member is not among them, since it runs as a cluster resource. */
  readonly units: readonly Unit[]
  /** The machine's own random number generator. */
  readonly r: Random
  readonly disk: Disk
  /** The records in memory-backed storage, by state folder. */
  readonly memory: Map<string, Map<string, string>>
  /** The speed of its clocks relative to true time. */
  readonly rate: number
  readonly processes: Map<Unit, Process>
  /** The active resources. They survive the exit of the daemon, but not a power loss. */
  readonly resources: Map<string, Instance>
  /**
   * For each OCF resource, the serial number of the CIB change that defined the agent and parameters of its start (see `definitionOf`).
   * The stop must use the same definition. A probe with another definition removes the entry, so that the stop is not checked.
   */
  readonly definitions: Map<string, number>
  /** What the cluster can know of each instance (see `conditions.ts`). */
  readonly health: Map<string, Health>
  /** Dead resources that run again from this time on, by themselves or started by hand, unless the cluster acts on them first. */
  readonly revivals: Map<string, { readonly at: number; readonly instance: Instance }>
  readonly agents: Set<RunningAgent>
  /** The power supplies that a fence device has switched off. The machine loses power when both are off. */
  readonly switchedOff: Set<Supply>
  /** The paths to its storage that a fence device has closed. The machine is isolated when both are. */
  readonly closedPaths: Set<Supply>
  /** The earliest time for the machine to boot, and for each daemon to start. */
  readonly notBefore: Record<Unit | 'boot', number>
  /** The units whose control socket file exists. The file remains when a daemon is killed. */
  readonly sockets: Set<Unit>
  /** Present at a site with sbd, once the machine has booted. */
  sbd?: Sbd
  /** It is a spare, or has left the cluster for good. It neither boots nor starts a daemon. */
  retired?: boolean
  /** Its last daemon was not admitted to the ring. */
  isTurnedAway?: boolean
  on: boolean
  bootedAt: number
  /** When an agent other than a recurring monitor last ended. */
  busyAt: number
  /** When a daemon last continued after SIGSTOP or a pause. */
  resumedAt: number
  /** Present while it is paused: the steps of its agents that wait for the end of that. */
  paused?: (() => void)[] | undefined
  /** The milliseconds that its clocks have missed in pauses since it booted. */
  stoodStill: { readonly monotonic: number; readonly wall: number; readonly suspended: number }
  lastPid: number
  /** The resources that were in a failed state when it last lost power. */
  failedAtPowerOff?: readonly string[]
  /** The name of its booth.conf in `registryFiles`, once an operator has edited it. */
  boothFile?: string
  /** The address of its member before a rebuild, or else the one that the member would have afterwards. */
  unusedAddress?: string
}

/** The sbd daemon of one machine, and its slot on the shared disk, with the timing of `spec/cluster/models/sbd.mu`. */
export interface Sbd {
  /** The daemon reads its slot and holds the watchdog open. */
  runs: boolean
  /** What the machine does when its daemon reads the slot. */
  message: (() => void) | undefined
  readAt: number
  fedAt: number
  /** Since when a majority could have heard that the operator has stopped the daemon. */
  announcedAt: number | undefined
}

interface Health {
  readonly hasFailed: boolean
  /** The number of monitors that must succeed before the instance counts as healthy. */
  readonly unconfirmed: number
}

export interface Instance {
  readonly promoted: boolean
  /** An action has failed or is incomplete. It counts as active. */
  readonly failed: boolean
}

export interface RunningAgent {
  readonly pid: number
  /** The daemon that has started it, and that it may outlive. */
  readonly parent: Process
  /** It is a monitor, a probe or a query of metadata. */
  readonly onlyReads: boolean
  readonly recurring: boolean
  /** The agent's resource, if a fault makes this action fail, run slowly or hang. */
  readonly faultyResource: string | undefined
  readonly isProbe: boolean
  /** The instance that it acts on. */
  readonly instance: string | undefined
  readonly timeout: number
  readonly kill: () => void
  /** It has stood still with its machine. */
  wasPaused?: true
}

/** One incarnation of a daemon. */
export interface Process {
  readonly machine: Machine
  readonly unit: Unit
  alive: boolean
  /** The callbacks that are deferred until SIGCONT. Present only while SIGSTOP or a pause has stopped the process. */
  stopped?: (() => void)[] | undefined
  /** When it was last stopped, and for how long it has been stopped before in all. */
  stoppedAt?: number
  stoppedFor: number
  awaitsSigcont?: boolean
  /** The process has received SIGTERM. */
  terminating?: true
  /** It runs the ring and quorum alone, as corosync does. */
  lacksController?: true
  /** Its controller stood still because a fault delayed its plan. */
  wasStalledByPlan?: boolean
  /** Present once the daemon has finished starting. */
  daemon?: Daemon
  /** Absent while the process runs, and if it was killed. */
  exit?: Exit
  /** The error at which it halted, or failed to start. */
  error?: Error | undefined
  /** The runtime that executes the daemon's state machines, or those of a member's ticket. */
  host?: Host
  control?: ControlHandlers | undefined
  /** The listeners of its sockets, by link. */
  readonly receivers: Map<number, (datagram: Datagram) => void>
  /** Callbacks that break the open connections to its control socket when the process ends. */
  readonly hangUps: Set<() => void>
}

export interface Datagram extends Named {
  readonly unit: Unit
  readonly link: number
  readonly source: string
  readonly bytes: Uint8Array
}

interface Observer {
  /** Returns a function that gets each step of this host. */
  readonly stepsOf?: (process: Process, host: Host) => (step: NodeStep) => void
  readonly power?: (machine: Machine) => void
  /** The machine was isolated or reconnected. */
  readonly isolation?: (machine: Machine) => void
  /** A resource became active or inactive. If `promoted` is true, `active` instead says whether it gained or lost the promoted role. */
  readonly role?: (machine: Machine, resource: string, promoted: boolean, active: boolean) => void
  readonly instance?: (machine: Machine, resource: string, now: Instance | undefined) => void
  /** Receives the ground truth, as signals of `spec/cluster/properties.mu` and `spec/cluster/disruptions.mu`. */
  readonly report?: (machine: Machine, signal: object) => void
  /** A spare machine has become a node of its site. */
  readonly commissioned?: (machine: Machine) => void
  readonly started?: (process: Process) => void
  readonly exited?: (process: Process) => void
  /** Returns the handler for this kind of signal from a daemon, if the observer has one. A member has a host for each `ticket`. */
  readonly handlerFor?: (process: Process, kind: string, ticket?: string) => ((signal: Named) => void) | undefined
  /** An operator, an agent or a member has sent a request to a control socket. */
  readonly requested?: (machine: Machine, unit: Unit, body: Request, answer: Promise<Json>) => void
  /** A state folder was lost or damaged. With `older`, it was replaced by an earlier copy of itself. */
  readonly stateLost?: (machine: Machine, unit: Unit, how?: 'older') => void
  /** A new machine is about to join a site without a state folder. */
  readonly startsEmpty?: (machine: Machine) => void
}

export const folders: Readonly<Record<Unit, string>> = { node: '/var/lib/muster', booth: '/var/lib/booth' }

/** The machine that runs the booth member of this machine's site, or else the site's first machine. */
export function memberOf(machine: Machine): Machine {
  const { machines = [machine] } = machine.site ?? {}
  return machines.find(one => one.processes.has('booth')) ?? (machines[0] as Machine)
}

export function faultOn(world: World, { name }: Machine, kind: Kind): Fault | undefined {
  for (const fault of world.faults) if (fault.kind === kind && fault.on.includes(name)) return fault
  return undefined
}

/** Whether the machine has a fault of one of these kinds, or has had one in the last `ms`. */
export function hadFault(world: World, { name }: Machine, kinds: readonly Kind[], ms: number): boolean {
  const isIt = ({ kind, on }: Fault): boolean => kinds.includes(kind) && on.includes(name)
  for (const fault of world.faults) if (isIt(fault)) return true
  for (const [fault, endedAt] of world.pastFaults) if (world.clock.now() - endedAt <= ms && isIt(fault)) return true
  return false
}

export function connected(world: World, a: Machine, b: Machine): boolean {
  const { reaches } = world.net.reach
  return (
    reaches(a.index, b.index) && reaches(b.index, a.index) && ![a, b].some(one => faultOn(world, one, 'packet-loss'))
  )
}

export function report(world: World, machine: Machine, signal: object): void {
  for (const one of world.observers) one.report?.(machine, signal)
}

/** What still holds if the scheduler proposes arbitrary actions. */
const gateProperties = ['once', 'oppositesApart', 'withQuorum', 'crash', 'livelock']

export function violate(world: World, property: string, text: string): void {
  if (world.violation || (world.setup.proposals && !gateProperties.includes(property))) return
  if (!world.continues) world.violation = { property, at: Math.round(world.clock.now()), text }
}

/** Records a violation of availability. */
export function noteLapse(world: World, property: string, cause: string, text: string): void {
  if (world.setup.proposals || world.lapses.some(one => one.property === property && one.cause === cause)) return
  world.log('oracle', `[${property} is violated: ${text}]`)
  world.lapses.push({ property, cause, at: Math.round(world.clock.now()), text })
}

/** `noNeedlessWait (last to act)` */
export function kindOf({ property, cause }: Pick<Violation, 'property' | 'cause'>): string {
  return cause === undefined ? property : `${property} (${cause})`
}

/** Whether the whole daemon has started, and has neither ended nor been stopped by SIGSTOP or a pause. */
export function isRunning(machine: Machine, unit: Unit): boolean {
  const process = machine.processes.get(unit)
  return process?.daemon !== undefined && !process.stopped && !process.lacksController
}

export function setInstance(world: World, machine: Machine, resource: string, now: Instance | undefined): void {
  const before = machine.resources.get(resource)
  if (now) machine.resources.set(resource, now)
  else machine.resources.delete(resource)
  for (const one of world.observers) one.instance?.(machine, resource, now)
  for (const promoted of [false, true]) {
    const has = (one: Instance | undefined): boolean => one !== undefined && (one.promoted || !promoted)
    if (has(before) === has(now)) continue
    world.log(machine.name, `[${resource} is ${has(now) ? '' : 'no longer '}${promoted ? 'promoted' : 'active'}]`)
    for (const one of world.observers) one.role?.(machine, resource, promoted, has(now))
  }
}

export function endProcess(world: World, process: Process | undefined): void {
  if (!process?.alive) return
  process.alive = false
  process.machine.processes.delete(process.unit)
  process.host?.stop(false)
  for (const hangUp of process.hangUps) hangUp()
  for (const one of world.observers) one.exited?.(process)
}

export function setPower(world: World, machine: Machine, on: boolean): void {
  if (machine.on === on) return
  machine.on = on
  world.log(machine.name, on ? '[boots]' : '[is off]')
  if (on) machine.bootedAt = world.clock.now()
  else {
    machine.paused = undefined
    machine.stoodStill = { monotonic: 0, wall: 0, suspended: 0 }
    for (const process of machine.processes.values()) endProcess(world, process)
    for (const agent of machine.agents) agent.kill()
    machine.resources.clear()
    const failed = [...machine.health].flatMap(([name, { hasFailed }]) => (hasFailed ? [name] : []))
    machine.failedAtPowerOff = [
      ...failed,
      ...(machine.failedAtPowerOff ?? []).filter(name => !machine.health.has(name)),
    ]
    machine.health.clear()
    machine.revivals.clear()
    machine.memory.clear()
    machine.disk.losePower()
  }
  for (const one of world.observers) one.power?.(machine)
}
