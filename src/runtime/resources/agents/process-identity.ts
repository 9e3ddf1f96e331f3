import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { hostname } from 'node:os'

/**
 * The state of a pid; `hidden` means that the process exists but cannot be inspected. `since` distinguishes it from later processes with
 * the same pid: it is the boot id and the start time in ticks, or the start date on systems without /proc.
 */
export type ProcessState = { readonly kind: 'gone' | 'hidden' } | { readonly kind: 'running'; readonly since: string }

export function processState(pid: number): ProcessState {
  if (!exists(pid)) return { kind: 'gone' }
  const found = existsSync('/proc/self/stat') ? fromProc(pid) : fromPs(pid)
  // The process may have exited between the two checks.
  return found.kind === 'hidden' && !exists(pid) ? { kind: 'gone' } : found
}

/** Works even if /proc hides the processes of other users. */
function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}

/** See proc(5), "/proc/pid/stat". A zombie without remaining threads holds no resources, so it counts as gone. */
function fromProc(pid: number): ProcessState {
  const fields = statFields(pid)
  const [state, threads, since] = [fields[0], fields[17], fields[19]]
  if (since === undefined) return { kind: 'hidden' }
  if (state === 'X' || (state === 'Z' && Number(threads) <= 1)) return { kind: 'gone' }
  return { kind: 'running', since: `${readOptional('/proc/sys/kernel/random/boot_id')?.trim() ?? ''} ${since}` }
}

/** The fields after the name of the program, which is in parentheses, and may have some itself. */
function statFields(pid: number | string): readonly string[] {
  const stat = readOptional(`/proc/${pid}/stat`)
  return stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? []
}

const tickMs = 10

/** Whether the leader of a session has this program in its arguments, and has started at `began` milliseconds after the boot or later. */
export function hasLeaderSince(began: number, program: string): boolean {
  return (existsSync('/proc/self/stat') ? readdirSync('/proc') : []).some(pid => {
    const fields = /^\d+$/.test(pid) ? statFields(pid) : []
    const isCandidate = fields[3] === pid && (Number(fields[19]) + 1) * tickMs >= began
    const words = isCandidate && fields[0] !== 'Z' ? readOptional(`/proc/${pid}/cmdline`) : undefined
    // A process has no arguments for a moment while it loads its program.
    return words === '' || words?.split('\0').includes(program) === true
  })
}

function fromPs(pid: number): ProcessState {
  // Loaded lazily, since this module accounts for much of the start-up time of a small agent.
  const { spawnSync } = process.getBuiltinModule('node:child_process')
  const env = { PATH: '/usr/bin:/bin', LC_ALL: 'C', TZ: 'UTC' }
  const output = spawnSync('ps', ['-o', 'state=', '-o', 'lstart=', '-p', String(pid)], { env, encoding: 'utf8' }).stdout
  const [state = '', ...date] = (output ?? '').trim().split(/\s+/)
  if (date.length === 0) return { kind: 'hidden' }
  return state.startsWith('Z') ? { kind: 'gone' } : { kind: 'running', since: date.join(' ') }
}

/** Identifies the scope in which pids are unique: the host name and, on Linux, the pid namespace. */
export function pidScope(): string {
  try {
    return `${hostname()} ${readlinkSync('/proc/self/ns/pid')}`
  } catch {
    return hostname()
  }
}

/** The pid and start time of this process, as a string for `hasExited`. */
export function ownIdentity(): string {
  const found = processState(process.pid)
  return `${process.pid} ${found.kind === 'running' ? found.since : ''}`
}

/** Whether the process that `ownIdentity` described has exited. */
export function hasExited(identity: string): boolean {
  const [pid = '', ...since] = identity.split(' ')
  const found = processState(Number(pid))
  return found.kind === 'gone' || (found.kind === 'running' && found.since !== since.join(' '))
}

function readOptional(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return undefined
  }
}
