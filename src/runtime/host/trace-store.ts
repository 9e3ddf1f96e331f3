/*
 * The trace store compresses and writes events in the thread pool once a second, and drops them rather than delay a step. It takes
 * 64 kB of events a second, in bursts of 8 MB.
 */

import { type Header, longestLine } from '../../trace/format.ts'
import { withoutKeys } from '../../trace/keys.ts'
import { awaitWithTimeout, type Clock } from './clock.ts'
import type { Log } from './log.ts'
import type { SegmentFiles } from './segment-files.ts'

export type HeaderPieces = (more: Pick<Header, 'gap' | 'clockStep'>) => Iterable<string>

interface StoreOptions {
  readonly files: SegmentFiles
  readonly clock: Clock
  /** The clock of the events. */
  readonly traceTime: () => number
  readonly log: Log
  /** The limit on all segments together, in bytes. */
  readonly limit: () => number
}

/** Text that waits for the disk. A batch with a header begins a segment. */
interface Batch {
  readonly header?: { readonly time: number; readonly pieces: Iterable<string> }
  text: string
}

const flushMs = 1000
const syncMs = 5000
/** Compressing a batch makes two copies of its text. */
const batchLength = 2 ** 18
const segmentMs = 10 * 60_000
const segmentLength = 16 * 2 ** 20
/** A gap lasts at least this long, and longer if the state that ends it is large. */
const gapMs = 30_000
/** A token bucket, in characters of events. It bounds the processor time that recording takes. */
const traffic = { burst: 8 * 2 ** 20, perMs: 64 }
const maxBacklog = 2 * traffic.burst
/** A gap of the same cause is logged once in this time. */
const quietMs = 3_600_000
const leastStepMs = 1000
const closeMs = 2000

/** The bounded recording of one host. A step never waits for it: what cannot be written becomes a gap, whose cause the next header has. */
export class TraceStore {
  readonly #options: StoreOptions
  #batches: Batch[] = []
  #backlog = 0
  #writing: Promise<void> | undefined
  #cancelFlush: (() => void) | undefined
  /** Each is called when the present batches have been written. */
  readonly #waiters: (() => void)[] = []
  #syncedAt = -Infinity
  #segment: { readonly began: number; readonly clockStep: number; length: number; bytes: number } | undefined
  #headerLength = 0
  #gap: { readonly cause: string; readonly until: number } | undefined
  readonly #loggedAt = new Map<string, number>()
  #allowance = traffic.burst
  /** The time of the latest event. */
  #time = 0

  constructor(options: StoreOptions) {
    this.#options = options
  }

  /** The cause of the present gap, if there is one. */
  get suspended(): string | undefined {
    return this.#gap?.cause
  }

  /** Whether the event of this time is to be appended. It may first begin a segment. */
  admits(time: number, header: HeaderPieces): boolean {
    this.#allowance = Math.min(traffic.burst, this.#allowance + (time - this.#time) * traffic.perMs)
    this.#time = time
    if (this.#gap && (time < this.#gap.until || this.#allowance <= 0 || this.#writing)) return false
    if (this.#allowance <= 0) return this.#suspend('the traffic is too heavy')
    if (this.#backlog > maxBacklog) return this.#suspend('the disk is too slow')
    const clockStep = this.#clockStep()
    if (this.#isSegmentDue(clockStep)) this.#beginSegment(Math.abs(clockStep) > leastStepMs ? clockStep : 0, header)
    return true
  }

  append(line: string): void {
    this.#allowance -= line.length
    if (line.length > longestLine / 2) {
      this.#suspend('an event is too large')
      return
    }
    const last = this.#batches.at(-1)
    if (last && last.text.length < batchLength) last.text += `${line}\n`
    else this.#batches.push({ text: `${line}\n` })
    this.#backlog += line.length + 1
    if (this.#segment) this.#segment.length += line.length
    this.#schedule()
  }

  /** Resolves when all events so far are in the files, or have become a gap. It causes no extra write. */
  async written(): Promise<void> {
    await (this.#batches.length === 0 ? this.#writing : new Promise<void>(resolve => this.#waiters.push(resolve)))
  }

  /** Writes the rest, unless the disk hangs. */
  async close(): Promise<void> {
    const finish = async (): Promise<void> => {
      await this.#writing
      this.#cancelFlush?.()
      await this.#write(true)
    }
    await awaitWithTimeout(this.#options.clock, closeMs, finish())
  }

  /** A pause between the readings of the two clocks would look like a step, so a change is read again. */
  #clockStep(): number {
    const { clock, traceTime } = this.#options
    const step = clock.wall() - traceTime()
    return Math.round(
      Math.abs(step - (this.#segment?.clockStep ?? 0)) > leastStepMs ? clock.wall() - traceTime() : step,
    )
  }

  #isSegmentDue(clockStep: number): boolean {
    const segment = this.#segment
    if (!segment || Math.abs(clockStep - segment.clockStep) > leastStepMs) return true
    // A large state is repeated less often, so that it takes at most a fifth of the text.
    if (segment.length < Math.min(4 * this.#headerLength, longestLine)) return false
    const isFull = segment.length >= segmentLength || segment.bytes >= this.#options.limit() / 8
    return isFull || this.#time - segment.began >= segmentMs
  }

  #beginSegment(clockStep: number, header: HeaderPieces): void {
    const pieces = header({ ...(this.#gap && { gap: this.#gap.cause }), ...(clockStep !== 0 && { clockStep }) })
    this.#batches.push({ header: { time: this.#time + clockStep, pieces }, text: '' })
    this.#segment = { began: this.#time, clockStep, length: 0, bytes: 0 }
    this.#gap = undefined
  }

  #suspend(cause: string): false {
    this.#gap = { cause, until: this.#time + gapMs + this.#headerLength / traffic.perMs }
    this.#segment = undefined
    if (this.#time - (this.#loggedAt.get(cause) ?? -Infinity) < quietMs) return false
    this.#loggedAt.set(cause, this.#time)
    this.#options.log('trace', `the recording has a gap, because ${cause}; it resumes by itself`, 'warning')
    return false
  }

  #schedule(): void {
    if (this.#writing || this.#batches.length === 0) return
    this.#cancelFlush ??= this.#options.clock.after(flushMs, () => {
      this.#cancelFlush = undefined
      this.#writing = this.#write(false).then(() => {
        this.#writing = undefined
        this.#schedule()
      })
    })
  }

  async #write(isLast: boolean): Promise<void> {
    const { files, clock } = this.#options
    const [batches, waiters, segment] = [this.#batches.splice(0), this.#waiters.splice(0), this.#segment]
    try {
      for (let batch = batches.shift(); batch; batch = batches.shift()) {
        const { header, text } = batch
        if (header) await files.begin(header.time).then(() => this.#compressHeader(header.pieces))
        await files.compress(withoutKeys(text))
        this.#backlog -= text.length
      }
      if (isLast) return await files.end()
      const sync = clock.now() - this.#syncedAt >= syncMs
      if (sync) this.#syncedAt = clock.now()
      const bytes = await files.flush(sync)
      if (segment) segment.bytes = bytes
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      this.#batches = []
      waiters.push(...this.#waiters.splice(0))
      this.#backlog = 0
      this.#suspend(code === undefined ? message : `the disk reports ${code}`)
      await files.abandon().catch(() => undefined)
    } finally {
      for (const resolve of waiters) resolve()
    }
  }

  /** The node takes steps while a piece is compressed, so a large state holds it up for one field at a time. */
  async #compressHeader(pieces: Iterable<string>): Promise<void> {
    let text = ''
    this.#headerLength = 0
    for (const piece of pieces) {
      text += withoutKeys(piece)
      this.#headerLength += Buffer.byteLength(piece)
      if (this.#headerLength > longestLine) throw new Error('the state is too large')
      if (text.length < 2 ** 16) continue
      await this.#options.files.compress(text)
      text = ''
    }
    await this.#options.files.compress(`${text}\n`)
  }
}
