import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import type { PidRecord } from './pid-file.ts'
import { processState } from './process-identity.ts'

const exitTimeoutMs = 60_000

/**
 * Kills a process and its descendants, and resolves when all have exited. All get SIGSTOP before the first gets SIGKILL, so that none can
 * fork or complete an action in the meantime.
 */
export async function endProcess({ pid, started }: PidRecord): Promise<void> {
  const before = processState(pid)
  if (before.kind === 'hidden') throw new Error(`cannot read the start time of process ${pid} to identify it`)
  if (!isSame(pid, started)) return
  stop(pid)
  // Check again: only a stopped process cannot exit and have its pid reused.
  if (!isSame(pid, started)) {
    send(pid, 'SIGCONT')
    return
  }
  const all = stopAll(pid)
  for (const [one] of all) send(one, 'SIGKILL')
  const until = performance.now() + exitTimeoutMs
  for (let pause = 1; [...all].some(([one, since]) => isSame(one, since)); pause = Math.min(50, pause * 2)) {
    if (performance.now() > until) throw new Error(`process ${pid} was killed, and does not end`)
    await wait(pause)
  }
}

/** Errors are ignored: without permission for SIGSTOP, the later SIGKILL fails too and is reported. */
function stop(pid: number): void {
  try {
    process.kill(pid, 'SIGSTOP')
  } catch {}
}

function isSame(pid: number, since: string): boolean {
  const state = processState(pid)
  return state.kind === 'hidden' || (state.kind === 'running' && state.since === since)
}

/** Stops a process and its descendants, except for the calling process. Returns their start times by pid. */
function stopAll(root: number): Map<number, string> {
  const all = new Map<number, string>()
  let found = [root]
  while (found.length > 0) {
    for (const pid of found) {
      const state = processState(pid)
      stop(pid)
      all.set(pid, state.kind === 'running' ? state.since : '')
    }
    found = processTable().flatMap(([pid, parent]) =>
      all.has(parent) && !all.has(pid) && pid !== process.pid ? [pid] : [],
    )
  }
  return all
}

/** Lists every process as a pair of its pid and its parent's pid. */
function processTable(): [number, number][] {
  try {
    return readdirSync('/proc')
      .filter(name => /^\d+$/.test(name))
      .flatMap(name => {
        const parent = parentOf(name)
        return parent === undefined ? [] : [[Number(name), parent]]
      })
  } catch {
    const { spawnSync } = process.getBuiltinModule('node:child_process')
    const output = spawnSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8' }).stdout ?? ''
    return output.split('\n').map(line => line.trim().split(/\s+/).map(Number) as [number, number])
  }
}

function parentOf(pid: string): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    return Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1])
  } catch {
    return undefined
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}
