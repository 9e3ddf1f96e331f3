import { existsSync, readFileSync, readlinkSync } from 'node:fs'
import { hostname } from 'node:os'

/**
 * The state of a pid; `hidden` means that the process exists but cannot be inspected. `since` distinguishes it from later processes with
 * the same pid: it is the boot id and the start time in ticks, or the start date on systems without /proc.
 */
export type Life = { readonly kind: 'gone' | 'hidden' } | { readonly kind: 'there'; readonly since: string }

export function lifeOf(pid: number): Life {
  if (!exists(pid)) return { kind: 'gone' }
  const life = existsSync('/proc/self/stat') ? fromProc(pid) : fromPs(pid)
  // The process may have exited between the two checks.
  return life.kind === 'hidden' && !exists(pid) ? { kind: 'gone' } : life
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
function fromProc(pid: number): Life {
  const stat = content(`/proc/${pid}/stat`)
  // The name of the program is in parentheses, and may have some itself.
  const fields = stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? []
  const [state, threads, since] = [fields[0], fields[17], fields[19]]
  if (since === undefined) return { kind: 'hidden' }
  if (state === 'X' || (state === 'Z' && Number(threads) <= 1)) return { kind: 'gone' }
  return { kind: 'there', since: `${content('/proc/sys/kernel/random/boot_id')?.trim() ?? ''} ${since}` }
}

function fromPs(pid: number): Life {
  // Loaded lazily, since this module accounts for much of the start-up time of a small agent.
  const { spawnSync } = process.getBuiltinModule('node:child_process')
  const env = { PATH: '/usr/bin:/bin', LC_ALL: 'C', TZ: 'UTC' }
  const said = spawnSync('ps', ['-o', 'state=', '-o', 'lstart=', '-p', String(pid)], { env, encoding: 'utf8' }).stdout
  const [state = '', ...date] = (said ?? '').trim().split(/\s+/)
  if (date.length === 0) return { kind: 'hidden' }
  return state.startsWith('Z') ? { kind: 'gone' } : { kind: 'there', since: date.join(' ') }
}

/** Identifies the scope in which pids are unique: the host name and, on Linux, the pid namespace. */
export function whereabouts(): string {
  try {
    return `${hostname()} ${readlinkSync('/proc/self/ns/pid')}`
  } catch {
    return hostname()
  }
}

/** The pid and start time of this process, as a string for `hasExited`. */
export function thisLife(): string {
  const life = lifeOf(process.pid)
  return `${process.pid} ${life.kind === 'there' ? life.since : ''}`
}

/** Whether the process that `ownIdentity` described has exited. */
export function isOver(told: string): boolean {
  const [pid = '', ...since] = told.split(' ')
  const life = lifeOf(Number(pid))
  return life.kind === 'gone' || (life.kind === 'there' && life.since !== since.join(' '))
}

function content(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return undefined
  }
}
