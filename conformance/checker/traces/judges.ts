import type { NodeId } from '../../../src/core/machine.ts'
import type { Stack } from '../../../src/core/stack.ts'
import type { BrokenLaw } from '../broken-laws.ts'
import type { Laws } from './laws.ts'
import { OwnRun } from './own-run.ts'
import type { PropertyChecker } from './property-checker.ts'
import type { Stretch } from './stretch.ts'

/** The property checkers of a pass: one for each release, to which the nodes of other releases are unrecorded. */
export class Judges {
  /** For a user's own machines, in place of the checkers. */
  own: OwnRun | undefined
  readonly #checkers = new Map<Laws, PropertyChecker | undefined>()
  readonly #notes = new Set<string>()
  readonly #broken: readonly BrokenLaw[]
  /** The nodes of which each checker has been told that they are unrecorded, and has had no step since; each with `isGap`. */
  readonly #unrecorded = new Map<Laws, Map<NodeId, boolean>>()

  /** `broken` are the properties to skip. */
  constructor(broken: readonly BrokenLaw[]) {
    this.#broken = broken
  }

  of({ laws }: Stretch): PropertyChecker | undefined {
    return this.#checkers.get(laws)
  }

  /** Creates the checker for the release of a stretch. The set of stacks selects the properties. */
  prepare({ laws, header }: Stretch, stacks: readonly Stack[]): void {
    if (this.#checkers.has(laws) || this.own) return
    const own = laws.historyJudgeOf?.(stacks, header.model)
    if (own) {
      this.own = new OwnRun(own)
      return
    }
    const judge = laws.judgeOf(stacks, header.model, new Set(this.#broken.map(one => one.law)))
    if ('none' in judge) this.#notes.add(judge.none)
    this.#checkers.set(laws, 'none' in judge ? undefined : judge)
    this.#unrecorded.set(laws, new Map())
    if (this.#checkers.size > 1) this.#notes.add('properties between nodes that ran different releases')
  }

  begins(stretch: Stretch, afterGap: boolean): void {
    const { header, node, snapshot, laws } = stretch
    const checker = this.of(stretch)
    if (afterGap) this.cutHistory(header.node)
    if (afterGap || (stretch.previous?.laws ?? laws) !== laws) checker?.unrecorded?.(header.node, true)
    this.#unrecorded.get(laws)?.delete(header.node)
    checker?.runs?.(node, header.observed === true)
    if (snapshot) checker?.resumed?.(header.node, snapshot)
  }

  /** Tells the checker of a release that this node may be taking steps that it does not see. */
  unrecorded(laws: Laws, node: NodeId, isGap: boolean): void {
    const told = this.#unrecorded.get(laws)
    if (!told || told.get(node) === true || told.get(node) === isGap) return
    told.set(node, isGap)
    this.#checkers.get(laws)?.unrecorded?.(node, isGap)
  }

  /** Something unrecorded has influenced this node. It may stem from any node whose trace has ended, or is of another release. */
  forgetOthers({ laws }: Stretch, stretches: ReadonlyMap<NodeId, Stretch>): void {
    for (const [node, one] of stretches)
      if (one.laws !== laws || (one.phase !== 'running' && (one.life || one.previous)))
        this.unrecorded(laws, node, one.laws !== laws || one.hasLostPast)
  }

  cutHistory(node: NodeId): void {
    this.own?.gapOf(node)
    if (this.own) this.#notes.add(`properties that involve node ${node}, beyond the first gap`)
  }

  properties(): string[] {
    return [...new Set(this.#all().flatMap(one => one.properties()))]
  }

  notes(): string[] {
    return [...new Set([...this.#notes, ...this.#all().flatMap(one => one.notes())])]
  }

  broken(): BrokenLaw[] {
    return [...this.#broken, ...this.#all().flatMap(one => one.broken?.() ?? [])]
  }

  #all(): PropertyChecker[] {
    return [...this.#checkers.values()].filter(one => one !== undefined)
  }
}
