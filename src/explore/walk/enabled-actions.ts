import type { StepReport } from '../results/path.ts'
import { changesOf, textOf } from '../results/step-text.ts'
import type { Outcome } from '../state/locals.ts'
import { actionKinds, kindOf } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import { advancesOf } from '../world/ticks.ts'

/** Identifies an action independently of its index, so that it can be found again after other steps are removed. */
export type ActionKey = string

/** An enabled action with its result. It is valid only while the state is being expanded. */
export interface EnabledAction {
  readonly action: number
  readonly kind: number
  readonly key: () => ActionKey
  readonly next: Int32Array
  readonly outcome: Outcome | undefined
  readonly failed: readonly string[]
  readonly step: () => StepReport
}

/** Visits the enabled actions of a state. */
export function visit(space: Space, state: Int32Array, see: (one: EnabledAction) => void): void {
  let action = 0
  space.expand(state, (kind, node, arg, outcome) => {
    const at = action++
    const failed = space.parts.monitors.take().map(one => one.property)
    see({
      action: at,
      kind,
      next: space.next,
      outcome,
      failed,
      key: () => `${keyOf(space, state, kind, node, arg)}${variantOf(kind, outcome)}`,
      step: () => {
        const taken = {
          action: at,
          kind,
          node,
          arg,
          next: space.next,
          ...(outcome?.chosen && { chosen: outcome.chosen }),
        }
        const why = outcome?.why === undefined ? '' : ` (${outcome.why})`
        const text = `${textOf(space.parts, state, taken)}${why}`
        return outcome?.breach === undefined
          ? { action: at, text, changes: changesOf(space.parts, state, space.next) }
          : { action: at, text: `${text}: ${outcome.breach}`, changes: [] }
      },
    })
  })
}

/** A split is identified by the resulting partition, a tick by the clocks' advances, and any other action by its node and argument. */
function keyOf(space: Space, state: Int32Array, kind: number, node: number, arg: number): ActionKey {
  if (kind === kindOf.split)
    return `split ${space.parts.world.at(space.next[space.parts.surroundingsAt] as number).blocks.join()}`
  if (kind === kindOf.tick) return `tick ${advancesOf(space.parts, state, arg).join()}`
  return `${actionKinds[kind]} ${node} ${arg}`
}

/** Tells apart the actions of one input: by their choices, and the kills within a step by what they lose. */
function variantOf(kind: number, outcome: Outcome | undefined): string {
  const chosen = outcome?.chosen === undefined ? '' : ` choosing ${outcome.chosen}`
  return kind === kindOf.crashWithin ? `${chosen}${outcome?.why ?? ''}` : chosen
}
