import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { NodeId } from '../../../src/core/machine.ts'
import type { Event } from '../../../src/trace/format.ts'
import { noteBroken } from '../broken-properties.ts'
import { placeOf } from './alignment.ts'
import type { Causality } from './causality.ts'
import type { Extent } from './extent.ts'
import type { Coverage, Judgement } from './judgement.ts'
import type { Violation } from './property-checker.ts'
import type { PropertyCheckers } from './property-checkers.ts'
import { type Refusal, rejectionOf } from './rejection.ts'
import type { Located } from './selection.ts'
import type { Stretch } from './stretch.ts'
import { leavesDoubt } from './warnings.ts'

/** Gives the verdict of a pass, with what that has covered so far. */
export class Verdicts {
  readonly #stretches: ReadonlyMap<NodeId, Stretch>
  readonly #extent: Extent
  readonly #checkers: PropertyCheckers
  readonly #causality: Causality

  constructor(
    stretches: ReadonlyMap<NodeId, Stretch>,
    extent: Extent,
    checkers: PropertyCheckers,
    causality: Causality,
  ) {
    this.#stretches = stretches
    this.#extent = extent
    this.#checkers = checkers
    this.#causality = causality
  }

  violated(next: Located, { property, why, site }: Violation): Judgement {
    const unordered = this.#causality.unorderedAt(next.event.time + this.#stretchOf(next.event).offset)
    if (!unordered)
      return this.rejected(next, { why: `${property} does not hold after this event: ${why}`, path: [], site })
    const [one, other] = unordered
    const doubt = `the clocks of node ${one} and node ${other} agree, which only the traces of the other nodes can show`
    return this.undetermined([`${property} does not hold after ${placeOf(next.at)} if ${doubt}`], [])
  }

  rejected(next: Located, refusal: Refusal): Judgement {
    const rejection = rejectionOf(next, this.#stretchOf(next.event).header.incarnation, refusal)
    return {
      judgement: 'rejected',
      rejection: { ...rejection, time: next.event.time + this.#stretchOf(next.event).clockStep },
      ...this.coverage(),
    }
  }

  undetermined(reasons: readonly string[], diagnostics: readonly Diagnostic[]): Judgement {
    return { judgement: 'undetermined', reasons, diagnostics, ...this.coverage() }
  }

  /** The verdict if a warning leaves a guarantee in doubt. */
  doubts(): Judgement | undefined {
    const found = (this.coverage().warnings ?? []).filter(leavesDoubt).map(one => one.text)
    return found.length > 0 ? this.undetermined(found, []) : undefined
  }

  coverage(broken: readonly string[] = this.#checkers.broken().map(noteBroken)): Coverage {
    const warnings = [...this.#extent.warnings.values(), ...this.#checkers.warnings()]
    return {
      ...(warnings.length > 0 && { warnings }),
      ...this.#extent.coverage(this.#stretches, this.#checkers.own?.checker.model),
      properties: [...this.#checkers.properties(), ...this.#extent.deadlines],
      notes: [...broken, ...this.#extent.notes, ...this.#checkers.notes()],
    }
  }

  #stretchOf({ node }: Event): Stretch {
    return this.#stretches.get(node) as Stretch
  }
}
