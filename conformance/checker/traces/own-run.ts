import type { NodeId } from '../../../src/core/machine.ts'
import type { Coverage, Judgement } from './judgement.ts'
import type { HistoryChecker } from './linked-release.ts'
import type { History, Step } from './model-runs/history.ts'

/** The run of a user's own machines. With gaps, it is checked twice: all nodes up to the first gap, and the nodes without a gap throughout. */
export class OwnRun {
  readonly checker: HistoryChecker
  readonly history = new Map<NodeId, Step[]>()
  readonly #withGaps = new Set<NodeId>()
  #prefix: History | undefined

  constructor(checker: HistoryChecker) {
    this.checker = checker
  }

  gapOf(node: NodeId): void {
    this.#prefix ??= new Map([...this.history].map(([id, steps]) => [id, [...steps]]))
    this.#withGaps.add(node)
  }

  /** Returns `undefined` if no part of the window can be checked. */
  verdict(coverage: Coverage, since: number): Judgement | undefined {
    const whole = this.#check(
      [...this.history].filter(([node]) => !this.#withGaps.has(node)),
      coverage,
      since,
    )
    const early = this.#prefix && this.#check([...this.#prefix], coverage, since)
    if (!early || (early.judgement !== 'rejected' && whole && whole.judgement !== 'accepted')) return whole
    const outcomes = (early.outcomes ?? []).map(one =>
      one.outcome === 'held' && !whole?.properties.includes(one.name)
        ? { ...one, detail: 'up to the first gap only' }
        : one,
    )
    return { ...early, outcomes }
  }

  #check(nodes: [NodeId, readonly Step[]][], coverage: Coverage, since: number): Judgement | undefined {
    if (!nodes.some(([, steps]) => (steps.at(-1)?.time ?? 0) >= since)) return undefined
    const verdict = this.checker.check(new Map(nodes.sort(([a], [b]) => a - b)), coverage)
    if (verdict.judgement !== 'rejected' || verdict.rejection.time >= since) return verdict
    const reasons = [`the properties need the whole history, which fails before the window: ${verdict.rejection.why}`]
    return { judgement: 'undetermined', reasons, diagnostics: [], ...coverage }
  }
}
