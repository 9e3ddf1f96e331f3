import path from 'node:path'
import { codes } from '../../../runtime/resources/agents/operation.ts'
import type { Program } from '../../../runtime/resources/agents/program.ts'
import { serialOf } from '../cib.ts'
import { confirm, countGoodMonitor, doubt, forgetDefinition, isDoubted } from '../conditions.ts'
import { attributeAt } from '../daemon-state.ts'
import { recordPrimary } from '../replicas.ts'
import { type Fault, isAgentFault } from '../schedule.ts'
import {
  faultOn,
  type Instance,
  type Machine,
  type Process,
  report,
  setInstance,
  violate,
  type World,
} from '../world.ts'
import { writeState } from './agent-writes.ts'
import { addressedBy } from './parameters.ts'
import { request } from './system.ts'

/** An agent's process. It yields the duration of each step in milliseconds, or an answer that it waits for. It returns its exit code and output. */
export type Steps = Generator<number | Promise<unknown>, { readonly code: number; readonly output?: string }>

export interface Behaviour {
  readonly recurring: boolean
  readonly onlyReads: boolean
  readonly faultyResource?: string | undefined
  readonly instance?: string | undefined
  readonly isStop?: boolean
  readonly isProbe?: boolean
  readonly steps: Steps
  /** Called if the agent is killed or cancelled, or times out. */
  readonly interrupted?: (timedOut: boolean) => void
  /** Called if the agent has died with its daemon. */
  readonly abandoned?: () => void
}

const runningPromoted = 8
const failedPromoted = 9
const lsbStopped = 3
const hangPollMs = 1000
const roleTasks = ['start', 'stop', 'promote', 'demote', 'migrate_from']
/** A fault that targets the action on the right also affects the action on the left. */
const faultActions: Readonly<Record<string, string>> = {
  migrate_to: 'stop',
  migrate_from: 'start',
  'reload-agent': 'start',
}

/** The instances whose service continues the action of a dead agent, until a stop or a demotion begins. */
const unattended = new WeakMap<Machine, Map<string, symbol>>()

function completeLater(world: World, machine: Machine, resource: string, task: string): void {
  const [all, token, { bootedAt }] = [unattended.get(machine) ?? new Map(), Symbol(), machine]
  unattended.set(machine, all.set(resource, token))
  world.clock.at(world.clock.now() + machine.r.between(200, 5000), () => {
    if (all.get(resource) !== token || !machine.on || machine.paused || machine.bootedAt !== bootedAt) return
    if (task === 'start' ? !machine.resources.has(resource) : machine.resources.has(resource))
      setInstance(world, machine, resource, { promoted: task === 'promote', failed: false })
  })
}

/** An OCF agent, an init script or systemctl. Any other program, such as an alert agent, just succeeds. */
export function resourceAgent(world: World, daemon: Process, { file, args, env }: Program, timeout: number): Behaviour {
  const { machine } = daemon
  const [action = '', unit = path.basename(file)] = args
  const instance = env.OCF_RESOURCE_INSTANCE
  const resource = instance ?? [...(machine.site?.primitives ?? [])].find(([, one]) => one.agent === unit)?.[0]
  const isStatus = action === 'status' || action === 'is-active'
  const recurring = isStatus || Number(env.OCF_RESKEY_CRM_meta_interval) > 0
  const primitive = resource?.split(':')[0]
  const task = isStatus ? 'monitor' : action
  const fault = [...world.faults].find(
    one =>
      isAgentFault(one) &&
      one.on.includes(machine.name) &&
      one.action === (task === 'monitor' && !recurring ? 'probe' : (faultActions[task] ?? task)) &&
      (one.subject ?? primitive) === primitive,
  )
  const began = world.clock.now()
  const target = machine.site?.machines.find(one => one.name === env.OCF_RESKEY_CRM_meta_migrate_target)
  const scoresAtStart = world.setup.agentsScore && machine.site?.primitives.get(primitive ?? '')?.promotable
  const setsScore = scoresAtStart || env.OCF_RESKEY_sets_score
  let [waitsForDaemon, hasBegun] = [false, false]

  /** After `migrate_to`, neither node's history alone shows where the resource runs. */
  function doubtAll(name: string): void {
    if (task !== 'notify' && task !== 'meta-data') doubt(world, machine, name, recurring ? 'monitor' : 'action')
    if (task === 'migrate_to' && target?.on) doubt(world, target, name, 'action')
  }

  /** A timeout is no failure of the resource if a running daemon has kept its agent waiting. */
  function interrupted(timedOut: boolean): void {
    const innocent = timedOut ? waitsForDaemon && !fault && machine.resumedAt < began : task === 'monitor'
    if (resource !== undefined && !innocent) doubtAll(resource)
  }

  function record(name: string, code: number): void {
    if (task === 'monitor' && fault?.kind !== 'agent-fails' && fault?.kind !== 'agent-missing') {
      if (recurring && (code === codes.ok || code === runningPromoted)) countGoodMonitor(world, machine, name)
    } else if (code !== codes.ok || task === 'migrate_to') doubtAll(name)
    else if (roleTasks.includes(task) || (task === 'reload-agent' && !isDoubted(machine, name)))
      confirm(world, machine, name)
  }

  // The daemon that has decided this may die before the agent begins.
  if (setsScore && task === 'promote') report(world, machine, { kind: 'PromotedByScore', resource })

  /** Only its daemon would end a hung agent. One that has outlived its daemon continues when the fault is over. */
  function* hang(): Generator<number, void> {
    while (daemon.alive || world.faults.has(fault as Fault)) yield hangPollMs
  }

  function* callTools(resource: string, code: number): Generator<number | Promise<unknown>, void> {
    waitsForDaemon = true
    if (env.OCF_RESKEY_records_primary && task === 'promote' && code === codes.ok) yield recordPrimary(world, machine)
    if (env.OCF_RESKEY_writes_in?.split(' ').includes(task) && (recurring || task !== 'monitor'))
      yield* writeState(world, machine, resource, task)
    if (env.OCF_RESKEY_sets_attribute && recurring) yield setAttribute(world, machine, `state-${primitive}`, '1')
    // A replica has no score until a monitor has seen it catch up, so an older one would get it promoted.
    const scoring = ['promote', 'demote', 'stop', ...(scoresAtStart ? ['start', 'monitor'] : [])]
    if (setsScore && (recurring || scoring.includes(task))) yield* setScore(world, machine, resource)
  }

  function* steps(): Steps {
    if (resource === undefined) return { code: codes.ok }
    if (action === 'meta-data') return { code: codes.ok, output: metadataOf(path.basename(file)) }
    const addressed =
      instance === undefined ? resource : addressedBy(world, machine, instance, task, { file, args, env })
    if (addressed === undefined) return { code: codes.notConfigured }
    if (addressed !== resource) return { code: yield* perform(world, machine, addressed, task, timeout) }
    if (!recurring) machine.revivals.delete(resource)
    if (task === 'stop' || task === 'demote') unattended.get(machine)?.delete(resource)
    hasBegun = true
    const definition = serialOf(`${file} ${env.OCF_RESKEY_simulated}`)
    if (instance !== undefined && !recurring) trackDefinition(world, machine, instance, task, definition)
    const code = yield* perform(world, machine, resource, task, timeout, fault, hang())
    if (task === 'reload-agent' && code === codes.ok) machine.definitions.set(resource, definition)
    record(resource, code)
    if (task === 'migrate_to' && !migrate(world, machine, resource, { target, began, code }))
      return { code: codes.generic }
    // A change of a reloadable parameter migrates along, and a stop on the target may have the new value.
    const arrival = task === 'migrate_to' ? target : task === 'migrate_from' ? machine : undefined
    const isReloadable = path.basename(file) === 'Reloading'
    if (isReloadable && arrival?.resources.has(resource) && arrival.definitions.get(resource) !== definition)
      forgetDefinition(world, arrival, resource)
    yield* callTools(resource, code)
    if (!isStatus || code === codes.ok) return { code, output: 'active' }
    // Init scripts and systemctl have no code for "failed, but still active" that the daemon would not interpret as stopped.
    return code === codes.notRunning ? { code: lsbStopped, output: 'inactive' } : { code: codes.noPermission }
  }
  return {
    recurring,
    onlyReads: task === 'monitor' || task === 'meta-data',
    instance: task === 'meta-data' ? undefined : instance,
    interrupted,
    abandoned: () => {
      if (hasBegun && resource && (task === 'start' || task === 'promote'))
        completeLater(world, machine, resource, task)
    },
    isStop: task === 'stop',
    isProbe: task === 'monitor' && !recurring,
    faultyResource: fault && primitive,
    steps: steps(),
  }
}

function metadataOf(agent: string): string {
  const parameters = '<parameters><parameter name="simulated" reloadable="1"/></parameters>'
  const actions = agent === 'Reloading' ? '<actions><action name="reload-agent"/></actions>' : ''
  return `<resource-agent name="simulated">${parameters}${actions}</resource-agent>`
}

/** A new value aborts the transition, which no dry run can foresee. */
function setAttribute(world: World, machine: Machine, name: string, value: string | null): Promise<unknown> {
  if (value !== attributeAt(machine, name)) report(world, machine, { kind: 'Interfered' })
  return request(world, machine, 'node', { do: 'attribute-set', name, value })
}

/** Sets the promotion score as `crm_master` does, and waits for the daemon's answer. */
function* setScore(world: World, machine: Machine, resource: string): Generator<Promise<unknown>, void> {
  const instance = machine.resources.get(resource)
  const isEligible = instance?.promoted || (instance && !faultOn(world, machine, 'replica-lags'))
  const value = isEligible ? String(instance.promoted ? 10 : 5) : null
  if (value) report(world, machine, { kind: 'ScoreRequested', resource, machine: machine.nodeid })
  // The agent also sets a dampened and a private attribute, as the ping and PAF agents do.
  for (const more of [
    { name: 'dampened', dampen: 2000 },
    { name: 'private', private: true },
  ])
    request(world, machine, 'node', { do: 'attribute-set', value, ...more }).catch(() => undefined)
  yield setAttribute(world, machine, `master-${resource}`, value)
}

/** Moves the resource regardless of the ring's state, sometimes even if the agent reports a failure. Returns whether it moved. */
function migrate(
  world: World,
  source: Machine,
  resource: string,
  { target, began, code }: { readonly target: Machine | undefined; readonly began: number; readonly code: number },
): boolean {
  const instance = source.resources.get(resource)
  // A reboot of the target breaks the connection.
  const connected = target?.on && target.bootedAt <= began
  if (!instance || !connected || (code !== codes.ok && source.r.chance(0.5))) return false
  const definition = source.definitions.get(resource)
  if (definition === undefined) target.definitions.delete(resource)
  else target.definitions.set(resource, definition)
  setInstance(world, source, resource, undefined)
  setInstance(world, target, resource, instance)
  return true
}

/** Checks that a resource is demoted and stopped with the agent and parameters of its start. Other calls would miss a real one. */
function trackDefinition(world: World, machine: Machine, resource: string, action: string, definition: number): void {
  const { definitions, resources, name } = machine
  const started = definitions.get(resource) ?? definition
  if (action === 'start') definitions.set(resource, definition)
  // The cluster may take the resource for running with the parameters of this probe from now on.
  if (action === 'monitor' && started !== definition) forgetDefinition(world, machine, resource)
  if ((action !== 'stop' && action !== 'demote') || !resources.has(resource) || started === definition) return
  const text = `${resource} on ${name} was started as in change ${started} and gets a ${action} as in ${definition}`
  violate(world, 'stoppedAsStarted', text)
}

/** A dead resource comes back only just before a monitor, because the guarantees do not cover a start that the cluster never sees. */
function revive(world: World, machine: Machine, resource: string): void {
  const revival = machine.revivals.get(resource)
  if (!revival || world.clock.now() < revival.at) return
  machine.revivals.delete(resource)
  setInstance(world, machine, resource, revival.instance)
}

/** A resource is active from the beginning of its start to the end of a successful stop, and likewise promoted from promote to demote. */
function* perform(
  world: World,
  machine: Machine,
  resource: string,
  action: string,
  timeout: number,
  { kind: fault, late }: Partial<Fault> = {},
  hanging: Iterable<number> = [],
): Generator<number, number> {
  const { r, resources } = machine
  const set = (now: Instance | undefined): void => setInstance(world, machine, resource, now)
  function begin(): void {
    const before = resources.get(resource)
    if (action === 'start' && !before) set({ promoted: false, failed: true })
    if (action === 'promote' && before) set({ promoted: true, failed: true })
  }
  if (!late) begin()
  if (fault === 'agent-hangs') yield* hanging
  yield fault === 'agent-slow'
    ? (timeout * r.between(30, 90)) / 100
    : r.between(5, action === 'monitor' || action === 'notify' ? 50 : 500)
  if (late) begin()
  if (fault === 'agent-fails') return codes.generic
  if (fault === 'agent-missing') return codes.notInstalled
  if (action === 'monitor') revive(world, machine, resource)
  const now = resources.get(resource)
  switch (action) {
    case 'monitor':
      if (!now) return codes.notRunning
      if (now.promoted) return now.failed ? failedPromoted : runningPromoted
      return now.failed ? codes.generic : codes.ok
    case 'stop':
      set(undefined)
      return codes.ok
    case 'start':
    case 'promote':
    case 'demote':
      if (!now) return codes.notRunning
      set({ promoted: now.promoted && action !== 'demote', failed: false })
      return codes.ok
    case 'migrate_from':
      return now ? codes.ok : codes.notRunning
    default:
      return codes.ok
  }
}
