import { type ChildProcess, spawn } from 'node:child_process'
import type { NodeId } from '../core/machine.ts'
import { ask, controlPath, Refusal } from '../runtime/control/control.ts'
import type { Json } from '../trace/values.ts'

export interface ProcessOptions {
  readonly id: NodeId
  /** What it is; a node of a ring or of booth without it. */
  readonly verb?: 'node' | 'satellite'
  /** What to run with Node: the path of the command line's main file. */
  readonly cli: string
  readonly config: string
  readonly folder: string
  readonly trace?: string
  readonly seed: number
  /** More of the command line, such as `--views` and a group. */
  readonly more?: readonly string[]
  /** Milliseconds that a start may take, where 30 s are not enough. */
  readonly startLimit?: number
  /** Milliseconds that a stop may take, where 5 s are not enough. */
  readonly stopLimit?: number
  /** Whoever fences a node ends its process, and it starts again, as a machine does: called when it is up. */
  readonly rebooted?: () => void
  /** Each line that the node logs. */
  readonly log: (line: string) => void
}

/** One node in a process of its own, which may be killed and started again. */
export interface NodeProcess {
  readonly id: NodeId
  /** Resolves when the node answers on its control socket; rejects when it ended instead, or after `startLimit`. */
  readonly start: () => Promise<void>
  /** SIGKILL; resolves when the process is gone. */
  readonly kill: () => Promise<void>
  readonly pause: () => void
  readonly resume: () => void
  /** SIGTERM: the node leaves in good order. Resolves with its exit code when it is gone, killed after 5 s. */
  readonly stop: () => Promise<number>
  readonly up: () => boolean
  readonly pid: () => number | undefined
  readonly ask: (request: { readonly do: string } & Record<string, Json>) => Promise<Json>
  /** How often it ended although nobody asked it to. */
  readonly surprises: () => readonly string[]
}

/** A process did not start, answer or reach a state in time. On a busy machine that is no error of Muster. */
export class Timeout extends Error {}

/** Asks a node that should be running. Rejects with a `Timeout` if it is slow, paused or still starting. */
export async function answerOf(node: NodeProcess, request: Parameters<NodeProcess['ask']>[0]): Promise<Json> {
  try {
    return await node.ask(request)
  } catch (error) {
    if (error instanceof Refusal && error.message !== 'the node is starting') throw error
    throw new Timeout(`node ${node.id} did not answer the request "${request.do}": ${(error as Error).message}`)
  }
}

const usualStopLimit = 5_000
/** What a machine takes to boot, in a trial. */
const bootTime = 1_000

export function nodeProcess(options: ProcessOptions): NodeProcess {
  const { id, cli, config, folder, trace, seed, more = [], startLimit = 30_000 } = options
  const { stopLimit = usualStopLimit, rebooted } = options
  const socket = controlPath(folder)
  const surprises: string[] = []
  let child: ChildProcess | undefined
  let gone: Promise<number> = Promise.resolve(0)
  let expected = true
  let lives = 0
  /** Killed or stopped on purpose: it stays down until it is started. */
  let over = false

  function launch(): ChildProcess {
    expected = false
    const named = ['--config', config, '--id', id, '--state', folder, '--seed', seed + lives++]
    const args = [options.verb ?? 'node', ...named, ...(trace === undefined ? [] : ['--trace', trace]), ...more]
    // The channel tells the node when this process is gone, however it ended: it does not stay behind then.
    const made = spawn(process.execPath, [cli, ...args.map(String)], { stdio: ['ignore', 'ignore', 'pipe', 'ipc'] })
    let rest = ''
    made.stderr?.setEncoding('utf8').on('data', (text: string) => {
      const lines = (rest + text).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines) options.log(line)
    })
    gone = new Promise(resolve => {
      made.on('error', error => {
        surprises.push(`node ${id} could not be started: ${error.message}`)
        resolve(1)
      })
      made.on('close', (code, signal) => {
        child = undefined
        if (!expected && rebooted && signal === 'SIGKILL') reboot(rebooted)
        else if (!expected) surprises.push(`node ${id} exited unexpectedly (${signal ?? `exit ${code}`})`)
        resolve(code ?? 1)
      })
    })
    return made
  }

  function reboot(tell: () => void): void {
    options.log(`node ${id} was fenced, and starts again`)
    const before = lives
    setTimeout(async () => {
      // Somebody may have started it, or be done with all of them.
      if (child || lives !== before || over) return
      child = launch()
      await answers().then(tell, () => undefined)
    }, bootTime)
  }

  async function answers(): Promise<void> {
    const until = performance.now() + startLimit
    while (performance.now() < until) {
      if (!child) throw new Error(surprises.at(-1) ?? `node ${id} exited`)
      try {
        await ask(socket, { do: 'status' }, 1000)
        return
      } catch {
        await new Promise(resolve => setTimeout(resolve, 20))
      }
    }
    throw new Timeout(`node ${id} did not start within ${startLimit / 1000} s`)
  }

  return {
    id,
    start: async () => {
      if (child) return
      over = false
      child = launch()
      await answers()
    },
    kill: async () => {
      over = true
      expected = true
      child?.kill('SIGKILL')
      await gone
    },
    pause: () => void child?.kill('SIGSTOP'),
    resume: () => void child?.kill('SIGCONT'),
    stop: async () => {
      over = true
      if (!child) return 0
      expected = true
      const last = child
      last.kill('SIGCONT')
      last.kill('SIGTERM')
      const late = setTimeout(() => last.kill('SIGKILL'), stopLimit)
      const code = await gone
      clearTimeout(late)
      return code
    },
    up: () => child !== undefined,
    pid: () => child?.pid,
    ask: request => ask(socket, request),
    surprises: () => surprises,
  }
}
