/* Presents the incidents of a history as answers. It derives nothing: the logs only add quotations. */
import type { Clause } from '../../history/clause.ts'
import { longestFirst, outageText } from '../../history/costs.ts'
import type { Entry } from '../../history/entries.ts'
import { type History, subjectOf } from '../../history/history.ts'
import { type Account, demotionOf, faultsIn, type Incident, isGrave, latestOf } from '../../history/incidents.ts'
import { lengthOf, type Outage } from '../../history/outages.ts'
import { within } from '../../history/periods.ts'
import { sentenceOf, summaryOf } from '../../history/summary.ts'
import { downText, isoText, lacksText, momentText, phasesText } from '../../history/words.ts'
import { describe } from '../facts/describe.ts'
import { type Fact, minute, skew } from '../facts/fact.ts'
import { groupedBy } from '../grouped.ts'
import { type Checked, check } from '../state/claims.ts'
import type { State } from '../state/state.ts'
import { isOfTrace, type Told } from '../told.ts'
import { type Answer, type TracedOutage, textOf } from './answer.ts'
import type { AnswerKind } from './catalogue.ts'
import type { Link } from './chain.ts'
import { hostTroubles } from './messages.ts'
import { adviceOn, meaningOf } from './traced-advice.ts'

const most = { incidents: 200, outages: 3, decisions: 3, quotations: 2, advice: 2 }

/** The latest grave incident comes first. `logged` are the answers that only the logs have. */
export function withIncidents(
  logged: readonly Answer[],
  account: Account,
  state: State,
  toldOf: ReadonlyMap<Entry, Told>,
): Answer[] {
  const facts = new Map(state.facts.map(one => [one.told, one]))
  const factOf = (entry: Entry): Fact | undefined => facts.get(toldOf.get(entry) as Told)
  const latest = latestOf(account)
  const rank = (one: Incident): number => (one === latest ? 2 : Number(isGrave(one)))
  const incidents = account.incidents.toReversed().sort((a, b) => rank(b) - rank(a))
  const ofTraces = state.facts.filter(isOfTrace)
  const traced = incidents
    .slice(0, ofTraces.length > 0 ? most.incidents : 0)
    .map(incident => answerOf(account, incident, { state, ofTraces, factOf }))
  const quoted = new Set(traced.flatMap(one => one.why.flatMap(({ told }) => told)))
  const rest = logged.filter(one => !quoted.has(one.what[0]?.told[0] as Told))
  const isFault = (one: Answer): boolean => one.severity === 'fault'
  return [...new Set([...traced.filter(isFault), ...rest.filter(isFault), ...traced, ...rest])]
}

/** The facts that an answer can cite. */
interface Sources {
  readonly state: State
  readonly ofTraces: readonly Fact[]
  readonly factOf: (entry: Entry) => Fact | undefined
}

function answerOf(account: Account, incident: Incident, { state, ofTraces, factOf }: Sources): Answer {
  const { history } = account
  const { events, causes, moment, undated } = summaryOf(account, incident)
  const nearest = (at: number): Fact =>
    ofTraces.reduce((a, b) => (Math.abs((b.told.at ?? 0) - at) < Math.abs((a.told.at ?? 0) - at) ? b : a))
  const cited = ({ entry, moment }: Clause): Fact => factOf(entry) ?? nearest(moment.from)
  const say = (text: string, ...from: readonly Fact[]): Checked[] => check(state, { text, from })
  const outages = longestFirst(incident)
  const ends = outages.slice(0, most.outages).map(one => nearest(one.until))
  const what = say(undated, ...events.map(cited), ...ends, nearest(moment.from))
  const decisions = decisionsOf(history, incident)
  const quotations = quotationsOf(state, history, incident, nearest(moment.from))
  const why = [
    ...causes.flatMap(one =>
      [meaningOf(one.entry, factOf(one.entry)) ?? []].flat().flatMap(text => say(text, cited(one))),
    ),
    ...decisions.flatMap(one => say(`The cluster ${one.text}.`, factOf(one) ?? nearest(one.at))),
    ...quotations.flatMap(one => say(`Possibly related: ${describe(one)}. ${one.explanation?.text ?? ''}`.trim(), one)),
  ]
  const ended = outages.every(one => one.reached) && !isUnresolved(history, incident)
  const over = say(endText(history, incident, ended), ...ends, nearest(incident.until))
  const link = (role: Link['role'], text: string, fact: Fact, at: number): Link => ({
    role,
    text,
    told: [at === fact.told.at ? fact.told : { ...fact.told, at, time: isoText(at) }],
  })
  const links = [
    ...events.map(one => link(roleOf(one), datedText(one), cited(one), one.moment.from)),
    ...decisions.map(one => link('decision', `the cluster ${one.text}`, factOf(one) ?? nearest(one.at), one.at)),
    ...outages
      .slice(0, most.outages)
      .flatMap(({ name, reached, ended, until }) =>
        reached
          ? link(
              'recovery',
              datedText({ text: `${name} ran on ${history.nameOf(reached)}`, moment: ended }),
              nearest(until),
              ended.from,
            )
          : [],
      ),
  ].sort((a, b) => (a.told[0]?.at ?? 0) - (b.told[0]?.at ?? 0))
  const lengths = outages.slice(0, 2 * most.outages).map((one): Link => {
    const text = [outageText(history, one), phasesText(one)].filter(Boolean).join(': ')
    return { role: 'outage', text, told: [nearest(one.from).told, nearest(one.until).told] }
  })
  const advice = adviceOn(history, incident, events, factOf).slice(0, most.advice)
  return {
    kind: kindOf(incident),
    severity: isGrave(incident) ? 'fault' : incident.faults.length > 0 ? 'possible' : 'change',
    time: isoText(moment.from),
    ended,
    what,
    why: why.length > 0 ? why : say('The traces show no earlier cause.', nearest(moment.from)),
    over,
    todo: advice.flatMap(text => say(text, nearest(moment.from))),
    text: textOf([...what, ...why, ...over]),
    chain: [...links, ...lengths],
    unknown: [],
    moments: events.map(({ text, moment }) => ({ text, ...moment })),
    outages: incident.outages.map(one => jsonOf(history, one)),
  }
}

function datedText({ text, moment }: Pick<Clause, 'text' | 'moment'>): string {
  const date = momentText(moment)
  return date.startsWith('between') ? `${text}, ${date}` : text
}

function roleOf({ entry, isReaction }: Clause): Link['role'] {
  return entry.kind === 'fencing' || entry.kind === 'fence-call' ? 'fencing' : isReaction ? 'decision' : 'trigger'
}

function jsonOf({ nameOf }: History, outage: Outage): TracedOutage {
  const { name, left, reached, began, ended } = outage
  const { least, most, unnoticed } = lengthOf(outage)
  const finite = (ms: number): number | null => (ms === Infinity ? null : ms)
  const end = reached ? { reached: nameOf(reached), ended } : { reached: null, ended: null }
  return {
    resource: name,
    left: nameOf(left),
    began,
    ...end,
    least,
    most: finite(most),
    mostIfUnnoticed: finite(unnoticed),
  }
}

/** A step is rejected, a node still lacks its CIB or has a second primary, or the last attempt to fence one has failed, and it has not returned. */
function isUnresolved(history: History, { faults }: Incident): boolean {
  return faults.some(one => {
    if (one.kind === 'rejection') return true
    if (one.kind === 'state-lost') return one.restored === undefined
    if (one.kind === 'second-primary') return !demotionOf(history, one)
    if (one.kind !== 'fence-call' && (one.kind !== 'fencing' || one.isDone)) return false
    const isFenced = within(history.all('fencing', one.node), one.at, history.until).some(it => it.isDone)
    return !isFenced && !history.all('contact', one.node).some(it => it.until > one.at + skew)
  })
}

/** An incident is over for clients when its last outage ends, even if a disk stays slow. */
function endText(history: History, incident: Incident, ended: boolean): string {
  if (faultsIn(incident, 'rejection').length > 0) return 'The traces do not tell, because they are rejected here.'
  const outages = longestFirst(incident)
  const last = outages.length > 0 ? outages.reduce((at, one) => Math.max(at, one.until), 0) : incident.until
  const open = outages.filter(one => !one.reached)
  const isUnseen = open.length > 0 && open.every(one => one.mayBeShorter)
  const asOf = momentText({ from: last, until: last }).replace('at', 'Yes, as of')
  const lengths = outages
    .slice(0, most.outages)
    .filter(one => !(one.mayBeLonger && one.mayBeShorter))
    .map(one => `${one.name} was down for ${downText(one)} (${phasesText(one)}).`)
  const lacks = lacksText(outages.flatMap(one => one.lacks))
  const end = ended ? `${asOf}.` : isUnseen ? 'The traces do not tell.' : 'Not when the traces end.'
  return [end, ...lengths, ...(lacks ? [sentenceOf(history, '', [lacks])] : [])].join(' ')
}

function kindOf({ faults }: Incident): AnswerKind {
  const has = (...kinds: readonly Entry['kind'][]): boolean => faults.some(one => kinds.includes(one.kind))
  if (has('lease', 'ticket')) return 'ticket'
  if (has('fencing', 'fence-call')) return 'fencing'
  if (has('action', 'second-primary')) return 'resource'
  return has('lost', 'halt', 'state-lost', 'traced', 'rejection') ? 'cluster' : faults.length > 0 ? 'host' : 'move'
}

/** The scheduler's reasons for its fencings, for the first resource of each outage, and for leaving one stopped. */
function decisionsOf(history: History, incident: Incident): Entry<'decision'>[] {
  const names = new Set(incident.outages.slice(0, most.outages).flatMap(one => one.services.map(({ name }) => name)))
  const decisions = within(history.all('decision'), incident.from - 200, incident.until).filter(
    ({ verb, subject = '', why }) => why && (verb === 'fence' || names.has(subject)),
  )
  return [...groupedBy(decisions, one => one.why).values()].flatMap(([first]) => first ?? []).slice(0, most.decisions)
}

/** The errors and troubles that the logs of the affected nodes have shortly before the faults. `onset` relates the two time scales. */
function quotationsOf(state: State, history: History, { from, faults }: Incident, onset: Fact): Fact[] {
  const nodes = new Set(faults.map(one => history.machine(subjectOf(one)).name))
  const shift = onset.at - (onset.told.at ?? onset.at)
  const last = faults.find(one => one.kind === 'action')?.until ?? from
  const kinds = [...hostTroubles, 'agent-error', 'fence-agent-error', 'error'] as const
  const found = state.all(kinds, {}, from + shift - minute, last + shift + skew)
  return found.filter(one => !isOfTrace(one) && nodes.has(one.host)).slice(-most.quotations)
}
