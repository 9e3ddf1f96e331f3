import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

/** Runs Node with these arguments. Bash reports its CPU time to the millisecond. */
export function timedNode(
  args: readonly string[],
  cwd?: string,
): { readonly cpuMs: number; readonly status: number | null; readonly stdout: string } {
  const words = ['--norc', '-c', 'TIMEFORMAT="%3U %3S"; time "$@" 2>/dev/null', 'bash', process.execPath, ...args]
  const env = { PATH: process.env.PATH }
  const { stdout, stderr, status } = spawnSync('bash', words, { cwd, env, encoding: 'utf8', maxBuffer: 1 << 28 })
  return { cpuMs: 1000 * stderr.split(' ').reduce((sum, seconds) => sum + Number(seconds), 0), status, stdout }
}

/** proc(5): `utime` and `stime`, in hundredths of a second. */
export function cpuMsOf(pid: number): number {
  const [user = 0, system = 0] =
    readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ').slice(11, 13).map(Number) ?? []
  return 10 * (user + system)
}
