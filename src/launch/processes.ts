import { type ChildProcess, spawn } from 'node:child_process'
import type { NodeId } from '../core/machine.ts'
import { ask, controlPath, Refusal } from '../runtime/control/control.ts'
import { mainProgram } from '../runtime/resources/agents/shipped.ts'
import type { Json } from '../trace/values.ts'
import { daemonArgs } from './daemon.ts'
import { until } from './until.ts'

export interface ProcessOptions {
  readonly id: NodeId
  /** The command to run. The default, `node`, is a ring node or a booth member. */
  readonly verb?: 'node' | 'satellite'
  /** Replaces the main file of the command line. */
  readonly cli?: string
  readonly config: string
  readonly folder: string
  readonly trace?: string
  readonly seed: number
  /** Further arguments, such as `--views` and a group. */
  readonly more?: readonly string[]
  /** Milliseconds that a start may take. The default is 30 s. */
  readonly startLimit?: number
  /** Milliseconds that a stop may take. The default is 5 s. */
  readonly stopLimit?: number
  /**
   * With this callback, a process that fencing kills is restarted, like a rebooted machine. It is called once the node is
   * up.
   */
  readonly rebooted?: () => void
  /** Receives each line that the node logs. */
  readonly log: (line: string) => void
}

/** One node in a process of its own, which may be killed and started again. */
export interface NodeProcess {
  readonly id: NodeId
  /** Resolves when the node answers on its control socket; rejects when it ended instead, or after `startLimit`. */
  readonly start: () => Promise<void>
  /** Sends SIGKILL, and resolves when the process has exited. */
  readonly kill: () => Promise<void>
  readonly pause: () => void
  readonly resume: () => void
  /** Sends SIGTERM, and SIGKILL after `stopLimit`. Resolves with the exit code. */
  readonly stop: () => Promise<number>
  readonly up: () => boolean
  readonly pid: () => number | undefined
  readonly ask: (request: { readonly do: string } & Record<string, Json>) => Promise<Json>
  /** Returns a message for each unexpected exit. */
  readonly surprises: () => readonly string[]
}

/** A process did not start, answer or reach a state in time. On a busy machine that is no error of Muster. */
export class Timeout extends Error {}

/** Asks a node that should be running. Rejects with a `Timeout` if it is slow, paused or still starting. */
export async function answerOf(node: NodeProcess, request: Parameters<NodeProcess['ask']>[0]): Promise<Json> {
  try {
    return await node.ask(request)
  } catch (error) {
    if (error instanceof Refusal && error.code !== 'starting') throw error
    throw new Timeout(`node ${node.id} did not answer the request "${request.do}": ${(error as Error).message}`)
  }
}

const defaultStopLimit = 5_000
/** Milliseconds from the fencing of a node to its restart. */
const bootTime = 1_000

export function nodeProcess(options: ProcessOptions): NodeProcess {
  const { id, cli = mainProgram, config, folder, trace, seed, more = [], startLimit = 30_000 } = options
  const { stopLimit = defaultStopLimit, rebooted } = options
  const socket = controlPath(folder)
  const surprises: string[] = []
  let child: ChildProcess | undefined
  let exited: Promise<number> = Promise.resolve(0)
  let expected = true
  let incarnations = 0
  /** Killed or stopped on purpose: it stays down until it is started. */
  let keepDown = false

  function launch(): ChildProcess {
    expected = false
    const named = [...daemonArgs(options.verb ?? 'node', config, id, folder), '--seed', seed + incarnations++]
    const args = [...named, ...(trace === undefined ? [] : ['--trace', trace]), ...more]
    // The IPC channel closes when this process exits, for any reason. The node then exits too.
    const made = spawn(process.execPath, [cli, ...args.map(String)], { stdio: ['ignore', 'ignore', 'pipe', 'ipc'] })
    let rest = ''
    let lastLine = ''
    made.stderr?.setEncoding('utf8').on('data', (text: string) => {
      const lines = (rest + text).split('\n')
      rest = lines.pop() ?? ''
      lastLine = lines.at(-1) ?? lastLine
      for (const line of lines) options.log(line)
    })
    exited = new Promise(resolve => {
      made.on('error', error => {
        surprises.push(`node ${id} could not be started: ${error.message}`)
        resolve(1)
      })
      made.on('close', (code, signal) => {
        child = undefined
        if (!expected && rebooted && signal === 'SIGKILL') reboot(rebooted)
        else if (!expected)
          surprises.push(
            `node ${id} exited unexpectedly (${signal ?? `exit ${code}`})${lastLine && `. Its last line: ${lastLine}`}`,
          )
        resolve(code ?? 1)
      })
    })
    return made
  }

  function reboot(onUp: () => void): void {
    options.log(`node ${id} was fenced, and starts again`)
    const before = incarnations
    setTimeout(async () => {
      // Meanwhile the caller may have started the node, or stopped it for good.
      if (child || incarnations !== before || keepDown) return
      child = launch()
      await untilReady().then(onUp, () => undefined)
    }, bootTime)
  }

  async function untilReady(): Promise<void> {
    const answers = (): Promise<boolean> => {
      if (!child) throw new Error(surprises.at(-1) ?? `node ${id} exited`)
      return ask(socket, { do: 'status' }, 1000).then(
        () => true,
        () => false,
      )
    }
    if (!(await until(answers, startLimit, 20)))
      throw new Timeout(`node ${id} did not start within ${startLimit / 1000} s`)
  }

  return {
    id,
    start: async () => {
      if (child) return
      keepDown = false
      child = launch()
      await untilReady()
    },
    kill: async () => {
      keepDown = true
      expected = true
      child?.kill('SIGKILL')
      await exited
    },
    pause: () => void child?.kill('SIGSTOP'),
    resume: () => void child?.kill('SIGCONT'),
    stop: async () => {
      keepDown = true
      if (!child) return 0
      expected = true
      const last = child
      last.kill('SIGCONT')
      last.kill('SIGTERM')
      const late = setTimeout(() => last.kill('SIGKILL'), stopLimit)
      const code = await exited
      clearTimeout(late)
      return code
    },
    up: () => child !== undefined,
    pid: () => child?.pid,
    ask: request => ask(socket, request),
    surprises: () => surprises,
  }
}
