import { areLoggedTogether, type Fact, minute, second, skew } from '../facts/fact.ts'
import { type Aspect, ranking } from '../state/aspects.ts'
import type { Outage } from '../state/outages.ts'
import type { Period } from '../state/periods.ts'
import { aftermath, type State } from '../state/state.ts'
import { isOfTrace } from '../told.ts'
import { type Account, type Severity, severities } from './account.ts'
import { followShutdown } from './catalogue.ts'
import { accountOf } from './general.ts'
import { narrators } from './narrators.ts'
import { untilRestored } from './restoration.ts'

/** A change for the worse, with all that belongs to it. */
export interface Incident {
  /** The gravest event, then its cause, and so on. */
  readonly path: readonly [Account, ...Account[]]
  readonly severity: Severity
  /** The other periods that have the same cause, or that an account on the path covers. */
  readonly parts: Account[]
}

/** The periods of these aspects are incidents of their own, even if they share a cause with a graver one. */
const independent: readonly Aspect[] = ['overlap', 'fencing', 'operation', 'split-brain', 'active-twice']
/** Only this many of the latest periods of each aspect are explained. */
const mostOfAspect = 200
const longestPath = 6
/** The failures of resources within this many milliseconds usually follow from the first, unless that was over. */
const burst = 2 * minute
const day = 24 * 60 * minute

/** Groups the periods of a state into incidents, which are sorted by severity, then by aspect, and then the latest first. */
export function incidentsIn(
  state: State,
  outages: readonly Outage[],
): { readonly incidents: Incident[]; readonly unexplained: number } {
  const accounts = new Map<Period, Account>()
  function explain(period: Period): Account {
    const account = accounts.get(period) ?? untilRestored(accountOf(period, state, narrators[period.aspect]), state)
    accounts.set(period, account)
    return account
  }
  // The history finds the incidents of traces.
  const isLogged = (period: Period): boolean => !isOfTrace(period.first)
  const candidates = ranking
    .flatMap(aspect => (aspect === 'status' ? state.periods(aspect) : latestFirst(aspect, state)))
    .filter(isLogged)
    .map(period => candidateOf(period, explain))
    .sort((a, b) => rank(a) - rank(b))
  const owners = new Map<Period, Incident>()
  const incidents: Incident[] = []
  for (const candidate of candidates) {
    const [head] = candidate.path
    const shared = independent.includes(head.period.aspect) ? [head] : candidate.path
    // A loss of quorum among the survivors is an outage that the answer about a fencing does not mention.
    const mayOwn = ({ path: [{ period }, ...causes] }: Incident) =>
      head.period.aspect !== 'quorum' ||
      period.aspect !== 'fencing' ||
      period.node === head.period.node ||
      causes.includes(head)
    const found = shared.flatMap(({ period }) => owners.get(period) ?? []).find(mayOwn) ?? accompanied(head, incidents)
    const owner = head.hasSurvived && !found?.path[0].hasSurvived ? undefined : found
    if (!owner) incidents.push(candidate)
    else if (!owner.path.includes(head)) owner.parts.push(head)
    for (const period of candidate.path.flatMap(one => [one.period, ...one.covers]))
      if (!owners.has(period) && (period === head.period || period.aspect !== 'fencing'))
        owners.set(period, owner ?? candidate)
  }
  return {
    incidents: outageFirst(presentFirst(incidents, state), outages, state).sort((a, b) => survivals(b) - survivals(a)),
    unexplained: state.periods(ranking).filter(isLogged).length - candidates.length,
  }
}

/** A reset that did not take effect comes before all else, since every recovery has relied on it. */
function survivals({ path: [head] }: Incident): number {
  return Number(head.hasSurvived === true)
}

/** A daemon that has started again without a stop may have crashed, which matters more than a change that was requested. */
function rank(incident: Incident): number {
  const isRestart = incident.severity === 'possible' && incident.path[0].period.aspect === 'restart'
  return isRestart ? 1.5 : 2 * severities.indexOf(incident.severity) + Number(hasPassed(incident))
}

/** Whether an incident has ended without the loss of a node or a resource. One that may last then matters more. */
function hasPassed({ path, severity }: Incident): boolean {
  return severity === 'fault' && isMinor(path[0]) && path.every(({ end }) => end)
}

function isMinor({ period }: Account): boolean {
  return ranking.indexOf(period.aspect) > ranking.indexOf('remote')
}

/** A fault of a node or resource that lasts comes before the incidents that had ended well before it or before its host started, and before a single link. */
function presentFirst(incidents: Incident[], state: State): Incident[] {
  const split = incidents.find(({ path: [{ onset }], severity }) => severity === 'fault' && onset.topic === 'twice')
  if (split && incidents[0]?.path[0].period.aspect !== 'overlap') return [...new Set([split, ...incidents])]
  const isGrave = (head: Account) => !isMinor(head) || (head.period.aspect === 'status' && head.onset.resource)
  const lasts = ({ path: [head], severity }: Incident) =>
    severity === 'fault' && !(head.end ?? head.period.repair) && isGrave(head)
  // The return of a fenced node, or a start that its log may lack, matters less than a later fault of the others.
  const endOf = ({ end, period }: Account) => {
    const fenced = period.aspect === 'fencing' ? period.end : undefined
    const isLater = ({ path: [{ period: other }] }: Incident) =>
      other.node !== period.node && other.aspect !== 'fencing' && other.first.at > (fenced?.at ?? Infinity) + aftermath
    return end ?? (incidents.some(one => lasts(one) && isLater(one)) ? fenced : undefined)
  }
  const index = incidents.findIndex(one => lasts(one) && !endOf(one.path[0]))
  const present = incidents[index]
  if (!present) return incidents
  const { first, last } = present.path[0].period
  const yields = ({ period }: Account, end: Fact | undefined) =>
    period.aspect === 'link' ||
    (end && period.node !== first.host && state.first('started', { host: first.host }, end.at + second, first.at)) ||
    (end && (period.aspect === 'operation' ? period.last : end).at < Math.max(last.at - day, first.at - aftermath))
  const place = incidents.slice(0, index).findLastIndex(({ path: [head] }) => !yields(head, endOf(head))) + 1
  return incidents.toSpliced(index, 1).toSpliced(place, 0, present)
}

/** The decision that has left a resource stopped everywhere comes first, if all graver incidents had ended before it. */
function outageFirst(incidents: Incident[], outages: readonly Outage[], state: State): Incident[] {
  const stops = outages.flatMap(({ resource }) => state.all('planned', { resource }).slice(-1))
  const isStop = (one: Fact) => one.action === 'Stop' && stops.includes(one)
  const index = incidents.findIndex(
    ({ path: [{ period, cause }] }) => cause?.aspect !== 'shutdown' && period.facts.some(isStop),
  )
  const outage = incidents[index]
  const hadEnded = ({ path: [{ end }], severity }: Incident) =>
    severity !== 'fault' || (end && outage && end.at < outage.path[0].onset.at)
  return outage && incidents.slice(0, index).every(hadEnded) ? [outage, ...incidents.toSpliced(index, 1)] : incidents
}

/** Finds the incident along with which its host logged a known message. */
function accompanied({ period, event }: Account, incidents: readonly Incident[]): Incident | undefined {
  const [message] = event.from
  if (!message?.explanation || !/^(?:error|warning)$/.test(period.aspect)) return undefined
  const isAlong = ({ period }: Account) => period.facts.some(one => areLoggedTogether(one, message))
  return incidents.find(
    ({ path, severity }) => (severity !== 'change' || message.kind !== 'error') && path.some(isAlong),
  )
}

/** A fencing counts from its last step, so that the winner of a race comes before the loser, even if their clocks differ. */
function latestFirst(aspect: Aspect, state: State): Period[] {
  const order = ({ first, last, end }: Period) => (aspect === 'fencing' ? (end ? end.at + skew : last.at) : first.order)
  const periods = state.periods(aspect).slice(-mostOfAspect)
  const bursts: Period[][] = []
  for (const period of periods.sort((a, b) => order(a) - order(b))) {
    const since = period.first.at - (bursts[0]?.[0]?.first.at ?? -Infinity)
    const isOver = bursts[0]?.every(
      ({ end, first }) => end && (end.at < period.first.at - aftermath || first.resource === period.first.resource),
    )
    if (/^(?:operation|replica)$/.test(aspect) ? since <= burst && !isOver : aspect === 'plan' && since < second / 4)
      bursts[0]?.push(period)
    else bursts.unshift([period])
  }
  // Of these, a failed stop or a move comes first, then a failure that lasts, and then one that the cluster acted on.
  // The moves from a node in standby come before their side effects.
  const planned = new Set(state.all('planned').map(({ resource }) => resource))
  const weight = (one: Period) =>
    (one.facts.some(({ action, to }) => action === 'stop' || to) ? 8 : 0) +
    (one.first.cause === 'standby' ? 6 : one.end ? 0 : mayBeRecovered(one, state) ? 2 : 4) +
    (planned.has(one.first.resource) ? 1 : 0)
  const decidedAtOnce = ({ facts, first }: Period) => facts.filter(({ at }) => at - first.at < second / 4).length
  return bursts.flatMap(some =>
    some.sort((a, b) => weight(b) - weight(a) || (aspect === 'plan' ? decidedAtOnce(b) - decidedAtOnce(a) : 0)),
  )
}

/** Whether the last decision after a failed monitor was to recover it on a node whose log, which has the result, was not given. */
function mayBeRecovered({ facts, last: { resource, at } }: Period, state: State): boolean {
  const plan = facts.every(({ action }) => action === 'monitor')
    ? state.all('planned', { resource }, at).at(-1)
    : undefined
  const isFresh = facts.some(({ kind }) => kind !== 'failure-on-record')
  return isFresh && plan?.action === 'Recover' && !state.first('any', { host: plan.to ?? plan.node })
}

/** What healthy clusters have too, such as the wait for quorum after a start, explains no fault. A shutdown does. */
function isHarmless({ severity, cause, period }: Account): boolean {
  return severity === 'note' && !cause && period.aspect !== 'shutdown' && period.aspect !== 'device-wait'
}

/** Follows the causes of a period. A fault among them makes a decision a fault, and a shutdown makes its effects harmless. */
function candidateOf(period: Period, explain: (period: Period) => Account): Incident {
  const head = explain(period)
  const path: [Account, ...Account[]] = [head]
  for (let { cause } = head; cause && path.length < longestPath; cause = explain(cause).cause) {
    if (path.includes(explain(cause)) || isHarmless(explain(cause))) break
    path.push(explain(cause))
  }
  const [root, ...effects] = path.map(one => one.period.aspect).reverse()
  if (root === 'shutdown' && effects.every(aspect => followShutdown.includes(aspect)))
    return { path, parts: [], severity: head.severity === 'change' ? 'change' : 'note' }
  const hasFault = period.aspect === 'plan' && path.some(({ severity }) => severity === 'fault')
  return { path, parts: [], severity: hasFault ? 'fault' : head.severity }
}
