import type { NodeId } from '../../../src/core/machine.ts'
import type { Stack } from '../../../src/core/stack.ts'
import type { BrokenProperty } from '../broken-properties.ts'
import type { Release } from './linked-release.ts'
import { OwnRun } from './own-run.ts'
import type { PropertyChecker } from './property-checker.ts'
import type { Stretch } from './stretch.ts'
import type { Warning } from './warnings.ts'

/** Whether the steps of a node are certainly missing from what a checker sees, or only may be. */
type Missing = 'certainly' | 'possibly'

/** The checking of the nodes that run one release. */
interface OfRelease {
  /** Absent if no model of the release has properties for these stacks. */
  readonly checker: PropertyChecker | undefined
  /** The nodes that were reported to the checker as unrecorded, and have not begun a stretch since. It avoids repeated reports. */
  readonly unrecorded: Map<NodeId, Missing>
}

/**
 * The property checkers of one pass over the traces.
 *
 * A property reads the state of the machines, which differs between releases. So each release in the traces has its own checker, which
 * sees the steps of its own nodes only. To that checker, a node of another release is like one without a trace: it is *unrecorded*, and
 * the checker may not conclude anything from its silence. This class finds the checker of a stretch, and reports the unrecorded nodes to it.
 *
 * A user's own machines have no such checkers. Their steps are collected in `own`, and checked as a whole at the end.
 */
export class PropertyCheckers {
  own: OwnRun | undefined
  readonly #releases = new Map<Release, OfRelease>()
  /** What is not checked, and why. */
  readonly #notes = new Set<string>()
  readonly #broken: readonly BrokenProperty[]

  /** The `broken` properties raised a runtime error in an earlier pass, and are skipped. */
  constructor(broken: readonly BrokenProperty[]) {
    this.#broken = broken
  }

  of({ release }: Stretch): PropertyChecker | undefined {
    return this.#releases.get(release)?.checker
  }

  /** Creates the checker for the release of a stretch, unless it has one. The stacks select the properties. */
  prepare({ release, header }: Stretch, stacks: readonly Stack[]): void {
    if (this.#releases.has(release) || this.own) return
    const historyChecker = release.historyCheckerOf?.(stacks, header.model)
    if (historyChecker) {
      this.own = new OwnRun(historyChecker)
      return
    }
    const checker = release.checkerOf(stacks, header.model, new Set(this.#broken.map(one => one.property)))
    if ('none' in checker) this.#notes.add(checker.none)
    this.#releases.set(release, { checker: 'none' in checker ? undefined : checker, unrecorded: new Map() })
    if (this.#releases.size > 1) this.#notes.add('properties between nodes that ran different releases')
  }

  /** A node's steps are recorded from here on. Those before a gap or an upgrade are unknown to its checker. */
  begins(stretch: Stretch, afterGap: boolean): void {
    const { header, node, snapshot, release, previous } = stretch
    const checker = this.of(stretch)
    const hasChangedRelease = previous !== undefined && previous.release !== release
    if (afterGap) this.cutHistory(header.node)
    if (afterGap || hasChangedRelease) checker?.unrecorded?.(header.node, true)
    this.#releases.get(release)?.unrecorded.delete(header.node)
    checker?.runs?.(node, header.observed === true)
    if (snapshot) checker?.resumed?.(header.node, snapshot)
  }

  /** Reports a node as unrecorded to the checker of a release, unless that knows as much already. */
  reportUnrecorded(release: Release, node: NodeId, missing: Missing): void {
    const own = this.#releases.get(release)
    const reported = own?.unrecorded.get(node)
    if (!own || reported === 'certainly' || reported === missing) return
    own.unrecorded.set(node, missing)
    own.checker?.unrecorded?.(node, missing === 'certainly')
  }

  /**
   * An unrecorded step has influenced the node of this stretch. That step may be one of any node that runs another release, or whose trace
   * has ended, so all of these are reported. `latest` has the latest stretch of each node.
   */
  reportUnseenNodes({ release }: Stretch, latest: ReadonlyMap<NodeId, Stretch>): void {
    for (const [node, other] of latest) {
      const hasRun = other.life !== undefined || other.previous !== undefined
      if (other.release !== release) this.reportUnrecorded(release, node, 'certainly')
      else if (hasRun && other.phase !== 'running')
        this.reportUnrecorded(release, node, other.hasLostPast ? 'certainly' : 'possibly')
    }
  }

  /** The history of a user's own machines ends for this node at its first gap. */
  cutHistory(node: NodeId): void {
    if (!this.own) return
    this.own.gapOf(node)
    this.#notes.add(`properties that involve node ${node}, beyond the first gap`)
  }

  properties(): string[] {
    return [...new Set(this.#checkers().flatMap(one => one.properties()))]
  }

  notes(): string[] {
    return [...new Set([...this.#notes, ...this.#checkers().flatMap(one => one.notes())])]
  }

  warnings(): Warning[] {
    return this.#checkers().flatMap(one => one.warnings?.() ?? [])
  }

  broken(): BrokenProperty[] {
    return [...this.#broken, ...this.#checkers().flatMap(one => one.broken?.() ?? [])]
  }

  #checkers(): PropertyChecker[] {
    return [...this.#releases.values()].flatMap(one => one.checker ?? [])
  }
}
