import { readdirSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Daemon, daemonArgs } from '../../../src/launch/daemon.ts'
import { until } from '../../../src/launch/until.ts'
import { ask, controlPath } from '../../../src/runtime/control/control.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { textOf } from '../../lab/members.ts'
import { segmentsBelow } from '../../lab/recheck.ts'

const timeoutMs = 60_000
/** Longer than the deadline `shutdownEnds`. */
const stopMs = 40_000

/** The processes of one run. Node 1 runs the patched copy, and any other the shipped code. */
export class Stage {
  readonly folder: string
  readonly #patched: readonly string[]
  readonly #daemons = new Map<number, Daemon>()
  #isClosed = false
  /** The ids of the daemons that had to be killed, because they did not stop. */
  readonly killed: number[] = []
  readonly #killAll = (): void => {
    for (const one of this.#daemons.values()) one.signal('SIGKILL')
  }

  constructor(folder: string, patched: readonly string[]) {
    this.folder = folder
    this.#patched = patched
    process.once('exit', this.#killAll)
  }

  file(name: string): string {
    return path.join(this.folder, name)
  }

  /** Returns the path of the file. */
  write(name: string, text: string): string {
    writeFileSync(this.file(name), text)
    return this.file(name)
  }

  run(id: number, ...words: readonly string[]): void {
    if (this.#isClosed) return
    const cli = id === 1 ? this.#patched : [process.execPath, mainProgram]
    this.#daemons.set(id, new Daemon().run([...cli, ...words], this.file(`${id}.log`)))
  }

  startNode(id: number, config: string, ...more: readonly string[]): void {
    this.run(id, ...daemonArgs('node', config, id, this.file(`${id}`)), ...more)
  }

  log(id: number): string {
    return textOf(this.file(`${id}.log`))
  }

  /** Asks node 1. */
  async ask<T>(request: { readonly do: string; readonly [field: string]: unknown }): Promise<T> {
    return (await ask(controlPath(this.file('1')), request, timeoutMs)) as T
  }

  /** A condition that throws does not hold yet. Closing the stage ends the wait, and the exit of node 1 fails it. */
  async until(what: string, holds: () => Promise<unknown>): Promise<void> {
    const isGone = (): boolean => !this.#isClosed && !this.running().includes(1)
    if (!(await until(() => this.#isClosed || isGone() || holds().catch(() => false), timeoutMs, 200)))
      throw new Error(`timed out waiting until ${what}`)
    if (isGone()) throw new Error(`node 1 has exited before ${what}`)
  }

  /** Runs `work` once, and waits for its end. */
  within(what: string, work: () => Promise<void>): Promise<void> {
    let isDone = false
    work().then(
      () => (isDone = true),
      () => undefined,
    )
    return this.until(what, async () => isDone)
  }

  /** The ids of the daemons that are running. */
  running(): number[] {
    return [...this.#daemons].flatMap(([id, daemon]) => (daemon.up() ? [id] : []))
  }

  /**
   * The segments of the daemons' stores, or the trace files of `muster run`. A fault of node 1 can end the run while another node is
   * starting, so a file may still be empty.
   */
  traces(): string[] {
    const files = readdirSync(this.folder).filter(name => name.endsWith('.jsonl'))
    const all = [...segmentsBelow(this.folder), ...files.map(name => this.file(name))]
    return all.filter(file => statSync(file, { throwIfNoEntry: false })?.size)
  }

  async stop(id: number): Promise<void> {
    const daemon = this.#daemons.get(id)
    const late = setTimeout(() => this.killed.push(id) && daemon?.signal('SIGKILL'), stopMs)
    await daemon?.stop('SIGTERM')
    clearTimeout(late)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#daemons.keys()].map(id => this.stop(id)))
    process.off('exit', this.#killAll)
  }
}
