import { describe } from '../facts/describe.ts'
import { skew } from '../facts/fact.ts'
import type { Aspect } from '../state/aspects.ts'
import { rolesLost } from '../state/roles.ts'
import type { State } from '../state/state.ts'
import type { Account } from './account.ts'
import { lackingIn, startedText, startsIn } from './recovery.ts'
import { claim, open, overSince, say, timed } from './sentences.ts'

const ofNodes: readonly Aspect[] = ['fencing', 'reset', 'reboot', 'restart', 'membership', 'corosync']

/** The outage of a node is over only when all that ran before runs again, in its role. Corrects an account that ends earlier. */
export function untilRestored(account: Account, state: State): Account {
  const { period, onset, end, severity, evidence } = account
  if (
    !end ||
    end.program === 'status' ||
    severity === 'note' ||
    severity === 'change' ||
    !ofNodes.includes(period.aspect)
  )
    return account
  // Only the log of a node that decides shows what those without a log have taken over.
  const hasDecisions = end.program === 'muster' || state.first(['input-saved', 'planned'], {}, onset.at, end.at)
  if (!(end.kind === 'operation-done' && hasDecisions) && !hasAllLogs(state)) return account
  const lost = rolesLost(onset, end, state)
  const pending = lost.filter(one => !one.end)
  const late = lost.filter(one => one.end && one.end.at > end.at)
  const starts = startsIn(late)
  const last = late
    .flatMap(one => one.end ?? [])
    .sort((a, b) => a.order - b.order)
    .at(-1)
  if (pending.length > 0) {
    const partly = `In part: ${describe(end)}${timed('at', end)}${starts.length > 0 ? `, and then ${startedText(starts)}` : ''}.`
    const lacking = open(`No recognised line shows ${lackingIn(pending)} again.`, ...pending.map(one => one.first))
    return { ...account, end: undefined, outcome: [claim(partly, end, ...starts), lacking] }
  }
  if (!last) return account
  const restored = starts.includes(last)
    ? claim(`${overSince(last, onset)} ${startedText(starts)}.`, ...starts)
    : say`${overSince(last, onset)} ${last}.`
  return {
    ...account,
    end: last,
    outcome: [restored, say`Before that, ${end}${timed('at', end)}.`],
    evidence: [...evidence, end, ...starts],
  }
}

function hasAllLogs(state: State): boolean {
  return state.hosts > 1 && state.all('node-joined').every(({ node, at }) => state.reaches(node, at - skew))
}
