import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'

/** A command-line client such as psql that answers each request with one line. It is started again when it exits or hangs. */
export class Session {
  readonly #command: readonly string[]
  #child: ChildProcessByStdio<Writable, Readable, null> | undefined
  #answer: (line: string | undefined) => void = () => undefined

  constructor(namespace: string, command: readonly string[]) {
    this.#command = ['netns', 'exec', namespace, ...command]
  }

  /** Undefined if there is no answer. */
  async ask(request: string, seconds = 3): Promise<string | undefined> {
    const answer = new Promise<string | undefined>(resolve => (this.#answer = resolve))
    const timer = setTimeout(() => this.close(), seconds * 1000)
    this.#child ??= this.#start()
    this.#child.stdin.write(`${request}\n`)
    return answer.finally(() => clearTimeout(timer))
  }

  close(): void {
    // On SIGINT psql would cancel the wait for a synchronous standby, and report success.
    this.#child?.kill('SIGKILL')
    this.#child = undefined
    this.#answer(undefined)
  }

  #start(): ChildProcessByStdio<Writable, Readable, null> {
    const child = spawn('ip', this.#command, { stdio: ['pipe', 'pipe', 'ignore'] })
    const gone = (): void => {
      if (this.#child === child) this.close()
    }
    child.on('close', gone).stdin.on('error', gone)
    createInterface(child.stdout).on('line', line => {
      if (this.#child === child && line !== '') this.#answer(line)
    })
    return child
  }
}
