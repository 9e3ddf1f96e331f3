import { execFile } from 'node:child_process'
import { fstatSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import type { NodeId } from '../../core/machine.ts'
import { canonicalAddress } from '../../formats/addresses.ts'
import { libcFunction } from '../../os/libc.ts'
import { Untrusted } from '../../os/trust.ts'
import type { Daemon as Running } from '../../runtime/daemon/daemon.ts'
import type { Log, Severity } from '../../runtime/host/log.ts'

const socket = process.env.NOTIFY_SOCKET
// A resource or handler that inherited it would report its own state as the daemon's.
delete process.env.NOTIFY_SOCKET

/** sd_notify(3), if a service manager listens. Node has no datagram sockets in the unix domain, hence the command. */
function notifyReady(onFailure: (text: string) => void): void {
  if (socket === undefined) return
  const env = { ...process.env, NOTIFY_SOCKET: socket }
  execFile('systemd-notify', ['--ready'], { env, timeout: 30_000 }, error => {
    if (error) onFailure(`readiness was not reported: ${error.message.trim().replaceAll('\n', ': ')}`)
  })
}

/** corosync too exits with 255 when it is killed. */
const exitCodes = { stopped: 0, halted: 1, killed: 255 } as const

/** A process that runs until it is stopped, halts, or is killed. */
interface Daemon {
  readonly stop: () => void
  readonly ended: Promise<keyof typeof exitCodes>
}

export type { Log }

/** sd-daemon(3). */
const levels: Readonly<Record<Severity, string>> = { error: '<3>', warning: '<4>', info: '<6>' }

/** Logs to stderr, as text prefixed with `name` or as one JSON object per line. The journal gets each line's severity, and adds the time. */
export function logger(self: NodeId, name: string, json: boolean): Log {
  // A line that cannot be written, as on a full disk, is lost. Without a listener, the error would end the process.
  if (process.stderr.listenerCount('error') === 0) process.stderr.on('error', () => undefined)
  const toJournal = isJournal(2)
  return (event, text, severity = 'info') => {
    const time = new Date().toISOString()
    const line = json
      ? JSON.stringify({ time, node: self, event, text, severity })
      : `${toJournal ? '' : `${time} `}${name}: ${onOneLine(text)}`
    process.stderr.write(`${toJournal ? levels[severity] : ''}${line}\n`)
  }
}

/** The prefix that gives a line its severity, if this file descriptor leads to the journal. */
export function journalPrefix(severity: Severity, descriptor: number): string {
  return isJournal(descriptor) ? levels[severity] : ''
}

/** systemd.exec(5), `$JOURNAL_STREAM`. The variable may be inherited, with stderr redirected. */
function isJournal(descriptor: number): boolean {
  if (process.env.JOURNAL_STREAM === undefined) return false
  const { dev, ino } = fstatSync(descriptor, { bigint: true })
  return process.env.JOURNAL_STREAM === `${dev}:${ino}`
}

/** Names and reasons come from clients and agents, and must not forge log lines or steer a terminal. */
function onOneLine(text: string): string {
  return text.replace(/[^\P{Cc}\t]/gu, one => `\\x${one.charCodeAt(0).toString(16).padStart(2, '0')}`)
}

/** Reports readiness, stops the daemon on SIGTERM or SIGINT, and returns its exit code once it has ended. */
export async function untilEnded({ stop, ended }: Daemon, log: Log): Promise<number> {
  process.on('SIGTERM', stop)
  process.on('SIGINT', stop)
  notifyReady(text => log('systemd', text, 'warning'))
  const how = await ended
  process.off('SIGTERM', stop)
  process.off('SIGINT', stop)
  if (how === 'stopped') log('stopped', 'stopped')
  return exitCodes[how]
}

/** Time for the last lines of the log to be written. */
const exitMs = 500

/** As `untilEnded`. No timer, planning thread or write to a hung disk then keeps the process alive. */
export async function untilExit(daemon: Daemon & Pick<Running, 'halt'>, log: Log): Promise<number> {
  process.once('uncaughtException', daemon.halt)
  const code = await untilEnded(daemon, log)
  // `process.exit` waits for the thread pool.
  setTimeout(() => (libcFunction('void _exit(int)') ?? process.exit)(code), exitMs).unref()
  return code
}

/** The exit code of a daemon that could not start. An untrusted key or folder is a configuration error, which no restart repairs. */
export function exitCodeOf(error: unknown): number {
  return error instanceof Untrusted ? 4 : 1
}

/** Like corosync, identifies the local node by this machine's addresses. Returns undefined unless exactly one node matches. */
export function localNodeOf(addresses: Iterable<readonly [NodeId, string]>): NodeId | undefined {
  const interfaces = Object.values(networkInterfaces()).flatMap(all => all ?? [])
  const here = new Set(interfaces.map(one => canonicalAddress(one.address)))
  const own = [...addresses].filter(([, address]) => here.has(canonicalAddress(address)))
  return own.length === 1 ? own[0]?.[0] : undefined
}
