import type { NodeId } from '../../../src/core/machine.ts'
import type { Stack } from '../../../src/core/stack.ts'
import type { BrokenProperty } from '../broken-properties.ts'
import type { Release } from './linked-release.ts'
import { OwnRun } from './own-run.ts'
import type { PropertyChecker } from './property-checker.ts'
import type { Stretch } from './stretch.ts'

/** The property checkers of a pass: one for each release, to which the nodes of other releases are unrecorded. */
export class PropertyCheckers {
  /** For a user's own machines, in place of the checkers. */
  own: OwnRun | undefined
  readonly #checkers = new Map<Release, PropertyChecker | undefined>()
  readonly #notes = new Set<string>()
  readonly #broken: readonly BrokenProperty[]
  /** The nodes of which each checker has been told that they are unrecorded, and has had no step since; each with `isGap`. */
  readonly #unrecorded = new Map<Release, Map<NodeId, boolean>>()

  /** `broken` are the properties to skip. */
  constructor(broken: readonly BrokenProperty[]) {
    this.#broken = broken
  }

  of({ release }: Stretch): PropertyChecker | undefined {
    return this.#checkers.get(release)
  }

  /** Creates the checker for the release of a stretch. The set of stacks selects the properties. */
  prepare({ release, header }: Stretch, stacks: readonly Stack[]): void {
    if (this.#checkers.has(release) || this.own) return
    const own = release.historyCheckerOf?.(stacks, header.model)
    if (own) {
      this.own = new OwnRun(own)
      return
    }
    const checker = release.checkerOf(stacks, header.model, new Set(this.#broken.map(one => one.property)))
    if ('none' in checker) this.#notes.add(checker.none)
    this.#checkers.set(release, 'none' in checker ? undefined : checker)
    this.#unrecorded.set(release, new Map())
    if (this.#checkers.size > 1) this.#notes.add('properties between nodes that ran different releases')
  }

  begins(stretch: Stretch, afterGap: boolean): void {
    const { header, node, snapshot, release } = stretch
    const checker = this.of(stretch)
    if (afterGap) this.cutHistory(header.node)
    if (afterGap || (stretch.previous?.release ?? release) !== release) checker?.unrecorded?.(header.node, true)
    this.#unrecorded.get(release)?.delete(header.node)
    checker?.runs?.(node, header.observed === true)
    if (snapshot) checker?.resumed?.(header.node, snapshot)
  }

  /** Tells the checker of a release that this node may be taking steps that it does not see. */
  unrecorded(release: Release, node: NodeId, isGap: boolean): void {
    const told = this.#unrecorded.get(release)
    if (!told || told.get(node) === true || told.get(node) === isGap) return
    told.set(node, isGap)
    this.#checkers.get(release)?.unrecorded?.(node, isGap)
  }

  /** Something unrecorded has influenced this node. It may stem from any node whose trace has ended, or is of another release. */
  forgetOthers({ release }: Stretch, stretches: ReadonlyMap<NodeId, Stretch>): void {
    for (const [node, one] of stretches)
      if (one.release !== release || (one.phase !== 'running' && (one.life || one.previous)))
        this.unrecorded(release, node, one.release !== release || one.hasLostPast)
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

  broken(): BrokenProperty[] {
    return [...this.#broken, ...this.#all().flatMap(one => one.broken?.() ?? [])]
  }

  #all(): PropertyChecker[] {
    return [...this.#checkers.values()].filter(one => one !== undefined)
  }
}
