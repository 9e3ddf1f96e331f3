import { execFileSync } from 'node:child_process'
import { closeSync, constants, mkdirSync, openSync, readSync, renameSync, writeFileSync } from 'node:fs'
import type { Host } from './host.ts'

type WatchdogEvent = 'started' | 'stopped' | 'closed without the magic character' | 'expired'

/**
 * Linux's watchdog interface, made of a FIFO and a folder that `init` mounts as /sys/class/watchdog. Opening starts it and a write
 * feeds it. Closing stops it after a `V`, and otherwise feeds it once more. It has to exist before its host boots.
 */
export class StandInWatchdog {
  /** On the host. */
  readonly device: string
  /** How often it was started. */
  starts = 0
  readonly #host: Host
  readonly #timeout: number
  readonly #report: (event: WatchdogEvent) => void
  readonly #fifo: number
  readonly #timer: NodeJS.Timeout
  #open = false
  #magic = false
  #expires: number | undefined

  constructor(host: Host, seconds: number, report: (event: WatchdogEvent) => void) {
    this.device = `/run/lab/${host.name}/watchdog/watchdog0`
    this.#host = host
    this.#timeout = seconds * 1000
    this.#report = report
    mkdirSync(host.disk('watchdog/class/watchdog0'), { recursive: true })
    const attributes = { timeout: String(seconds), state: 'inactive', nowayout: '0', options: '0x8180' }
    for (const [name, value] of Object.entries(attributes)) this.setAttribute(name, value)
    execFileSync('mkfifo', [host.disk('watchdog/watchdog0')])
    this.#fifo = openSync(host.disk('watchdog/watchdog0'), constants.O_RDONLY | constants.O_NONBLOCK)
    this.#timer = setInterval(() => this.#poll(), 100)
  }

  get running(): boolean {
    return this.#expires !== undefined
  }

  setAttribute(name: string, value: string): void {
    const file = this.#host.disk(`watchdog/class/watchdog0/${name}`)
    writeFileSync(`${file}.new`, `${value}\n`)
    renameSync(`${file}.new`, file)
  }

  close(): void {
    clearInterval(this.#timer)
    closeSync(this.#fifo)
  }

  #poll(): void {
    const written = this.#read()
    if (!this.#host.powered) {
      this.#open = false
      this.#stop()
    } else if (written === undefined) {
      if (this.#open) this.#closed()
    } else if (written !== '' || !this.#open) {
      this.#open = true
      this.#magic = written.endsWith('V')
      this.#feed()
    }
    if (this.#expires !== undefined && performance.now() > this.#expires) this.#report('expired')
  }

  /** Undefined if no process has the FIFO open. */
  #read(): string | undefined {
    const buffer = Buffer.alloc(4096)
    try {
      const size = readSync(this.#fifo, buffer)
      return size === 0 ? undefined : buffer.toString('latin1', 0, size)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return ''
      throw error
    }
  }

  #closed(): void {
    this.#open = false
    this.#report(this.#magic ? 'stopped' : 'closed without the magic character')
    if (this.#magic) this.#stop()
    else this.#feed()
  }

  #feed(): void {
    if (!this.running) {
      this.starts++
      this.setAttribute('state', 'active')
      this.#report('started')
    }
    this.#expires = performance.now() + this.#timeout
  }

  #stop(): void {
    if (this.running) this.setAttribute('state', 'inactive')
    this.#expires = undefined
  }
}
