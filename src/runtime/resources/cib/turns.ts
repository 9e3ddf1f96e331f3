import {
  type EditDecided,
  hasTurn,
  longestTurn,
  turnsAfter,
  withoutThoseAhead,
} from '../../../../gen/cluster/edit-turns.ts'
import type { NodeId } from '../../../core/machine.ts'
import { List } from '../../../core/value.ts'
import type { Listener } from '../../groups/listeners.ts'
import { awaitWithTimeout, type Clock } from '../../host/clock.ts'

export interface Turns extends Listener {
  /** Resolves when this node may prepare an edit. Only one caller may wait. */
  readonly take: () => Promise<void>
  /** Whether the other nodes wait for an edit of this one. */
  readonly isAwaited: () => boolean
}

/** Keeps the list of `spec/cluster/edit-turns.mu` for the present ring. */
export function editTurns(self: NodeId, clock: Clock): Turns {
  let waiting = List.of<NodeId>()
  let begin: (() => void) | undefined

  function update(now: List<NodeId>): void {
    waiting = now
    if (hasTurn(waiting, self)) begin?.()
  }

  return {
    handlerFor: kind => {
      if (kind === 'Regular') return () => update(List.of())
      if (kind !== 'EditDecided') return undefined
      return signal => update(turnsAfter(waiting, (signal as EditDecided).origin, (signal as EditDecided).isStale))
    },
    take: async () => {
      if (hasTurn(waiting, self)) return
      await awaitWithTimeout(clock, longestTurn, new Promise<void>(resolve => (begin = resolve)))
      waiting = withoutThoseAhead(waiting, self)
    },
    isAwaited: () => waiting.items.includes(self),
  }
}
