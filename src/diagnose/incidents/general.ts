import { followsInLog, lastTime } from '../facts/fact.ts'
import { aspects } from '../state/aspects.ts'
import { type Claim, type Passage, supported } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Account, Narrator } from './account.ts'
import * as catalogue from './catalogue.ts'
import { circumstancesOf } from './circumstances.ts'
import { commandsFor } from './commands.ts'
import { claim, lasting, overSince, say, timed, unended } from './sentences.ts'

/** Explains a period by the catalogue and by the narrator of its aspect, and keeps the claims that the state supports. */
export function accountOf(period: Period, state: State, narrator: Narrator | undefined): Account {
  const general = generalAccount(period, state)
  const { meaning, reasons, outcome, advice, ...rest } = { ...general, ...narrator?.(period, state, general) }
  const kept = (passage: Passage) => supported(state, passage, ...rest.event.from.slice(0, 1))
  return {
    ...rest,
    meaning: [...kept(meaning), ...kept(circumstancesOf(period, state))],
    reasons: kept(reasons),
    outcome: kept(outcome),
    advice: kept(advice),
  }
}

function generalAccount(period: Period, state: State): Account {
  const { aspect, node, first, main, end } = period
  const cause = state.causeAmong(catalogue.causes[aspect] ?? [], node, first.at)
  // Trouble of an earlier boot does not explain the period.
  const boots = cause && first.host === node ? state.all('boot', { node }, lastTime(cause.last), first.at) : []
  const isStale = cause && boots.some(({ order }) => order > cause.last.order && order < first.order)
  const worded = (one?: catalogue.Text) => (typeof one === 'function' ? one(main, commandsFor(main, state)) : one)
  const [advice, remedy, cure] = [catalogue.advice, catalogue.remedies, catalogue.cures].map(table =>
    worded(table[aspect]),
  )
  return {
    period,
    event: say`${main}`,
    onset: first,
    severity: catalogue.severityOf(aspect),
    meaning: supported(state, catalogue.meanings[aspect], main),
    cause: isStale || (cause && followsInLog(cause.first, period.last)) ? undefined : cause,
    stated: false,
    reasons: supported(state, catalogue.reasons[aspect], main),
    usually: catalogue.usualCauses[aspect] && `Usually ${catalogue.usualCauses[aspect]}.`,
    end,
    outcome: [outcomeOf(period, cure)],
    advice: supported(state, [advice, remedy && lasting(period, remedy)], main),
    covers: [],
    evidence: [],
  }
}

export function outcomeOf(period: Period, cure = 'an end to it'): Claim {
  const { aspect, first, last, end } = period
  if (end) return say`${overSince(end, first)} ${end}.`
  if (aspect === 'stall') return claim(`${overSince(last, first)} a pause is logged when it has ended.`, last)
  if (aspects[aspect].good && aspect !== 'storage') return unended(period, cure)
  const when = timed('at', { told: last.repeats?.last ?? last.told })
  const lastLogged = when ? `It was last logged${when}` : 'No time of day is logged for it'
  if (period.repair) return say`${lastLogged}, and then ${period.repair}.`
  return claim(`${lastLogged}. No recognised line marks its end.`, last)
}
