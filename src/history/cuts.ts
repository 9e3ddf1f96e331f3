/* Finds when the clients beyond a partition lost a resource, which its node kept running for a while. */
import { hasFailed, hasLeftCleanly, hasQuorumAfter } from './coverage.ts'
import type { Entry, Key, Period } from './entries.ts'
import type { History } from './history.ts'
import { lossOfContact, rotationMs } from './moments.ts'
import { within } from './periods.ts'

/** The stop of a resource begins within this time after the loss of its ticket. */
export const ticketMs = 60_000

/**
 * The time from the cut until the cluster noticed it, if the node `left` was cut off before it ceased to serve at `at`. `reached` is the
 * node that took over.
 */
export function cutBefore(history: History, left: Key, reached: Key | undefined, at: number): Period | undefined {
  const cuts = [...ringCutsOf(history, left, at), ...siteCutsOf(history, left, reached, at)]
  // A node that fails was last heard up to a rotation of the token before.
  const isEarlier = (one: Period): boolean => one.from < at - (history.isTraced(left, at + 1) ? 0 : rotationMs)
  return cuts.filter(isEarlier).sort((a, b) => a.from - b.from)[0]
}

/** A side with quorum has lost the node, or the node has lost quorum with peers that may have kept running. */
function ringCutsOf(history: History, node: Key, at: number): Period[] {
  const isCut = (loss: Entry<'lost'>): boolean =>
    loss.node === node
      ? hasQuorumAfter(history, loss)
      : loss.by === node && !hasQuorumAfter(history, loss) && !hasFailed(history, loss)
  const isOver = (loss: Entry<'lost'>): boolean =>
    within(history.all('contact', loss.node), loss.at, at).some(one => one.by === loss.by) ||
    within(history.all('quorum', node), loss.at, at).some(one => one.quorate) ||
    within(history.all('ring', node), loss.at + rotationMs, at).some(
      one => hasQuorumAfter(history, one) && one.members.length > 1,
    )
  return history
    .all('lost')
    .filter(one => one.since < at && isCut(one) && !isOver(one) && !hasLeftCleanly(history, one))
    .map(one => ({ from: one.since, until: one.at }))
}

/** The site has lost its ticket to another because its member heard no other. */
function siteCutsOf(history: History, left: Key, reached: Key | undefined, at: number): Period[] {
  const ring = history.ringOf(left)
  if (reached === undefined || history.ringOf(reached) === ring) return []
  return history.all('lease').flatMap(lease => {
    const isLast = lease.at < at && lease.until > at - ticketMs && history.ringOf(lease.by) === ring
    const moment = isLast && lease.ending === 'expired' && lossOfContact(history, lease)
    return moment ? { from: moment.from, until: lease.until } : []
  })
}
