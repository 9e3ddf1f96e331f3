import type { Entry } from '../../history/entries.ts'
import { type Account, type Incident, isGrave, latestOf } from '../../history/incidents.ts'
import { within } from '../../history/periods.ts'
import { hasFailed, outageText, summaryOf } from '../../history/summary.ts'
import { clockText, downText, isoText, lacksText, phasesText } from '../../history/words.ts'
import { describe } from '../facts/describe.ts'
import { type Fact, skew } from '../facts/fact.ts'
import { groupedBy } from '../grouped.ts'
import { type Checked, check } from '../state/claims.ts'
import type { State } from '../state/state.ts'
import type { Told } from '../told.ts'
import { type Answer, textOf } from './answer.ts'
import type { AnswerKind } from './catalogue.ts'
import type { Link } from './chain.ts'

const mostIncidents = 200
const mostOutages = 3

/**
 * Lets the incidents of a history lead the answers. The traces know what happened and how long it took. The answer that the facts give
 * for the same time adds causes from the logs, and the advice. The latest grave incident comes first.
 */
export function withIncidents(
  narrated: readonly Answer[],
  account: Account,
  state: State,
  toldOf: ReadonlyMap<Entry, Told>,
): Answer[] {
  const facts = new Map(state.facts.map(one => [one.told, one]))
  const latest = latestOf(account)
  const rank = (one: Incident): number => (one === latest ? 2 : Number(isGrave(one)))
  const incidents = account.incidents
    .toReversed()
    .sort((a, b) => rank(b) - rank(a))
    .slice(0, mostIncidents)
  const rest = new Set(narrated)
  const traced = incidents.flatMap(incident => {
    const entries = within(account.history.entries, incident.from - 200, incident.until + 200)
    const factOf = (entry: Entry): Fact | undefined => facts.get(toldOf.get(entry) as Told)
    const own = entries.flatMap(one => factOf(one) ?? [])
    const [first] = own
    if (!first) return []
    // The facts may be on the scale of the logs.
    const shift = first.at - (first.told.at ?? first.at)
    const isOfIncident = ({ what, severity }: Answer): boolean => {
      const fact = facts.get(what[0]?.told[0] as Told)
      const at = (fact?.at ?? Number.NaN) - shift
      return (
        severity !== 'note' && fact?.program === 'muster' && at >= incident.from - skew && at <= incident.until + skew
      )
    }
    const same = [...rest].filter(isOfIncident)
    for (const one of same) rest.delete(one)
    return answerOf(account, incident, {
      state,
      own,
      factOf,
      same,
      orderOf: ({ told }) => facts.get(told[0] as Told)?.order ?? 0,
    })
  })
  const graves = traced.filter(one => one.severity === 'fault')
  const faults = [...rest].filter(one => one.severity === 'fault')
  return [...new Set([...graves, ...faults, ...traced, ...rest])]
}

interface Evidence {
  readonly state: State
  /** The facts from the traces during the incident. */
  readonly own: readonly Fact[]
  readonly factOf: (entry: Entry) => Fact | undefined
  /** The answers from the facts of that time, the gravest first. */
  readonly same: readonly Answer[]
  readonly orderOf: (link: Link) => number
}

function answerOf(account: Account, incident: Incident, { state, own, factOf, same, orderOf }: Evidence): Answer {
  const { history } = account
  const { events, effects } = summaryOf(account, incident)
  const nearest = (at: number): Fact =>
    own.reduce((a, b) => (Math.abs((b.told.at ?? 0) - at) < Math.abs((a.told.at ?? 0) - at) ? b : a))
  const say = (text: string, ...from: readonly Fact[]): Checked[] => check(state, { text, from })
  const cited = events.map(({ entry, at }) => factOf(entry) ?? nearest(at))
  const outages = incident.outages.toSorted((a, b) => b.until - b.from - (a.until - a.from))
  const ends = outages.slice(0, mostOutages).map(one => nearest(one.until))
  const story = events.map(({ text, at }, i) => (i === 0 ? text : `at ${clockText(at)} ${text}`))
  const what = say(`${[...story, ...effects].join('; ')}.`, ...cited, ...ends)
  // A line that only the logs have may say more than the traces do.
  const isLogged = ({ told }: Checked): boolean => told.some(({ file }) => !file.startsWith('trace of '))
  const narratedWhy = same.flatMap(one => one.why).filter(one => !one.open)
  const why = [
    ...causesOf(account, incident, own).flatMap(({ text, fact }) => say(text, fact)),
    ...narratedWhy.filter(one => isLogged(one) && !/breaks off/.test(one.text)).slice(0, 2),
  ]
  const ended = outages.every(one => one.reached) && (outages.length > 0 || (same[0]?.ended ?? true))
  const lengths = outages
    .slice(0, mostOutages)
    .filter(one => !(one.mayBeLonger && one.mayBeShorter))
    .map(one => `${one.name} was down for ${downText(one)} (${phasesText(one)}).`)
  const end = say([endText(incident, ended), ...lengths].join(' '), ...ends, nearest(incident.until))
  // The start of a fence device restores no service.
  const ofDevices = new Set(own.flatMap(one => (one.isDevice && one.kind === 'operation-done' ? one.told : [])))
  const narratedEnd = outages.length === 0 ? same[0]?.over : undefined
  const over = narratedEnd?.flatMap(one => (one.told.some(told => ofDevices.has(told)) ? end : one)) ?? end
  const starts = ends
    .filter(one => one.kind === 'operation-done')
    .map((one): Link => ({ role: 'recovery', text: describe(one), told: [one.told] }))
  const links = [
    ...new Map([...starts, ...same.flatMap(one => one.chain)].map(one => [one.text, one])).values(),
  ].filter(one => one.role !== 'outage')
  const [trigger] = events
  const chain: Link[] = [
    ...(trigger && cited[0] && trigger.at < (cited[0].told.at ?? 0) - skew
      ? [
          {
            role: 'trigger',
            text: trigger.text,
            told: [{ ...cited[0].told, at: trigger.at, time: isoText(trigger.at) }],
          } as const,
        ]
      : []),
    ...links.sort((a, b) => orderOf(a) - orderOf(b)),
    ...outages.slice(0, 2 * mostOutages).map((one): Link => {
      const text = [outageText(history, one), phasesText(one)].filter(Boolean).join(': ')
      return { role: 'outage', text, told: [nearest(one.from).told, nearest(one.until).told] }
    }),
  ]
  const isFault = isGrave(incident) || same.some(one => one.severity === 'fault')
  return {
    kind: kindOf(incident) ?? same[0]?.kind ?? 'move',
    severity: isFault ? 'fault' : incident.faults.length > 0 ? 'possible' : 'change',
    time: isoText(trigger?.at ?? incident.from),
    ended,
    what,
    why: why.length > 0 ? why : (same[0]?.why ?? []),
    over: [...new Set(over)],
    todo: [
      ...adviceOf(account, incident).flatMap(text => say(text, nearest(incident.from))),
      ...(kindOf(incident) === 'ticket' ? [] : same.flatMap(one => one.todo)),
    ].slice(0, 2),
    text: textOf([...what, ...why, ...over]),
    chain,
    unknown: [],
  }
}

/** An incident is over for clients when its last outage ends, even if a disk stays slow. */
function endText({ outages, until }: Incident, ended: boolean): string {
  const last = outages.length > 0 ? outages.reduce((at, one) => Math.max(at, one.until), 0) : until
  if (ended) return `Yes, as of ${clockText(last)}.`
  const open = outages.filter(one => !one.reached)
  return open.length > 0 && open.every(one => one.mayBeShorter) ? 'The traces do not tell.' : 'Not when the traces end.'
}

function kindOf({ faults }: Incident): AnswerKind | undefined {
  const has = (...kinds: readonly Entry['kind'][]): boolean => faults.some(one => kinds.includes(one.kind))
  return has('lease', 'ticket') ? 'ticket' : has('fencing') ? 'fencing' : has('action') ? 'resource' : undefined
}

/** The scheduler's reasons for its fencings, and for the first resource of each outage. */
function causesOf({ history }: Account, incident: Incident, own: readonly Fact[]): { text: string; fact: Fact }[] {
  const names = new Set(incident.outages.slice(0, mostOutages).flatMap(one => one.services.map(({ name }) => name)))
  const decisions = within(history.all('decision'), incident.from - 200, incident.until).filter(
    ({ verb, subject = '', why }) => why && (verb === 'fence' || names.has(subject)),
  )
  const distinct = [...groupedBy(decisions, one => one.why).values()].flatMap(([first]) => first ?? [])
  return distinct.slice(0, 3).flatMap(({ at, text }) => {
    const fact = own.find(one => one.told.at === at)
    return fact ? { text: `The cluster ${text}.`, fact } : []
  })
}

/** The facts of logs have no counterpart for these. */
function adviceOf({ history }: Account, incident: Incident): string[] {
  const lacks = lacksText(incident.outages.flatMap(one => one.lacks))
  const advice = incident.faults.flatMap(fault => {
    if (fault.kind === 'lease')
      return `Check the member ${history.nameOf(fault.by)} and its network to the other members.`
    return fault.kind === 'lost' && fault === incident.faults[0] && hasFailed(history, fault)
      ? `The trace of ${history.nameOf(fault.node)} ends without a stop, as after a power loss, a crash or a kill. Read its journal, and the event log of its management controller or hypervisor.`
      : []
  })
  return lacks ? [...advice.slice(0, 1), `Add the missing traces if they exist: ${lacks}.`] : advice
}
