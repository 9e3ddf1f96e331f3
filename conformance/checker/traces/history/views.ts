import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { hears } from '../../../../src/core/stack.ts'
import { type SortedSet, same } from '../../../../src/core/value.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import type { Step } from './history.ts'

/** How far a node is in its view. One step of a model with `views` is many steps of a run, and claims hold only between them. */
export interface Seat {
  readonly view: (Named & { readonly members: SortedSet<NodeId> }) | undefined
  /** In this view. */
  readonly delivered: number
  /** Its own multicasts that have not come back. */
  readonly pending: number
  readonly awaitsTurn: boolean
}

export const noSeat: Seat = { view: undefined, delivered: 0, pending: 0, awaitsTurn: false }

export function seatAfter(
  before: Seat,
  { act, node }: Step,
  said: readonly Named[],
  views: NonNullable<TWorld['views']>,
): Seat {
  const seat = { ...before, pending: before.pending + said.filter(one => one.kind === views.multicast.name).length }
  if (typeof act === 'string' || act.input.kind !== 'signal') return seat
  const { signal } = act.input
  if (signal.kind === views.installed.name) {
    const awaitsTurn = views.turns !== undefined && hears(node.stack, views.turns.name)
    return { ...seat, view: signal as NonNullable<Seat['view']>, delivered: 0, awaitsTurn }
  }
  if (signal.kind === views.turns?.name) return { ...seat, awaitsTurn: false }
  if (signal.kind !== views.deliver.name) return seat
  const own = 'from' in signal && signal.from === node.self
  return { ...seat, delivered: seat.delivered + 1, pending: seat.pending - Number(own) }
}

interface Seated {
  readonly step: Step
  readonly up: boolean
  readonly seat: Seat
}

/** Of the nodes that are up, those whose view some traced member has not installed, or not heard to its end. */
export function unsettled(all: readonly Seated[]): NodeId[] {
  const settled = ({ view, delivered, pending, awaitsTurn }: Seat) =>
    view !== undefined &&
    pending <= 0 &&
    !awaitsTurn &&
    all.every(
      ({ step, up, seat }) =>
        !view.members.has(step.node.self) || (up && same(seat.view, view) && seat.delivered === delivered),
    )
  return all.filter(one => one.up && !settled(one.seat)).map(one => one.step.node.self)
}
