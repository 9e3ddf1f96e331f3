import { type FSWatcher, mkdirSync, watch, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Host } from './host.ts'

interface FenceRequest {
  readonly from: string
  readonly target: string
}

/**
 * The power switch behind `fence_lab`. It carries out a request that it has accepted even if the requester dies. A fenced
 * host stays off until the scenario starts it.
 */
export class PowerSwitch {
  /** Milliseconds from a request to the loss of power. */
  latency = 0
  /** Requests from these hosts fail. */
  unreachableFrom: readonly Host[] = []
  readonly requests: FenceRequest[] = []
  readonly fenced = new Set<string>()
  readonly #pending = new Set<NodeJS.Timeout>()
  readonly #watcher: FSWatcher

  constructor(folder: string, hosts: readonly Host[], log: (text: string) => void) {
    mkdirSync(folder)
    const known = new Set<string>()
    // A request is a new file FROM.TARGET.RANDOM, and the answer is its content.
    this.#watcher = watch(folder, (_, file) => {
      if (file === null || known.has(file)) return
      known.add(file)
      const [from = '', target = ''] = file.split('.')
      this.requests.push({ from, target })
      const answer = (result: 'off' | 'failed'): void => {
        log(`fencing of ${target} by ${from}: ${result}`)
        writeFileSync(path.join(folder, file), result)
      }
      const host = hosts.find(one => one.name === target)
      if (!host || this.unreachableFrom.some(one => one.name === from)) return answer('failed')
      log(`fencing of ${target} by ${from}: requested`)
      const timer = setTimeout(async () => {
        this.fenced.add(target)
        await host.powerOff()
        if (this.#pending.delete(timer)) answer('off')
      }, this.latency)
      this.#pending.add(timer)
    })
  }

  get busy(): boolean {
    return this.#pending.size > 0
  }

  close(): void {
    this.#watcher.close()
    for (const timer of this.#pending) clearTimeout(timer)
    this.#pending.clear()
  }
}
