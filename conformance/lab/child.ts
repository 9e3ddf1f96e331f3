import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { EventEmitter, on } from 'node:events'
import { createInterface } from 'node:readline'

export interface ChildOptions {
  readonly cwd?: string
  readonly env?: NodeJS.ProcessEnv
  /** The id of its user and of its group. */
  readonly uid?: number | undefined
  /** After this time it counts as hanging, and is killed. */
  readonly seconds?: number
  /** It leads a process group, and signals reach all of that group. */
  readonly isGroup?: boolean
  /** Its standard input stays open, for `write`. */
  readonly hasInput?: boolean
}

export interface Ended {
  /** It is `null` after a signal, or if the program could not be started. */
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
  /** Both outputs, in the order of their arrival. */
  readonly text: string
}

/** A program that a suite starts and talks to. `command` is enough for one that only runs to its end, and `Daemon` for one with a log file. */
export class Child {
  readonly ended: Promise<Ended>
  readonly #words: readonly string[]
  readonly #process: ChildProcessWithoutNullStreams
  readonly #isGroup: boolean
  readonly #output = { stdout: '', stderr: '', text: '' }
  readonly #events = new EventEmitter()
  /** The lines of its standard output that `line` has not returned yet. */
  #lines: AsyncIterator<string[]> | undefined

  constructor(
    words: readonly string[],
    { cwd, env, uid, seconds = 180, isGroup = false, hasInput }: ChildOptions = {},
  ) {
    const [program = '', ...args] = words
    this.#words = words
    this.#isGroup = isGroup
    this.#process = spawn(program, args, { cwd, env, uid, gid: uid, detached: isGroup })
    this.#process.stdin.on('error', () => undefined)
    if (!hasInput) this.#process.stdin.end()
    for (const name of ['stdout', 'stderr'] as const)
      this.#process[name].setEncoding('utf8').on('data', (more: string) => this.#note(name, more))
    const timer = Number.isFinite(seconds) ? setTimeout(() => this.signal('SIGKILL'), seconds * 1000) : undefined
    this.ended = new Promise(resolve => {
      const end = (code: number | null): void => {
        clearTimeout(timer)
        resolve({ code, ...this.#output })
      }
      this.#process.on('close', end).on('error', error => {
        this.#note('stderr', error.message)
        end(null)
      })
    })
  }

  /** Waits until the output from now on contains this text. Rejects if the program ends first. */
  prints(text: string): Promise<void> {
    const from = this.#output.text.length
    return new Promise((resolve, reject) => {
      this.#events.on('output', () => this.#output.text.includes(text, from) && resolve())
      void this.ended.then(() => reject(this.#failure(`it has ended without printing ${text}`)))
    })
  }

  /** The next line of its standard output. The first call has to follow the start at once. Rejects if the program ends first. */
  async line(): Promise<string> {
    this.#lines ??= on(createInterface(this.#process.stdout), 'line', { close: ['close'] })
    const { done, value } = await this.#lines.next()
    if (done) throw this.#failure('it has ended too early')
    return value[0] as string
  }

  /** Waits for its end, and returns all its output. Rejects if it has another exit code. */
  async exits(expected: number | null): Promise<string> {
    const { code, text } = await this.ended
    if (code !== expected) throw this.#failure(`exit ${code}, not ${expected}`)
    return text
  }

  write(text: string): void {
    this.#process.stdin.write(text)
  }

  /** Closes its standard input, and waits for its end. */
  endInput(): Promise<Ended> {
    this.#process.stdin.end()
    return this.ended
  }

  signal(name: NodeJS.Signals): void {
    const { pid } = this.#process
    if (!this.#isGroup || pid === undefined) return void this.#process.kill(name)
    try {
      process.kill(-pid, name)
    } catch {
      // The whole group has ended.
    }
  }

  kill(): Promise<Ended> {
    this.signal('SIGKILL')
    return this.ended
  }

  #note(stream: 'stdout' | 'stderr', more: string): void {
    this.#output[stream] += more
    this.#output.text += more
    this.#events.emit('output')
  }

  #failure(what: string): Error {
    return new Error(`${this.#words.join(' ')}: ${what}\n${this.#output.text}`)
  }
}
