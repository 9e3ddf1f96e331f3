import { lastTime, minute } from '../facts/fact.ts'
import type { Aspect } from '../state/aspects.ts'
import type { Claim } from '../state/claims.ts'
import { longest, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import { say, timed } from './sentences.ts'

const needingRecovery: readonly Aspect[] = ['fencing', 'membership', 'operation', 'ban']

/** Names the troubles of Muster's daemons that have not caused a period, but may have delayed the recovery from it. */
export function circumstancesOf({ aspect, first, last, end }: Period, state: State): Claim[] {
  if (!needingRecovery.includes(aspect)) return []
  const until = Math.min(end?.at ?? Infinity, lastTime(last) + minute)
  const begun = (other: Aspect): Period[] => state.periods(other).filter(one => one.first.at <= until)
  const plan = begun('planner').findLast(one => (one.end?.at ?? Infinity) > first.at)
  const disk = begun('slow-disk').findLast(one => lastTime(one.last) >= first.at)
  const staysDown = aspect === 'ban' || (aspect === 'operation' && !end)
  const step = staysDown && begun('clock-step').findLast(one => one.last.at >= first.at - 10 * minute)?.first
  return [
    plan && say`Nothing could start, because ${plan.main}.`,
    disk && say`Meanwhile ${longest(disk)}, which can delay a recovery.`,
    step && say`A failure-timeout may end early or late, because ${step}${timed('at', step)}.`,
  ].flatMap(one => one || [])
}
