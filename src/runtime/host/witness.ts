/*
 * Collects what a node really does, for its traces. The code that makes a system call reports it here, whatever the host asked for, so
 * that `muster conform` can compare the two. A report belongs to the save or send whose code is running.
 */
import type { Named, NodeId } from '../../core/machine.ts'
import { type FileCall, type Observation, type PlanError, type Spawn, stateChecksum } from '../../trace/observations.ts'

let saving: { readonly kind: 'save'; readonly calls: FileCall[]; state?: string } | undefined
let reached: NodeId[] | undefined

export function witnessFileCall(call: FileCall): void {
  saving?.calls.push(call)
}

/** Returns `witnessFileCall` for a call that ends later. */
export function fileCallWitness(): (call: FileCall) => void {
  const save = saving
  return call => void save?.calls.push(call)
}

/** This JSON text of the whole durable state has been written. */
export function witnessState(json: string): void {
  if (saving) saving.state = stateChecksum(json)
}

/** Bytes for this node have been given to a socket, or a message to the queue of the node itself. */
export function witnessSent(to: NodeId): void {
  reached?.push(to)
}

/** A stall is noticed if it delays a tick by `shortestPauseMs`. */
const tickMs = 250
const shortestPauseMs = 100
const longestError = 300

/** The observations of one host. It uses the real clock directly, since the host's timers are among the things observed. */
export class Witness {
  #seen: Observation[] = []
  #processes = 0
  #planError: PlanError | undefined
  /** Any time after this, until the next tick, belongs to a pause that is yet to be noted. */
  #expectedAt = performance.now() + tickMs
  readonly #ticker = setInterval(() => {
    this.#notePause()
    this.#expectedAt = performance.now() + tickMs
  }, tickMs).unref()

  /** Returns the observations since the last call. */
  take(): readonly Observation[] {
    this.#notePause()
    const seen = this.#seen
    this.#seen = []
    return seen
  }

  save(save: () => void): void {
    saving = { kind: 'save', calls: [] }
    this.#seen.push(saving)
    try {
      save()
    } finally {
      saving = undefined
    }
  }

  /** Observes a save that runs beside later steps. Each stretch of its code must run in `during`. */
  beginSave(): { readonly during: (stretch: () => void) => void; readonly end: (succeeded: boolean) => void } {
    const save: typeof saving = { kind: 'save', calls: [] }
    this.#seen.push({ kind: 'saveBegan' })
    return {
      during: stretch => {
        saving = save
        try {
          stretch()
        } finally {
          saving = undefined
        }
      },
      end: succeeded => void this.#seen.push(succeeded ? save : { kind: 'saveFailed' }),
    }
  }

  send(to: readonly NodeId[], { kind: message }: Named, send: () => void): void {
    const sent: NodeId[] = []
    reached = sent
    try {
      send()
    } finally {
      reached = undefined
    }
    const dropped = to.filter(node => !sent.includes(node))
    this.#seen.push(dropped.length > 0 ? { kind: 'send', message, to, dropped } : { kind: 'send', message, to })
  }

  /** Returns the function that notes the exit of the process. */
  spawned(spawn: Omit<Spawn, 'kind' | 'process'>): (code: number | null) => void {
    const process = this.#processes++
    this.#seen.push({ kind: 'spawn', process, ...spawn })
    return code => void this.#seen.push({ kind: 'exit', process, code })
  }

  /** To be called after a step has been computed, and before it is recorded. */
  planFailed(error: string): void {
    this.#planError = { kind: 'planError', error: error.slice(0, longestError) }
  }

  takePlanError(): PlanError | undefined {
    const taken = this.#planError
    this.#planError = undefined
    return taken
  }

  close(): void {
    clearInterval(this.#ticker)
  }

  #notePause(): void {
    const ms = Math.floor(performance.now() - this.#expectedAt)
    if (ms < shortestPauseMs) return
    this.#expectedAt += ms
    this.#seen.push({ kind: 'pause', ms })
  }
}
