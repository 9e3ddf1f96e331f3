// A daemon's privileges with the kernel's scheduler and OOM killer. The programs that it starts get none of them.

import { access, existsSync, openSync, readdirSync, readFileSync, writeSync } from 'node:fs'
import { setPriority } from 'node:os'
import { lastError, libcFunction } from './libc.ts'

const [SCHED_OTHER, SCHED_RR, SCHED_RESET_ON_FORK] = [0, 2, 0x4000_0000]
/** That of corosync and sbd. */
const highestPriority = 99
const chrt = '/usr/bin/chrt'

let setScheduler: ReturnType<typeof libcFunction>
let lendsPriority = false
let oomScore: { readonly handle: number; readonly usual: string } | undefined

/** Gives every thread real-time priority, since the main thread waits for those of the garbage collector. Throws if it is refused. */
export function becomeRealTime(): void {
  for (const thread of threads()) setPolicy(thread, SCHED_RR | SCHED_RESET_ON_FORK, highestPriority)
  lendsPriority = existsSync(chrt)
}

/** Sets the nice value of every thread. Children inherit only a positive one. Throws if it is refused. */
export function setNice(value: number): void {
  for (const thread of threads()) {
    setPolicy(thread, SCHED_OTHER | SCHED_RESET_ON_FORK, 0)
    setPriority(thread, value)
  }
}

/** Makes this process the last choice of the OOM killer. Throws if it is refused. */
export function avoidOomKiller(): void {
  const file = '/proc/self/oom_score_adj'
  const [usual, handle] = [readFileSync(file, 'utf8'), openSync(file, 'w')]
  writeSync(handle, '-999', 0)
  oomScore = { handle, usual }
}

/**
 * Lets `spawn` start a program with ordinary priority and OOM score.
 *
 * A parent is blocked until its child has called exec, and on a busy machine an ordinary child waits long for a processor. So the
 * child of a real-time daemon is `chrt`, which begins with the daemon's priority, and drops it before it runs the program.
 */
export function spawnOrdinary<T>(
  file: string,
  args: readonly string[],
  spawn: (file: string, args: readonly string[]) => T,
): T {
  if (oomScore) writeSync(oomScore.handle, oomScore.usual, 0)
  if (lendsPriority) setPolicy(0, SCHED_RR, highestPriority)
  try {
    return lendsPriority ? spawn(chrt, ['--other', '0', file, ...args]) : spawn(file, args)
  } finally {
    if (lendsPriority) setPolicy(0, SCHED_RR | SCHED_RESET_ON_FORK, highestPriority)
    if (oomScore) writeSync(oomScore.handle, '-999', 0)
  }
}

/** The error of exec, if a child of `spawnOrdinary` has exited because its program could not be run. */
export function execErrorOf(exitCode: number, stderr: string): 'ENOENT' | 'EACCES' | undefined {
  if (!lendsPriority || !stderr.startsWith('chrt: failed to execute ')) return undefined
  return exitCode === 127 ? 'ENOENT' : 'EACCES'
}

function threads(): number[] {
  // The first asynchronous call starts the threads of libuv, which write the state to disk.
  access('/', () => undefined)
  return readdirSync('/proc/self/task').map(Number)
}

function setPolicy(thread: number, policy: number, priority: number): void {
  setScheduler ??= libcFunction('int sched_setscheduler(int, int, void *)')
  if (!setScheduler) throw new Error('it needs Linux and the optional package koffi')
  if (setScheduler(thread, policy, Int32Array.of(priority)) !== 0) throw new Error(lastError())
}
