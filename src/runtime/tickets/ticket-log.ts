import { tags } from '../../../gen/tags.ts'
import type { CandidacyChanged, Obstacle } from '../../../gen/ticket/messages.ts'
import type { NodeId } from '../../core/machine.ts'
import type { NodeStep } from '../../core/stack.ts'
import type { Log } from '../daemon/daemon.ts'
import type { Host } from '../host/host.ts'
import type { Grant } from './cib.ts'
import { absenceTexts } from './cib-calls.ts'
import { viewOf } from './view.ts'

/** Logs what happens to one ticket, and why. */
interface TicketLog {
  readonly observe: (step: NodeStep) => void
  readonly write: (state: Grant['state'], term: number) => void
  /** Records the end of the handler, with the cause if it failed. */
  readonly handled: (failure: string | undefined) => void
  readonly severalOwners: (owners: readonly NodeId[]) => void
  readonly obstacleText: (obstacle: Obstacle) => string
  /** Why this site does not stand in elections, or `null` if it does. */
  readonly obstacle: () => string | null
}

export function createTicketLog(host: Host, nameOf: (id: NodeId) => string, log: Log): TicketLog {
  let handlerFailure: string | undefined
  let obstacle: string | null = null
  let [lastOwners, lastWrite, lastAwaited, lastExitBlocker, lastHold] = ['', '', '', '', '']
  let lastStopMs: number | undefined

  function obstacleText(one: Obstacle): string {
    switch (one.kind) {
      case 'NoBid':
        return 'this site bids 0'
      case 'NoQuorum':
        return viewOf(host).candidacy.principal
          ? "this site's cluster has no quorum, or does not answer"
          : 'without fencing, only a partition with most of the nodes, or half with the lowest id, acts for this site'
      case 'HandlerFailed':
        return `before-acquire-handler failed: ${handlerFailure ?? 'it did not end within renewal-freq'}`
      case 'PrerequisiteFailed':
        return `attr-prereq ${one.name} is not met`
      case 'NoTaker':
        return 'no other site answers and would take it'
      case 'ModesDiffer':
        return 'a member has another protocol or mode. muster status names it. Give all the same protocol, which beside boothd is --booth-protocol'
      case 'StopsTooSlowly':
        return one.need.holds
          ? "a resource of the ticket is unmanaged here, and booth's protocol has no hold"
          : `booth's protocol needs acquire-after = ${one.need.time / 1000} for this site's CIB, or shorter timeouts`
      case 'NotFloating':
        return 'Pacemaker would keep the grant if this machine failed, so a site of several nodes needs a floating member'
      case 'SitesSilent':
        return `${one.sites.items.map(nameOf).join(' and ')} may have it, because its member or a node of its cluster does not answer. If that site runs nothing, add --immediate`
    }
  }

  function releaseCause(): string {
    const { revoking, leaving, candidacy, writer } = viewOf(host)
    if (revoking) return 'to revoke it'
    if (leaving) return 'to shut down (a second SIGTERM exits without a handover)'
    if (writer.absence === 'SiteDown') return 'to release it, since its cluster has been shut down for a whole lease'
    if (candidacy.bid?.value === 0) return 'to release it, since this site bids 0'
    return candidacy.passed === false ? 'to release it, since its handler failed' : 'to release it to another site'
  }

  /** Logs what a grant or a shutdown is waiting for, whenever that changes. */
  function logWaiting(): void {
    const { unanswered, leaving, writer } = viewOf(host)
    const sites = unanswered.map(nameOf).join(' and ')
    if (sites !== '' && sites !== lastAwaited)
      log(
        'ticket',
        `the grant waits for ${sites}, which may still own the ticket: until that member answers and its cluster has reported the resources stopped`,
      )
    lastAwaited = sites
    const cause = leaving && writer.absence ? absenceTexts[writer.absence] : ''
    if (cause !== '' && cause !== lastExitBlocker)
      log(
        'ticket',
        `this member keeps the ticket and does not exit: ${cause}. Start the node again. After a second SIGTERM, another site may start them too`,
        'warning',
      )
    lastExitBlocker = cause
  }

  function logHold(): void {
    const { held, isHeld, measured } = viewOf(host)
    const hold = held ? nameOf(held.site) : isHeld ? 'this site' : ''
    if (hold !== lastHold) log('ticket', hold ? `${hold} holds it, so it does not fail over` : 'the hold has ended')
    lastHold = hold
    if (measured && measured.time !== lastStopMs)
      log('ticket', `this site needs at most ${measured.time / 1000} s to stop its resources`)
    lastStopMs = measured?.time
  }

  return {
    obstacleText,
    obstacle: () => obstacle,
    observe: ({ parts }) => {
      logWaiting()
      logHold()
      const signals = parts.flatMap(({ effects }) => effects.flatMap(one => (one.kind === 'emit' ? [one.signal] : [])))
      const standing = signals.findLast((one): one is CandidacyChanged => one.kind === tags.CandidacyChanged)
      if (!standing) return
      const now = standing.obstacle && obstacleText(standing.obstacle)
      if (now !== obstacle)
        log('ticket', now ? `this site stands in no election: ${now}` : 'this site stands in elections')
      obstacle = now
    },
    write: (state, term) => {
      const [owner] = viewOf(host).owners
      const texts = {
        granted: 'granted here',
        standby: `waiting for its resources to stop, ${releaseCause()}; a failed stop needs a cleanup in the cluster`,
        revoked: `not granted here; owner: ${owner === undefined ? 'none' : nameOf(owner)}`,
      }
      const text = `${texts[state]}, term ${term}`
      // A lease renewal repeats the same write, and would flood the log.
      if (text !== lastWrite) log('ticket', text)
      lastWrite = text
    },
    handled: failure => {
      handlerFailure = failure
    },
    severalOwners: owners => {
      const now = owners.map(nameOf).join(' and ')
      if (now !== lastOwners)
        log('ticket', `WARNING: this manual ticket is granted to ${now}; revoke it at one of them`, 'error')
      lastOwners = now
    },
  }
}
