import type { NodeId } from '../../../core/machine.ts'
import type { Clock } from '../../host/clock.ts'
import type { TicketView } from '../view.ts'

/** A member counts as silent when it has missed this many roll calls in a row. */
const missedCalls = 3

export interface Silence {
  /** To be called after each step. */
  readonly note: (view: TicketView) => void
  readonly silent: () => readonly NodeId[]
}

/** Times how long each member has left the roll calls of `RegistryMembers` unanswered. They are repeated every `intervalMs`. */
export function watchSilence(clock: Clock, intervalMs: number): Silence {
  let since = new Map<NodeId, number>()
  return {
    note: ({ members: { unanswered, actsForSite } }) => {
      if (unanswered.size === 0 && since.size === 0) return
      since = new Map((actsForSite ? unanswered.items : []).map(id => [id, since.get(id) ?? clock.now()]))
    },
    silent: () => [...since].flatMap(([id, at]) => (clock.now() - at >= missedCalls * intervalMs ? id : [])),
  }
}
