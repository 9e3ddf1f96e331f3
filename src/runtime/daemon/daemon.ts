import { Breach } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { Json } from '../../trace/values.ts'
import { type Control, controlPath } from '../control/control.ts'
import { hungDiskMs, savedOn } from '../host/background-saves.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import { type Host, PortError } from '../host/host.ts'
import type { Log } from '../host/log.ts'
import type { Failure } from '../protocol/errors.ts'
import type { Request } from '../protocol/request.ts'
import { witnessedClients } from './client-witness.ts'
import { watchClock } from './clock-steps.ts'
import { diskReports } from './disk-reports.ts'
import { type RecorderOptions, recorders } from './recorders.ts'
import { logError, tryToReport } from './reporting.ts'
import { type HostOptions, openHost, type ServedHost } from './served-host.ts'
import type { Handlers, Service } from './service.ts'
import { realSystem, type System } from './system.ts'

/** How long a daemon waits for its services to close. After an orderly stop, they may have files to write to a slow disk. */
const closingMs = { orderly: 4 * hungDiskMs, hurried: 2000 } as const

const failedRequest = { error: 'an error in Muster has ended this request: see the log of the node' } as const

export type { Log, ServedHost }
/** 'halted' after a run-time error or a stall of the controller; 'killed' by a member of the ring. */
export type Exit = 'stopped' | 'halted' | 'killed'

export interface DaemonOptions extends RecorderOptions {
  /** The folder for the persistent state and, by default, the control socket. Each daemon needs its own. */
  readonly folder: string
  readonly control?: string
  /** Seeds the ranged timers. */
  readonly seed: number
  readonly log: Log
  /** The real operating system by default. */
  readonly system?: System
  /** Creates an extra service for each host, which receives signals before all others. */
  readonly observer?: (host: Host) => Service
}

/** A running ring node, satellite or booth member. */
export interface Daemon {
  readonly status: () => object
  readonly metrics: () => string
  /** Reloads the configuration. Resolves with the reason if the reload was refused. */
  readonly reload: () => Promise<string | undefined>
  /** Shuts the services down, closes everything, and resolves `ended`. */
  readonly stop: () => void
  /** Halts for an error that no code has caught. The traces end with it, and so do not look like those of a power loss. */
  readonly halt: (why: Error) => void
  readonly ended: Promise<Exit>
}

/** The interface through which hosts and services are added to a starting daemon. */
export interface Assembly extends Daemon, Pick<Control, 'sendLine' | 'deliver'> {
  readonly system: System
  readonly log: Log
  /** As `stop`, but it never hurries a stop, and the next `stop` counts as the first. */
  readonly leave: () => void
  /** Closes everything without shutting a service down. */
  readonly kill: () => void
  /** Adds services that take no signals. */
  readonly serve: (services: readonly Service[]) => void
  /** Opens the store and the trace. The host starts when the assembly is complete. */
  readonly host: (node: Node, options: HostOptions) => ServedHost
  /** Starts the hosts that a reload has added. */
  readonly startHosts: () => void
}

/**
 * Starts the hosts and services that `assemble` adds; if that throws, closes them again and rejects. `unanswered` is the error for a
 * request that no service takes.
 */
export async function startDaemon(
  options: DaemonOptions,
  unanswered: (request: Request) => Failure,
  assemble: (daemon: Assembly) => Promise<void>,
): Promise<Daemon> {
  const { folder, system = realSystem } = options
  const traces = recorders(options, system)
  const log: Log = (event, text, ...rest) => {
    if (event === 'internal') for (const one of traces.witnesses) one.failed(text)
    options.log(event, text, ...rest)
  }
  const disks = diskReports(system.clock, log)
  let services: readonly Service[] = [traces, disks]
  const [hosts, unstarted] = [new Set<ServedHost>(), new Set<ServedHost>()]
  let reloaded: Promise<string | undefined> = Promise.resolve(undefined)
  const [ended, hurried, urged] = [deferred<Exit>(), deferred<void>(), deferred<void>()]
  let phase: 'starting' | 'running' | 'stopping' | 'over' = 'starting'
  let stops = 0
  const leave = (): void => void (phase === 'running' && shutDown())

  const daemon: Daemon = {
    status: () => {
      clockWatch.check()
      return Object.assign({}, ...services.map(one => one.status && tryToReport(log, one.status)))
    },
    metrics: () => services.map(one => (one.metrics && tryToReport(log, one.metrics)) ?? '').join(''),
    reload: () => (reloaded = reloaded.then(reloadServices, reloadServices)),
    stop: () => {
      if (stops++ === 0) leave()
      else for (const one of [hurried, urged]) one.resolve()
    },
    halt: why => {
      if (phase === 'over') throw why
      for (const one of hosts) one.halt(why)
      if (![...hosts].some(one => one.halted() === why)) onHalt(why)
    },
    ended: ended.promise,
  }
  const handlers: Handlers = {
    ...traces.requests,
    status: () => daemon.status() as Json,
    reload: async request => {
      if (!services.some(one => one.reload)) return unanswered(request)
      const error = await daemon.reload()
      if (error !== undefined) return { error }
      const notes = services.flatMap(one => one.reloadNotes?.() ?? [])
      return { done: true, ...(notes.length > 0 && { notes }) }
    },
    stop: () => {
      // The reply is sent before the daemon stops.
      system.clock.soon(daemon.stop)
      return { done: true }
    },
  }

  function answer(request: Request, client: number): Json | Promise<Json> {
    if (phase === 'starting') return { error: 'the node is starting', code: 'starting', result: 'TryAgain' }
    clockWatch.check()
    const handler = handlers[request.do]
    if (!handler) return unanswered(request)
    const answered = tryToReport(log, () => ({ json: handler(request as never, client) }))
    if (!(answered?.json instanceof Promise)) return answered ? answered.json : failedRequest
    return answered.json.catch((error: unknown) => {
      if (!(error instanceof TypeError || error instanceof ReferenceError)) throw error
      logError(log, error)
      return failedRequest
    })
  }

  function onHalt(why: Error, name?: string): void {
    const text = why instanceof Breach || why instanceof PortError ? why.message : why.stack?.replace(/\n +/g, ' ')
    log('halted', `${name === undefined ? '' : `${name}: `}halted: ${text}`, 'error')
    void finish('halted')
  }

  function serve(more: readonly Service[]): void {
    services = [...services, ...more]
    Object.assign(handlers, ...more.map(one => one.requests))
  }

  /** A service may depend on what an earlier one has reloaded. */
  async function reloadServices(): Promise<string | undefined> {
    const refusals: (string | undefined)[] = []
    for (const { reload } of services) if (reload) refusals.push(await reload())
    return refusals.find(why => why !== undefined)
  }

  function host(node: Node, given: HostOptions): ServedHost {
    const own: Service[] = []
    const serveOwn = (more: readonly Service[]): void => {
      own.push(...more)
      serve(more)
    }
    const { close, ...recorder } = traces.open(given.name, given.trace ?? options.trace)
    const made: ServedHost = {
      ...openHost(node, given, {
        ...options,
        system,
        recorder,
        origin: traces.origin(),
        disks,
        serve: serveOwn,
        beforeInput: clockWatch.check,
        onHalt: why => onHalt(why, given.name),
      }),
      remove: async () => {
        made.freeze()
        unstarted.delete(made)
        await savedOn(made.disk)
        made.stop(true)
        hosts.delete(made)
        services = services.filter(one => !own.includes(one))
        return Promise.all([close(), ...own.map(one => one.close?.())])
      },
    }
    for (const all of [hosts, unstarted]) all.add(made)
    if (options.observer) made.serve([options.observer(made)])
    return made
  }

  function startHosts(): void {
    for (const one of unstarted) if (phase === 'running' && unstarted.delete(one)) one.start()
  }

  async function shutDown(): Promise<void> {
    phase = 'stopping'
    for (const { shutdown } of services.toReversed())
      if (shutdown && phase === 'stopping') await shutdown(hurried.promise)
    await finish('stopped')
  }

  /** Waits for work that needs the disk, but only briefly after a second request to stop, or an error. */
  function patiently(work: Promise<unknown>): Promise<unknown> {
    const briefly = urged.promise.then(() => awaitWithTimeout(system.clock, closingMs.hurried, work))
    return awaitWithTimeout(system.clock, closingMs.orderly, Promise.race([work, briefly]))
  }

  async function finish(how: Exit): Promise<void> {
    if (phase === 'over') return
    phase = 'over'
    hurried.resolve()
    for (const one of hosts) one.freeze()
    if (how === 'stopped') await patiently(Promise.all([...hosts].map(one => savedOn(one.disk))))
    if (how !== 'stopped' || [...hosts].some(one => one.disk.failure())) urged.resolve()
    for (const one of hosts) one.stop(how === 'stopped')
    await patiently(Promise.all(services.map(one => one.close?.())))
    await control.close()
    // The last line of the trace may be the one that cannot be written.
    ended.resolve([...hosts].some(one => one.halted()) ? 'halted' : how)
  }

  system.files.makeFolder(folder)
  // The control socket is opened first. That detects a running daemon before its state is touched.
  const socket = options.control ?? controlPath(folder)
  const control = await system.openControl(socket, {
    answer,
    gone: client => {
      for (const one of services) one.gone?.(client)
    },
  })
  const clockWatch = watchClock(system, hosts, log)
  serve([clockWatch])
  if (system.openReaders) {
    const close = await system
      .openReaders(socket, request => answer(request, 0))
      .catch((error: Error) => log('node', `members of haclient cannot ask this daemon: ${error.message}`, 'warning'))
    if (close) serve([{ close }])
  }
  try {
    const kill = () => void finish('killed')
    await assemble({
      ...daemon,
      leave,
      kill,
      system,
      log,
      serve,
      host,
      startHosts,
      ...witnessedClients(control, traces.witnesses),
    })
  } catch (error) {
    await finish('halted')
    throw error
  }
  phase = 'running'
  startHosts()
  return daemon
}

function deferred<T>(): { readonly promise: Promise<T>; readonly resolve: (value: T) => void } {
  let resolve: (value: T) => void = () => undefined
  const promise = new Promise<T>(settle => (resolve = settle))
  return { promise, resolve }
}
