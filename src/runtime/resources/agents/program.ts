import { spawn } from 'node:child_process'
import type { Readable, Writable } from 'node:stream'
import type { SbdDaemon } from '../../../../gen/cluster/sbd-fencing.ts'
import type { Account } from '../../../os/accounts.ts'
import { execErrorOf, spawnOrdinary } from '../../../os/priority.ts'
import type { ToolsOf } from '../../../policy/support/agents.ts'
import type { Clock } from '../../host/clock.ts'
import type { RecordFolder } from '../../host/memory-folder.ts'
import type { ProcessWitness } from '../../host/witness.ts'
import type { Environment } from './environment.ts'
import type { ActionRecord, InFlight } from './in-flight.ts'
import { kept, outcomeBehindKeeper } from './keeper.ts'
import { applyAgentLimit } from './open-files.ts'
import { captureOutput } from './output-capture.ts'
import type { Found } from './paths.ts'
import { openPipe } from './pipes.ts'
import { type Child, posixSpawn } from './posix-spawn.ts'
import type { SbdSettings } from './sbd.ts'
import { watchProcess } from './survivors.ts'

export interface Program {
  readonly file: string
  readonly args: readonly string[]
  /** The complete environment: nothing is inherited. */
  readonly env: Readonly<Record<string, string>>
  /** The text on standard input, which is /dev/null by default. */
  readonly input?: string
  /** How many bytes of standard output are captured; 64 KiB by default. */
  readonly maxOutput?: number
  /** Without it, the program runs as the node's user. */
  readonly account?: Account | undefined
}

/** The interface to the operating system for running agents. The simulation replaces it. */
export interface AgentSystem {
  readonly clock: Clock
  /** Returns a number in [0, 1). */
  readonly random: () => number
  readonly cores: number
  /** For `fence_muster`. */
  readonly writePidFile: (file: string) => void
  /** An executable under the first of the roots that has it. */
  readonly find: (roots: readonly string[], ...names: readonly string[]) => Found
  readonly spawn: (program: Program, control: RunControl) => Promise<Outcome>
  readonly openInFlight: (folder: string, log: (text: string) => void, memory?: RecordFolder) => InFlight
  /** This and the following are absent in a simulation, which must not touch the real machine. */
  readonly installedTools?: () => ToolsOf
  readonly writeTools?: (folder: string, socket: string) => void
  readonly siteVariables?: () => Environment
  readonly runningSbd?: () => SbdDaemon | undefined
  readonly sbdSettings?: () => SbdSettings
  /** The user for alert agents, if it differs from the node's. */
  readonly alertAccount?: () => Account | undefined
  /** Where systemd reads overrides of units that last until the next boot. */
  readonly unitFolder?: string
}

/** The deadline, the cancellation signal and the callbacks for the programs that one action runs. */
export interface RunControl {
  readonly system: AgentSystem
  /** The deadline, on the scale of `system.clock.now()`. */
  readonly until: number
  readonly signal: AbortSignal
  /** Called for each program with a promise that resolves when its process has exited, even after the deadline. */
  readonly holds: (gone: Promise<void>) => void
  /** Receives the program's standard error, whatever the outcome. */
  readonly onStderr?: (errors: string) => void
  readonly onStdout?: (output: string) => void
  /** Called before each program starts. If it throws, the program does not start. */
  readonly record?: (program: string) => ActionRecord
  /** Called with the pid of each process. The returned function is called when the process has exited. */
  readonly spawned?: (pid: number) => () => void
  /** The file for the program's exit status. */
  readonly statusFile?: string | undefined
  /** Notes a process in the node's traces, with the milliseconds until its deadline. */
  readonly witness?: ((program: Program, limit: number) => ProcessWitness) | undefined
  /** Logs a warning, even if the action succeeds. */
  readonly warn?: (text: string) => void
  /** Masks secrets in the standard error before it is quoted or truncated. */
  readonly conceal?: (errors: string) => string
}

export type Outcome =
  | { readonly kind: 'exited'; readonly code: number; readonly output: string; readonly errors: string }
  /** Another process killed it with the signal `by`. */
  | { readonly kind: 'killed'; readonly by: string }
  /** `stuck` means that the process still exists after SIGKILL. */
  | { readonly kind: 'timed out' | 'cancelled'; readonly stuck: boolean }
  | { readonly kind: 'not started'; readonly code: string; readonly why: string }

/** Milliseconds to wait after SIGKILL. A process that is blocked on a disk or a network file system may not exit. */
const stuckAfterMs = 5_000
/** How long output is read after an agent has exited. A daemon that the agent started may keep the pipes open indefinitely. */
const drainMs = 50

export function runProgram(program: Program, control: RunControl): Promise<Outcome> {
  if (!control.record) return control.system.spawn(program, control)
  try {
    const record = control.record(program.file)
    const spawned = (pid: number): (() => void) => {
      const forget = record.spawned(pid)
      // An action is cancelled when its daemon exits, so only the next one can act on that.
      return () => void (control.signal.aborted || forget())
    }
    return control.system.spawn(program, { ...control, spawned, statusFile: record.statusFile }).finally(record.abandon)
  } catch (error) {
    return Promise.resolve({ kind: 'not started', code: '', why: (error as Error).message })
  }
}

/**
 * Runs a program in its own process group. On timeout or cancellation the whole group gets SIGKILL. If an agent exits in time, the
 * daemons that it started keep running.
 */
export function spawnProgram(program: Program, control: RunControl): Promise<Outcome> {
  if (control.signal.aborted) return Promise.resolve({ kind: 'cancelled', stuck: false })
  const keeper = control.statusFile === undefined ? undefined : kept(program, control.statusFile)
  const launched = launch(keeper ?? program)
  if ('kind' in launched) return Promise.resolve(launched)
  const { child, stdin, stdout, stderr } = launched
  if (child.pid !== undefined && control.spawned) child.once('exit', control.spawned(child.pid))
  const limit = control.until - control.system.clock.now()
  if (child.pid !== undefined && control.witness)
    child.once('exit', watchProcess(child.pid, limit, control.witness(program, limit)))
  const output = captureOutput(stdout, 'beginning', program.maxOutput)
  const errors = captureOutput(stderr, 'end')
  const errorText = () => control.conceal?.(errors.text()) ?? errors.text()
  const closed = Promise.all([stdout, stderr].map(stream => new Promise(done => stream.once('close', done))))
  // The program may exit without reading its input.
  stdin?.on('error', () => {}).end(program.input)

  return new Promise(resolve => {
    let ending: 'timed out' | 'cancelled' | undefined
    let stuck: NodeJS.Timeout | undefined
    let hasEnded = false
    let gone = () => {}
    control.holds(new Promise<void>(done => (gone = done)))

    const end = (why: 'timed out' | 'cancelled') => {
      if (ending !== undefined) return
      ending = why
      killGroup(child)
      stuck = setTimeout(() => finish({ kind: why, stuck: true }), stuckAfterMs)
    }
    const cancel = () => end('cancelled')
    // After a stall of this process, timers run before the exit of a child is seen. The event loop polls for that before `setImmediate`.
    const expire = () => setImmediate(() => hasEnded || end('timed out'))
    const deadlineTimer = setTimeout(expire, Math.max(0, control.until - control.system.clock.now()))
    control.signal.addEventListener('abort', cancel)

    function finish(outcome: Outcome): void {
      clearTimeout(deadlineTimer)
      clearTimeout(stuck)
      control.signal.removeEventListener('abort', cancel)
      for (const stream of [stdin, stdout, stderr]) stream?.destroy()
      control.onStderr?.(errorText())
      control.onStdout?.(output.text())
      resolve(outcome)
    }

    child.once('error', (error: NodeJS.ErrnoException) => {
      hasEnded = true
      gone()
      finish(notStarted(error))
    })
    child.once('exit', (code: number | null, signal: string | null) => {
      hasEnded = true
      gone()
      clearTimeout(deadlineTimer)
      if (ending !== undefined) return finish({ kind: ending, stuck: false })
      if (code === null) return finish({ kind: 'killed', by: signal ?? 'a signal' })
      output.drain()
      errors.drain()
      const exited = () => {
        const failure = execErrorOf(code, errors.text())
        finish(
          failure
            ? { kind: 'not started', code: failure, why: `spawn ${program.file} ${failure}` }
            : ((keeper && outcomeBehindKeeper(program.file, code, errors.text())) ?? {
                kind: 'exited',
                code,
                output: output.text(),
                errors: errorText(),
              }),
        )
      }
      // The event loop polls the pipes between a timer and `setImmediate`, so buffered output is still read.
      const open = setTimeout(() => setImmediate(exited), drainMs)
      void closed.then(() => {
        clearTimeout(open)
        exited()
      })
    })
  })
}

interface Launched {
  readonly child: Child
  readonly stdin?: Writable | null
  readonly stdout: Readable
  readonly stderr: Readable
}

function launch({ file, args, env, input, account }: Program): Launched | Outcome {
  const [out, err] = [openPipe('output'), openPipe('output')]
  const told = input === undefined ? undefined : openPipe('input')
  try {
    if (out && err && input === undefined && !account) {
      const child = spawnOrdinary(file, args, (file, args) => posixSpawn(file, args, env, [out.theirs, err.theirs]))
      if (child) return { child, stdout: out.stream, stderr: err.stream }
    }
    const stdin = input === undefined ? 'ignore' : (told?.theirs ?? 'pipe')
    const child = spawnOrdinary(file, args, (file, args) =>
      spawn(file, args, {
        env,
        ...account,
        detached: true,
        stdio: [stdin, out?.theirs ?? 'pipe', err?.theirs ?? 'pipe'],
      }),
    )
    if (child.pid !== undefined) applyAgentLimit(child.pid)
    const [stdout, stderr] = [out?.stream ?? child.stdout, err?.stream ?? child.stderr]
    if (stdout && stderr) return { child, stdin: told?.stream ?? child.stdin, stdout, stderr }
    // No file descriptors were left for the output pipes. Node also reports that as an `error` event.
    child.on('error', () => {})
    told?.stream.destroy()
    return { kind: 'not started', code: 'EMFILE', why: `spawn ${file} EMFILE` }
  } catch (error) {
    // For example, a parameter contains a NUL byte.
    told?.stream.destroy()
    return notStarted(error as NodeJS.ErrnoException)
  } finally {
    // Without a child, the readers see the end at once and close.
    for (const pipe of [told, out, err]) pipe?.closeTheirs()
  }
}

function notStarted(error: NodeJS.ErrnoException): Outcome {
  return { kind: 'not started', code: error.code ?? '', why: error.message }
}

/** The group id is the pid of the child, which cannot be reused until this process has reaped the child. */
function killGroup(child: Child): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return
  try {
    process.kill(-child.pid, 'SIGKILL')
  } catch {
    // The group has just exited, or now belongs to another user. In the second case it is reported as stuck.
  }
}

/** Waits for `ms` milliseconds, or until the action is cancelled. */
export function pause(ms: number, { signal, system }: RunControl): Promise<void> {
  if (signal.aborted) return Promise.resolve()
  return new Promise(resolve => {
    const cancel = system.clock.after(Math.max(0, ms), end)
    signal.addEventListener('abort', end)
    function end(): void {
      cancel()
      signal.removeEventListener('abort', end)
      resolve()
    }
  })
}
