import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { LeaseExpired } from '../../../gen/cluster/leases.ts'
import type { ApplyRequest, Cluster, Loaded } from '../../../gen/cluster/messages.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import { reporting, tryToReport } from '../daemon/reporting.ts'
import { answering, type Handlers, type Service } from '../daemon/service.ts'
import { realSystem, type System } from '../daemon/system.ts'
import { combineListeners, type Listener } from '../groups/listeners.ts'
import type { Disk } from '../host/background-saves.ts'
import { every } from '../host/clock.ts'
import { fileWriter } from '../host/file-work.ts'
import type { Log } from '../host/log.ts'
import { dated } from '../host/readings.ts'
import { agentRequests } from './actions/agent-requests.ts'
import { jobs } from './actions/jobs.ts'
import type { AgentSystem } from './agents/program.ts'
import { printable } from './agents/results.ts'
import type { Executor } from './agents/run.ts'
import { realAgents } from './agents/system.ts'
import { alerting, alertRequests } from './alerts/alerts.ts'
import { createAlertSender } from './alerts/sender.ts'
import { attributeRequests } from './attributes.ts'
import { authorityLog } from './authority.ts'
import { currentCib } from './cib/current-cib.ts'
import type { Consent } from './cib/editor.ts'
import { cibHandlers } from './cib/handlers.ts'
import { nameIn } from './cluster.ts'
import { configurationOf } from './configuration.ts'
import { localTime, type ResourceContext, seconds } from './context.ts'
import { fenceRequests } from './fencing/fence-requests.ts'
import { fencing } from './fencing/fencing.ts'
import { sbdNodes } from './fencing/sbd-nodes.ts'
import { failedPlans } from './log/failed-plans.ts'
import { machineState } from './machines.ts'
import { introductionLog } from './nodes/introductions.ts'
import { nodelistLog } from './nodes/nodelist.ts'
import { versionLog } from './nodes/versions.ts'
import { operatorRequests } from './operator/service.ts'
import { departureRecorder } from './records/departure.ts'
import { heirsRecord } from './records/heirs.ts'
import { inheritance } from './records/inherited.ts'
import { openRecords } from './records/records.ts'
import { ticketStops } from './records/ticket-stops.ts'
import { dispatching } from './remote/dispatch.ts'
import { type ClusterRequest, createRequests, type Requests, type RequestsOptions } from './requests.ts'
import { revisionLog } from './revisions.ts'
import { roleConfirmations } from './role-confirmations.ts'
import { safeguards } from './safeguards.ts'
import { siteRequests } from './site-requests.ts'
import { actionCounts } from './status/action-counts.ts'
import type { LocalConditions } from './status/health.ts'
import { type ResourcesStatus, resourcesStatus } from './status/status.ts'
import { timeZoneLog } from './status/time-zone.ts'
import { unassignedNotes } from './status/unassigned-devices.ts'
import { storageChecks } from './storage.ts'
import { ticketRequests } from './tickets/requests.ts'
import { guarded } from './unsupported.ts'

/**
 * The resource manager's service on a ring node. The machines of `spec/cluster/controller.mu` make all decisions. This folder carries out their
 * signals, and turns requests from the control socket into their inputs:
 * - `jobs`, `calls`, `throttle` and `agents/` run resource agents; `fencing` runs fence agents; `alerts/` runs alert agents.
 * - `admission` and `cluster` validate and compile a CIB; `cib/` and `operator/` edit it.
 * - `requests`, `status` and `metrics` answer clients; `remote/` serves satellites; `watchdog/` drives the watchdog device.
 */
export interface Resources extends Service {
  readonly handlerFor: Listener['handlerFor']
  readonly ask: (request: ClusterRequest) => Json | Promise<Json>
  readonly close: () => Promise<void>
}

/** Adds the requests of Pacemaker's tools to the service's own. */
export type WithTools = (
  handlers: Handlers,
  requests: Pick<Requests, 'editor' | 'order'>,
  options: RequestsOptions,
  context: ResourceContext,
) => Handlers

interface ResourcesOptions extends RequestsOptions {
  readonly folder: string
  /** The number of earlier starts, according to the stored state. */
  readonly starts?: number
  /** Without it, no change of the CIB is acknowledged. */
  readonly disk?: Disk
  /** The notes of the node's other services for the status. */
  readonly notes?: () => readonly string[]
  /** Ends the daemon. */
  readonly stop: () => void
  /** Shuts the daemon down, as SIGTERM does. */
  readonly leave?: () => void
  /** The node joins in standby. */
  readonly standby?: boolean | undefined
  readonly sendSignal: (signal: Named) => void
  readonly system?: System & AgentSystem
  readonly executor: Executor
  readonly withTools?: WithTools
  /** The warnings about the cost of a stored CIB's plans. */
  readonly storedCost?: (cib: Cluster['cib']) => readonly string[]
  /** For the problems in the status. */
  readonly conditions?: () => LocalConditions
  readonly log: Log
}

/** The interval at which the controller receives the wall-clock time. */
const tick = 60_000
const verbs: readonly ClusterRequest['do'][] = [
  'resources-configure',
  'resources-cleanup',
  'resources-fail',
  'resources-standby',
  'resources-confirm-fenced',
  'resources-ticket',
]

export function createResources(options: ResourcesOptions): Resources {
  const { node, state, sendSignal, executor, log, system = { ...realSystem, ...realAgents } } = options
  const { clock } = system
  const alerts = createAlertSender(text => log('alert', text, 'warning'), system.spawn, system)
  const controller = (): ControllerState => machineState(node, state(), 'Controller') as ControllerState
  const cluster = (): Cluster => controller().replica.cluster
  const here = () => cluster().hosts.get(node.self) ?? -1
  const writer = fileWriter(system.files)
  const context = { writer, cluster, here, executor: guarded(executor, cluster), sendSignal, log, system }
  const records = openRecords(options.folder, context)
  const inherited = inheritance(records, options.starts ?? 0, context)
  const heirs = heirsRecord(records, options.starts ?? 0, context)
  const running = jobs(context, inherited)
  const attributes = attributeRequests(options, context)
  const consent: Consent = (next, epoch) => tickets.consent(next, epoch)
  const devices = unassignedNotes(context)
  const notes = (): string[] => [...(options.notes?.() ?? []), ...devices.notes()]
  const requests = createRequests({ ...options, consent, beforeChange: attributes.revealFor }, context)
  const manual = fenceRequests(options, context, requests.order)
  const operator = operatorRequests(options, context, requests)
  const tickets = ticketRequests(options, context, requests.order)
  const actions = actionCounts(context)
  const confirmations = roleConfirmations(
    { self: node.self, controller, order: requests.order, forget: inherited.forget },
    context,
  )
  const guards = safeguards(context)
  const plans = failedPlans(controller, log)
  const sbd = sbdNodes(records, context, {
    setOwn: attributes.setOwn,
    members: () => machineState(node, state(), 'Attributes')?.holders ?? [],
  })
  const stopTicking = every(clock, tick, () =>
    sendSignal(dated(clock, now => rec({ kind: 'Clock', now: seconds(now) }))),
  )
  let [released, entersStandby] = [false, options.standby]
  // Unless it is shutting down already, a node is released because it was fenced.
  let onRelease = (): void => clock.soon(options.stop)

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    [tags.ReadyToExit]: () => {
      if (!released) onRelease()
      released = true
    },
    // The controller emits `RosterChanged` under this name after each event.
    [tags.RosterChanged]: () => inherited.remember(controller().roles.get(node.self)),
    Loaded: signal =>
      tryToReport(log, () => {
        for (const text of options.storedCost?.((signal as Loaded).cluster.cib) ?? [])
          log('cib', `the stored CIB is costly: ${text}`, 'warning')
      }),
    // An update that precedes the first status report counts in the first plan.
    Regular: () => {
      if (entersStandby) attributes.setOwn('standby', 'on')
      entersStandby = false
    },
    ReadClock: () => sendSignal(dated(clock, now => rec({ kind: 'ClockRead', reading: localTime(now) }))),
    [tags.ApplyRequest]: signal => {
      const { order, from } = signal as ApplyRequest
      if (order.kind === 'StopAll') {
        log('leaving', `${nameIn(cluster(), from)} has asked all nodes to stop`)
        options.leave?.()
      }
      if (order.kind === tags.RequestShutdown && from !== node.self)
        log('leaving', `${nameIn(cluster(), from)} has asked to shut down`)
    },
    ShutdownEscalated: () =>
      log('leaving', 'the shutdown is blocked: leaving uncleanly, so this node may be fenced', 'error'),
    FencedAlive: () => log('fencing', 'this node was reported as fenced and still runs: leaving the cluster', 'error'),
    LeaseExpired: signal =>
      log('ticket', `the lease of ticket ${printable((signal as LeaseExpired).ticket)} has expired`, 'warning'),
  }

  const alerted = { self: node.self, cluster, document: () => configurationOf(cluster())?.document }
  const reports: readonly Listener[] = [
    currentCib(options.folder, context, requests.editor.current),
    ticketStops(records, context, inherited.probes),
    departureRecorder(options.folder, controller, context),
    revisionLog(options.folder, context),
    actions,
    guards,
    plans,
    timeZoneLog(controller, log),
    versionLog(context),
    authorityLog(node, state, log),
    introductionLog(node, state, log),
    nodelistLog(text => log('nodelist', text)),
    alerting({ ...alerted, clock, satellites: () => machineState(node, state(), 'RemoteNodes'), send: alerts.send }),
  ]

  const handlers = {
    ...answering(verbs, requests.ask),
    resources: async () => {
      await devices.review()
      const status = resourcesStatus(node, state(), options.conditions?.()) as ResourcesStatus
      return { ...status, notes: [...notes(), ...status.notes] } as unknown as Json
    },
    ...cibHandlers(requests.editor, options),
    ...siteRequests(options),
    ...agentRequests(executor),
    ...alertRequests(alerted, alerts),
    ...attributes.requests,
    ...manual.requests,
    ...confirmations.requests,
    ...operator.requests,
    ...tickets.requests,
    'resources-actions': () => ({ actions: actions.list() }) as unknown as Json,
  }

  return {
    ...combineListeners([
      { handlerFor: kind => signalHandlers[kind] },
      ...(options.disk ? [storageChecks(options.disk, sendSignal)] : []),
      heirs,
      requests,
      attributes,
      running,
      dispatching(context),
      sbd,
      fencing(context, sbd.lastSeen),
      manual,
      confirmations,
      tickets,
      ...reports.map(one => reporting(log, one)),
    ]),
    requests: options.withTools?.(handlers, requests, options, context) ?? handlers,
    ask: requests.ask,
    metrics: () => guards.metrics() + plans.metrics(),
    shutdown: hurried => {
      if (released) return undefined
      log('leaving', 'shutting down after the resources have stopped; a second SIGTERM exits at once')
      const gone = new Promise<void>(resolve => (onRelease = resolve))
      operator.afterRestarts(requests.retire)
      return Promise.race([gone, hurried])
    },
    close: async () => {
      let isSaved = false
      options.disk?.whenSaved(stored => (isSaved = stored), 'Controller')
      stopTicking()
      sbd.close()
      operator.close()
      running.close()
      await Promise.all([executor.close(), alerts.close()])
      heirs.close(isSaved)
      await inherited.close(isSaved)
    },
  }
}
