import type { ClosedModel } from '../model/closed.ts'
import type { EngineState } from '../packed/engine.ts'
import { HeapFull } from '../packed/heap.ts'
import { LimitReached, type Limits, type Progress, type Report, type SavedSearch } from '../results/report.ts'
import { SpreadEngine, type SpreadEngineOptions } from '../spread/engine.ts'
import { type Collective, gatherItems, gatherNamed, RankLost, sum } from '../spread/ranks.ts'
import { type CheckpointHead, type Part, pagedLog } from '../spread/saved.ts'
import type { Engine } from './engine.ts'
import { Search } from './search.ts'

export interface SpreadOptions extends SpreadEngineOptions {
  /**
   * The number of states after which a kernel (code generated for the model) takes over the expansion. Until then, every rank runs
   * the same search and holds all states. Afterwards the states are distributed over the ranks.
   */
  readonly warm: number
  /** The checkpoint to resume from. If it was saved after the states were distributed, it lists the parts that this rank reads. */
  readonly resume?: SavedSearch | (CheckpointHead & { readonly parts: readonly Part[] })
  /** Saves a checkpoint when one is due at some rank, and when the search ends incomplete. */
  readonly keeper?: {
    readonly due: () => boolean
    readonly keep: (saved: SavedSearch | (CheckpointHead & { readonly part: Part })) => Collective<void>
  }
}

/** The memory that the ranks hold and the data that they have sent, in bytes. */
export interface Usage {
  readonly bytes: number
  /** The most that one rank has held so far. */
  readonly fullest: number
  readonly sent: number
}

/**
 * One rank of a distributed breadth-first search. Every rank returns the same report as a search in one process would, except for
 * `bytes`. A limit that one rank reaches ends all ranks. The memory limit applies to each rank.
 */
export class SpreadSearch extends Search {
  usage: Usage = { bytes: 0, fullest: 0, sent: 0 }
  /** Some rank has stopped answering, so no further collective operation is possible. */
  lost = false
  readonly #options: SpreadOptions
  readonly #sentBefore: number
  /** Absent until the states are distributed. */
  #distributed: SpreadEngine | undefined

  constructor(model: ClosedModel, limits: Limits, wanted: readonly string[], options: SpreadOptions) {
    const { expand, warm, resume } = options
    super(model, limits, wanted, { expand, warm, expected: 0, ...(resume && 'log' in resume && { resume }) })
    this.#options = options
    this.#sentBefore = options.ranks.sent()
  }

  protected override get engine(): Engine {
    return this.#distributed ?? super.engine
  }

  override *run(): Generator<Progress, Report> {
    const report = yield* super.run()
    try {
      if (!this.lost) yield* this.#waiting(this.#agree(undefined, report.verdict === 'incomplete'))
    } catch (error) {
      if (!this.lost) throw error
    }
    return { ...report, bytes: this.usage.bytes }
  }

  protected override *begin(): Generator<Progress, boolean> {
    // No rank may stop by itself in the middle of a round.
    this.space.parts.pulse = () => {}
    const { resume } = this.#options
    if (!resume || 'log' in resume) return yield* super.begin()
    this.restore(resume.checkpoint)
    yield* this.#waiting(this.#spread(resume.checkpoint.engine, resume.pages, resume.parts))
    return true
  }

  protected override *advance(): Generator<Progress, void> {
    const limit = yield* this.#waiting(this.#agree(this.limit(), this.#options.keeper?.due() === true))
    if (limit !== undefined) throw new LimitReached(limit)
    const { engine } = this
    const saved = engine.warmUp?.() && engine.save?.()
    if (saved) yield* this.#waiting(this.#takeOver({ ...saved, log: saved.log.slice() }))
    if (this.#distributed) yield* this.#waiting(this.#batch(this.#distributed))
    else this.expand()
    yield this.progress(this.parent)
  }

  *#batch(engine: SpreadEngine): Collective<void> {
    const { next, bounded } = yield* engine.advance(this.parent, this.to, this.limits.states)
    this.parent = next
    this.bounded += bounded
    yield* this.#trace(engine)
  }

  /** Fetches the paths to violations at once, so that a counterexample survives the loss of a rank that holds some of its states. */
  *#trace(engine: SpreadEngine): Collective<void> {
    for (const { index } of this.found.values()) yield* engine.trace(index)
  }

  /** Distributes the states that every rank has found by itself. */
  *#takeOver({ log, ...saved }: EngineState): Collective<void> {
    const { pages, part } = pagedLog(log, saved.layout, this.parent)
    yield* this.#spread(saved, pages, this.#options.ranks.rank === 0 ? [part] : [])
  }

  *#spread(
    saved: CheckpointHead['checkpoint']['engine'],
    pages: CheckpointHead['pages'],
    parts: readonly Part[],
  ): Collective<void> {
    const engine = new SpreadEngine(this.space, this.checked, this.#options, this.listener, saved, pages)
    this.#distributed = engine
    yield* engine.adopt(parts)
    yield* this.#trace(engine)
  }

  /** Returns the limit of the lowest rank that has reached one. If none has, saves a checkpoint if any rank requests it. */
  *#agree(limit: string | undefined, keep: boolean): Collective<string | undefined> {
    const { ranks, keeper } = this.#options
    const all = yield* gatherNamed(ranks, {
      limited: Number(limit !== undefined),
      keep: Number(keep),
      bytes: this.bytes,
      sent: ranks.sent() - this.#sentBefore,
    })
    this.usage = { bytes: sum(all.bytes), fullest: Math.max(this.usage.fullest, ...all.bytes), sent: sum(all.sent) }
    if (sum(all.limited) > 0) return (yield* gatherItems(ranks, limit === undefined ? [] : [limit]))[0]
    if (!keeper || sum(all.keep) === 0) return undefined
    if (this.engine.save) yield* keeper.keep(this.snapshot(this.engine.save()))
    if (this.#distributed) {
      const { engine, pages, part } = this.#distributed.savePart()
      yield* keeper.keep({ checkpoint: this.checkpoint(engine), pages, part })
    }
    return undefined
  }

  /** Runs a collective operation, and yields progress while it waits for other ranks. The loss of a rank ends the search like a limit. */
  *#waiting<T>(together: Collective<T>): Generator<Progress, T> {
    try {
      for (let now: Progress | undefined; ;) {
        const { done, value } = together.next()
        if (done) return value
        now ??= this.progress(this.parent)
        yield now
      }
    } catch (error) {
      // A search in one process reports a full heap as a limit. Here it must be fatal, or the other ranks would wait for ever.
      if (error instanceof HeapFull) throw new Error(`${error.message}: pass --max-memory`)
      if (!(error instanceof RankLost)) throw error
      this.lost = true
      for (const [property, { index }] of this.found)
        if (this.#distributed?.isTraced(index) === false) this.found.delete(property)
      throw new LimitReached(error.message)
    }
  }
}
