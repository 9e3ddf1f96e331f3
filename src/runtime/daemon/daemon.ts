import { random } from '../../core/random.ts'
import type { Node, NodeStep } from '../../core/stack.ts'
import type { Json } from '../../trace/values.ts'
import { type Control, controlPath } from '../control/control.ts'
import { signalDispatcher } from '../groups/listeners.ts'
import { every } from '../host/clock.ts'
import { createHost, type Host } from '../host/host.ts'
import type { Log } from '../host/log.ts'
import { type Ports, witnessed } from '../host/ports.ts'
import { type DiskSpace, openStore, type Store, type StoreOptions } from '../host/store.ts'
import type { Request } from '../protocol/request.ts'
import { type RecorderOptions, type RecorderPorts, recorders } from './recorders.ts'
import type { Handlers, Service } from './service.ts'
import { realSystem, type System } from './system.ts'

const diskCheckMs = 2000
/** The reserve for a full disk, for a host whose state is a few numbers, and for one that has resources. */
const smallReserveBytes = 16 * 2 ** 10
export const largeReserveBytes = 128 * 2 ** 10

export type { Log }
/** 'halted' after a run-time error of a spec, or when the disk failed; 'killed' by a member of the ring. */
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
  readonly ended: Promise<Exit>
}

interface HostOptions extends Pick<Ports, 'send' | 'multicast'>, Omit<StoreOptions, 'files'> {
  /** A daemon with several hosts gives each its own name, folder and trace. */
  readonly name?: string
  readonly folder?: string
  readonly trace?: string
}

export interface ServedHost extends Host, Pick<Ports, 'witness'> {
  /** The number of earlier process starts. */
  readonly incarnation: number
  readonly disk: DiskSpace
  /** Adds services that take the signals of this host. */
  readonly serve: (services: readonly Service[]) => void
  /** Stops the host, and closes its services and traces. Its stored state remains. */
  readonly remove: () => Promise<unknown>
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
  unanswered: (request: Request) => string,
  assemble: (daemon: Assembly) => Promise<void>,
): Promise<Daemon> {
  const { folder, log, system = realSystem } = options
  const traces = recorders(options, system)
  let services: readonly Service[] = [traces]
  const [hosts, unstarted] = [new Set<Host>(), new Set<Host>()]
  let reloaded: Promise<string | undefined> = Promise.resolve(undefined)
  const [ended, hurried] = [deferred<Exit>(), deferred<void>()]
  let phase: 'starting' | 'running' | 'stopping' | 'over' = 'starting'
  let stops = 0
  const leave = (): void => void (phase === 'running' && shutDown())

  const daemon: Daemon = {
    status: () => Object.assign({}, ...services.map(one => one.status?.())),
    metrics: () => services.map(one => one.metrics?.() ?? '').join(''),
    reload: () => (reloaded = reloaded.then(reloadServices, reloadServices)),
    stop: () => (stops++ === 0 ? leave() : hurried.resolve()),
    ended: ended.promise,
  }
  const handlers: Handlers = {
    ...traces.requests,
    status: () => daemon.status() as Json,
    reload: async request => {
      const error = services.some(one => one.reload) ? await daemon.reload() : unanswered(request)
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
    if (phase === 'starting') return { error: 'the node is starting' }
    const handler = handlers[request.do]
    return handler ? handler(request as never, client) : { error: unanswered(request) }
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
      ...openHost(node, { ...options, ...given, system }, recorder, serveOwn, why => {
        log('halted', `${given.name === undefined ? '' : `${given.name}: `}halted: ${why.message}`, 'error')
        void finish('halted')
      }),
      remove: () => {
        made.stop(true)
        for (const all of [hosts, unstarted]) all.delete(made)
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

  async function finish(how: Exit): Promise<void> {
    if (phase === 'over') return
    phase = 'over'
    hurried.resolve()
    for (const one of hosts) one.stop(how === 'stopped')
    await Promise.all(services.map(one => one.close?.()))
    await control.close()
    // The last line of the trace may be the one that cannot be written.
    ended.resolve([...hosts].some(one => one.halted()) ? 'halted' : how)
  }

  system.files.makeFolder(folder)
  // The control socket is opened first. That detects a running daemon before its state is touched.
  const control = await system.openControl(options.control ?? controlPath(folder), {
    answer,
    gone: client => {
      for (const one of services) one.gone?.(client)
    },
  })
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
      sendLine: control.sendLine,
      deliver: control.deliver,
    })
  } catch (error) {
    await finish('halted')
    throw error
  }
  phase = 'running'
  startHosts()
  return daemon
}

function openHost(
  node: Node,
  options: HostOptions & DaemonOptions & { readonly system: System },
  recorder: RecorderPorts,
  serve: Assembly['serve'],
  onHalt: (why: Error) => void,
): Omit<ServedHost, 'remove'> {
  const { send, multicast } = options
  const { clock, files } = options.system
  const store = openStore(options.folder, node.stack, node.self, { reserveBytes: smallReserveBytes, ...options, files })
  const { kept, save, disk } = store
  serve([diskMonitor(store, options, onHalt)])
  const observers: ((step: NodeStep) => void)[] = []
  const ports: Ports = {
    now: clock.now,
    after: clock.after,
    ...recorder,
    ...witnessed(recorder.witness, { save, send, ...(multicast && { multicast }) }),
    choose: random(options.seed).between,
    observe: step => {
      for (const observe of observers) observe(step)
    },
  }
  const { incarnation, state } = kept
  return {
    ...createHost(node, ports, { incarnation, changes: true, onHalt, ...(state && { kept: state }) }),
    incarnation,
    disk,
    witness: recorder.witness,
    serve: services => {
      serve(services)
      observers.push(signalDispatcher(services.flatMap(({ handlerFor }) => (handlerFor ? [{ handlerFor }] : []))))
      observers.push(...services.flatMap(one => one.observe ?? []))
    },
  }
}

/** Checks the free space periodically, and logs when the disk becomes full and when it has space again. */
function diskMonitor(
  { disk, checkDisk }: Store,
  { folder, log, system }: Pick<DaemonOptions, 'folder' | 'log'> & { readonly system: System },
  onHalt: (why: Error) => void,
): Service {
  const report = (): void =>
    log(
      'disk',
      disk.isFull()
        ? `the disk of ${folder} is full: this node keeps running, and saves its state in its reserve. Free some space`
        : `the disk of ${folder} is no longer full`,
      disk.isFull() ? 'error' : 'info',
    )
  disk.watch(report)
  if (disk.isFull()) report()
  return {
    close: every(system.clock, diskCheckMs, () => {
      try {
        checkDisk()
      } catch (error) {
        onHalt(error as Error)
      }
    }),
  }
}

function deferred<T>(): { readonly promise: Promise<T>; readonly resolve: (value: T) => void } {
  let resolve: (value: T) => void = () => undefined
  const promise = new Promise<T>(settle => (resolve = settle))
  return { promise, resolve }
}
