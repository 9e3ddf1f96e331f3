/*
 * Collects what a node really does, for its traces. The code that makes a system call reports it here, whatever the host asked for, so
 * that `muster conform` can compare the two. A report belongs to the save or send whose code is running.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { Named, NodeId } from '../../core/machine.ts'
import { recordedLines } from '../../trace/conf-lines.ts'
import {
  type ClockChange,
  type FileCall,
  type Observation,
  type PlanError,
  type Spawn,
  stateChecksum,
  type TicketWrite,
  withDelivery,
} from '../../trace/observations.ts'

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

/** `until` is the end of a lease on the machine's monotonic clock. */
type TicketCall = Pick<TicketWrite, 'ticket' | 'state'> & { readonly until?: number | null }
const writing = new AsyncLocalStorage<(call: TicketCall) => void>()

/** A command or a request that changes a ticket is about to be given to the site's cluster. */
export function witnessTicket(call: TicketCall): void {
  writing.getStore()?.(call)
}

/** The time of the traces, and a timer that keeps no process alive. `every` returns the function that cancels it. */
export interface WitnessClock {
  readonly now: () => number
  readonly every: (ms: number, tick: () => void) => () => void
}

export const ownClock: WitnessClock = {
  now: () => performance.timeOrigin + performance.now(),
  every: (ms, tick) => {
    const timer = setInterval(tick, ms).unref()
    return () => clearInterval(timer)
  },
}

/** The functions that note what becomes of an agent's process. */
export interface ProcessWitness {
  readonly exited: (code: number | null) => void
  readonly survived: (count: number) => void
}

/** A stall is noticed if it delays a tick by `shortestPauseMs`. */
const tickMs = 250
const shortestPauseMs = 100
const longestError = 300

/** The observations of one host. It has a clock of its own, since the host's timers are among the things observed. */
export class Witness {
  #seen: Observation[] = []
  #processes = 0
  #planError: PlanError | undefined
  /** Any time after this, until the next tick, belongs to a pause that is yet to be noted. */
  #expectedAt: number
  #deliveries: { readonly kind: 'deliveries'; count: number; checksum: number } | undefined
  readonly #clock: WitnessClock
  readonly #clockChange: (() => ClockChange | undefined) | undefined
  readonly close: () => void

  constructor(clock: WitnessClock = ownClock, clockChange?: () => ClockChange | undefined) {
    this.#clock = clock
    this.#clockChange = clockChange
    this.#expectedAt = clock.now() + tickMs
    this.close = clock.every(tickMs, () => {
      this.#notePause()
      this.#expectedAt = clock.now() + tickMs
    })
  }

  /** Returns the observations since the last call. */
  take(): readonly Observation[] {
    this.#notePause()
    const change = this.#clockChange?.()
    if (change) this.#seen.push(change)
    const seen = this.#seen
    this.#seen = []
    this.#deliveries = undefined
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

  spawned(spawn: Omit<Spawn, 'kind' | 'process' | 'time'>): ProcessWitness {
    const process = this.#processes++
    this.#seen.push({ kind: 'spawn', process, ...spawn, time: Math.round(this.#clock.now()) })
    return {
      exited: code => void this.#seen.push({ kind: 'exit', process, code }),
      survived: count => void this.#seen.push({ kind: 'survivors', process, count }),
    }
  }

  /** Observes the calls of `witnessTicket` that `write` makes. `now` reads the machine's monotonic clock. */
  ticketWrite<T>(now: () => number, write: () => T): T {
    return writing.run(({ ticket, state, until }) => {
      const lease = typeof until === 'number' ? Math.floor(until - now()) : until
      this.#seen.push({ kind: 'ticket', ticket, state, ...(lease !== undefined && { lease }) })
    }, write)
  }

  delivered(client: number, node: NodeId, pid: number, bytes: number): void {
    if (!this.#deliveries) {
      this.#deliveries = { kind: 'deliveries', count: 0, checksum: 0 }
      this.#seen.push(this.#deliveries)
    }
    this.#deliveries.count++
    this.#deliveries.checksum = withDelivery(this.#deliveries.checksum, client, node, pid, bytes)
  }

  /** A reload has read this corosync.conf. */
  reread(text: string): void {
    this.#seen.push({ kind: 'file', text: recordedLines(text) })
  }

  closed(peer: NodeId): void {
    this.#seen.push({ kind: 'closed', peer })
  }

  failed(error: string): void {
    this.#seen.push({ kind: 'error', error: error.slice(0, longestError) })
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

  #notePause(): void {
    const ms = Math.floor(this.#clock.now() - this.#expectedAt)
    if (ms < shortestPauseMs) return
    this.#expectedAt += ms
    this.#seen.push({ kind: 'pause', ms })
  }
}
