import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { hears } from '../../../../src/core/stack.ts'
import { type SortedSet, same } from '../../../../src/core/value.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import type { Step } from './history.ts'

/** A node's progress in its view. One step of a model with `views` spans many steps of a run, and claims hold only between such steps. */
export interface ViewProgress {
  readonly view: (Named & { readonly members: SortedSet<NodeId> }) | undefined
  /** The number of messages delivered in this view. */
  readonly delivered: number
  /** The number of its own multicasts that have not been delivered to it yet. */
  readonly pending: number
  readonly awaitsTurn: boolean
}

export const noProgress: ViewProgress = { view: undefined, delivered: 0, pending: 0, awaitsTurn: false }

export function progressAfter(
  before: ViewProgress,
  { action, node }: Step,
  emitted: readonly Named[],
  views: NonNullable<TWorld['views']>,
): ViewProgress {
  const progress = {
    ...before,
    pending: before.pending + emitted.filter(one => one.kind === views.multicast.name).length,
  }
  if (typeof action === 'string' || action.input.kind !== 'signal') return progress
  const { signal } = action.input
  if (signal.kind === views.installed.name) {
    const awaitsTurn = views.turns !== undefined && hears(node.stack, views.turns.name)
    return { ...progress, view: signal as NonNullable<ViewProgress['view']>, delivered: 0, awaitsTurn }
  }
  if (signal.kind === views.turns?.name) return { ...progress, awaitsTurn: false }
  if (signal.kind !== views.deliver.name) return progress
  const own = 'from' in signal && signal.from === node.self
  return { ...progress, delivered: progress.delivered + 1, pending: progress.pending - Number(own) }
}

interface Member {
  readonly step: Step
  readonly up: boolean
  readonly progress: ViewProgress
}

/** Returns the running nodes that have work pending, or whose view and deliveries differ from those of a traced member. */
export function unsettled(all: readonly Member[]): NodeId[] {
  const settled = ({ view, delivered, pending, awaitsTurn }: ViewProgress) =>
    view !== undefined &&
    pending <= 0 &&
    !awaitsTurn &&
    all.every(
      ({ step, up, progress }) =>
        !view.members.has(step.node.self) || (up && same(progress.view, view) && progress.delivered === delivered),
    )
  return all.filter(one => one.up && !settled(one.progress)).map(one => one.step.node.self)
}
