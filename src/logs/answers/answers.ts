import type { Entry } from '../timeline/entry.ts'
import type { Run } from '../timeline/timeline.ts'
import type { Told } from '../told.ts'
import type { Answer, DatedAnswer, Evidence, Link } from './answer.ts'
import { arbitrationAnswers } from './arbitration.ts'
import { faintSigns } from './faint-signs.ts'
import { fencingAnswer } from './fenced.ts'
import type { Departure } from './fencings.ts'
import { moveAnswers } from './moves.ts'
import { remarks } from './remarks.ts'
import { resetAnswers } from './resets.ts'
import { resourceAnswers } from './resources.ts'

const gravity: Readonly<Record<Answer['kind'], number>> = {
  fencing: 0,
  reset: 0,
  resource: 1,
  ticket: 1,
  cluster: 1,
  'quorum-device': 2,
  settings: 2,
  move: 3,
  host: 4,
}

/** Derives the answers from the timeline, sorted by severity and then the latest first. */
export function answersOf(
  timeline: readonly Entry[],
  fencings: readonly Run[],
  departures: readonly Departure[],
): Answer[] {
  const evidence: Evidence = { timeline, used: new Set() }
  // The order matters: each analysis skips the entries that earlier ones have used.
  const all = [
    ...fencings.map(run => fencingAnswer(run, evidence, departures)),
    ...resetAnswers(evidence),
    ...resourceAnswers(evidence),
    ...moveAnswers(evidence),
    ...arbitrationAnswers(evidence),
    ...remarks(evidence, departures),
  ]
  const shown = all.some(({ minor }) => !minor) ? all : [...all, ...faintSigns(evidence, departures, all)]
  const rank = ({ kind, minor }: DatedAnswer) => gravity[kind] + (minor ? 10 : 0)
  const times = new Map(timeline.map(({ told, at }) => [told, at]))
  return shown
    .sort((a, b) => rank(a) - rank(b) || b.at - a.at)
    .map(({ at, minor, ...answer }) => ({ ...answer, chain: inTimeOrder(answer.chain, times) }))
}

/** Sorts links by whole seconds, since some logs have no fractions. A link without a time stays after its predecessor. */
function inTimeOrder(chain: readonly Link[], times: ReadonlyMap<Told, number>): Link[] {
  let second = Number.NEGATIVE_INFINITY
  const timed = chain.map(link => {
    const [told] = link.told
    if (told?.at !== undefined) second = Math.floor((times.get(told) ?? told.at) / 1000)
    return { link, second: link.role === 'outage' ? Number.POSITIVE_INFINITY : second }
  })
  return timed.sort((a, b) => a.second - b.second || 0).map(({ link }) => link)
}
