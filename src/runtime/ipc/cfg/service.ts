import type { CfgAnswered, CfgCall, CfgResult, ShutdownMode, ShutdownProposed } from '../../../../gen/corosync/cfg.ts'
import type { Named } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import type { Store } from '../cmap/store.ts'
import { integerOf, type Value } from '../cmap/values.ts'
import type { Connection, Handler, IpcContext, Library, Session } from '../library.ts'
import { type CsError, MalformedRequest, message, type Request } from '../wire.ts'
import { logFile } from './log-file.ts'
import { nodeAddresses, nodeStatus, ringStatus, ringView } from './status.ts'

/** The ids of requests and of their responses (ipc_cfg.h). */
// biome-ignore format: a table of constants
const requests = {
  ringStatus: 0, ringReenable: 1, kill: 2, shutdown: 3, reply: 4, addresses: 5, localNode: 6, reload: 7,
  reopenLogs: 8, nodeStatus: 9, track: 10, untrack: 11,
} as const
const responses = { ringReenable: 1, track: 2, untrack: 3, localNode: 12, reopenLogs: 15 } as const
const calls: Readonly<Record<CfgCall, number>> = { KillCall: 8, ShutdownCall: 9, ReplyCall: 13, ReloadCall: 14 }
const shutdownEvent = 10

const results: Readonly<Record<CfgResult, CsError>> = {
  CfgOk: 'Ok',
  NoSuchMember: 'NotExist',
  TooManyReloads: 'TryAgain',
  ReloadRejected: 'InvalidParam',
  Vetoed: 'Busy',
  AlreadyProposed: 'Exist',
  NothingProposed: 'Access',
}

/** Indexed by the flags of corosync_cfg_try_shutdown(3). */
const modes: readonly ShutdownMode[] = ['Vetoable', 'Regardless', 'Immediate']
/** In milliseconds: corosync's default, and the longest delay of a Node timer. */
const [defaultTimeout, longestTimeout] = [5_000, 0x7fff_ffff]

interface Client {
  readonly connection: Connection
  /** A connection has at most one outstanding request. */
  respond?: (response: Buffer) => void
}

/** libcfg. The machine `Cfg` decides on kills, reloads and shutdowns. */
export function cfgLibrary(context: IpcContext, cmap?: Pick<Store, 'get'>): Library {
  const { host, daemon, ring } = context
  const clients = new Map<number, Client>()
  const reopenLog = logFile(daemon.log)
  const view = () => ringView(host, ring)

  function open(connection: Connection): Session {
    const { client } = connection
    const own: Client = { connection }
    clients.set(client, own)
    const submit = (kind: string, fields: object = {}): boolean => host.sendSignal(rec({ kind, client, ...fields }))
    const ask = (call: CfgCall, kind: string, fields?: object): Promise<Buffer> =>
      new Promise(resolve => {
        own.respond = resolve
        // A satellite cannot kill a member of the ring.
        if ((!ring && call === 'KillCall') || !submit(kind, fields)) resolve(message(calls[call], 'NotSupported'))
      })
    const tracking =
      (kind: string, response: number): Handler =>
      () => {
        submit(kind)
        return message(response, 'Ok')
      }
    return {
      requests: {
        [requests.ringStatus]: () => ringStatus(view()),
        [requests.ringReenable]: () => message(responses.ringReenable, 'NotSupported'),
        [requests.kill]: request => ask('KillCall', 'AskKill', { node: request.u32(16), reason: reasonOf(request) }),
        [requests.shutdown]: request =>
          ask('ShutdownCall', 'AskShutdown', {
            mode: modes[request.u32(16)] ?? 'Vetoable',
            timeout: timeoutOf(cmap?.get('cfg.shutdown_timeout')),
          }),
        [requests.reply]: request => ask('ReplyCall', 'ReplyToShutdown', { agrees: request.u32(16) !== 0 }),
        [requests.addresses]: request => nodeAddresses(view(), request.u32(16) || host.node.self),
        [requests.localNode]: () => message(responses.localNode, 'Ok', 32, { 24: host.node.self }),
        [requests.reload]: () => ask('ReloadCall', 'AskReload'),
        [requests.reopenLogs]: async () => message(responses.reopenLogs, (await reopenLog()) ? 'Ok' : 'Library'),
        [requests.nodeStatus]: request => nodeStatus(view(), request.u32(16), request.u32(24)),
        [requests.track]: tracking('TrackShutdowns', responses.track),
        [requests.untrack]: tracking('UntrackShutdowns', responses.untrack),
      },
      closed: () => {
        clients.delete(client)
        submit('CfgClientGone')
      },
    }
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    CfgAnswered: signal => {
      const { client, call, result } = signal as CfgAnswered
      clients.get(client)?.respond?.(message(calls[call], results[result]))
    },
    ShutdownProposed: signal => {
      const { client, mode } = signal as ShutdownProposed
      const event = message(shutdownEvent, 'Ok', 32, { 24: modes.indexOf(mode) })
      clients.get(client)?.connection.event(event)
    },
  }
  return { name: 'cfg', open, handlerFor: kind => signalHandlers[kind] }
}

function timeoutOf(value: Value | undefined): number {
  return value?.type === 'u32' ? Math.min(Number(integerOf(value)), longestTimeout) : defaultTimeout
}

/** Reads a cs_name_t. The text is truncated so that its NUL fits into the message on the ring. */
function reasonOf(request: Request): string {
  const length = request.u16(24)
  if (length > 256) throw new MalformedRequest(`a reason of ${length} bytes does not fit into 256`)
  return request.text(26, length).slice(0, 255)
}
