import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import type { NodeId } from '../core/machine.ts'

/** The arguments of `muster` that run a ring node, a booth member or a satellite. */
export function daemonArgs(verb: 'node' | 'satellite', config: string, id: NodeId, state: string): string[] {
  return [verb, '--config', config, '--id', String(id), '--state', state]
}

/** Any program as a child process, with its output appended to a log file. It can be run again once it has exited. */
export class Daemon {
  #child: ChildProcess | undefined
  #gone: Promise<void> = Promise.resolve()

  run([program = '', ...args]: readonly string[], log: string, env: NodeJS.ProcessEnv = {}): this {
    const out = openSync(log, 'a')
    const child = spawn(program, args, { stdio: ['ignore', out, out], env: { ...process.env, ...env } })
    closeSync(out)
    this.#child = child
    this.#gone = new Promise(resolve => child.once('exit', () => resolve()))
    return this
  }
  /** Throws before the first start. */
  pid(): number {
    if (this.#child?.pid === undefined) throw new Error('the daemon has not been started')
    return this.#child.pid
  }
  up(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null
  }
  /** Resolves when the process has exited. */
  gone(): Promise<void> {
    return this.#gone
  }
  signal(name: NodeJS.Signals): void {
    this.#child?.kill(name)
  }
  /** Sends a signal, and resolves when the process has exited. */
  stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    this.signal(signal)
    return this.#gone
  }
}
