import type { Account } from '../history/incidents.ts'
import { clocksText, lacksText } from '../history/words.ts'
import { duration } from './duration.ts'
import { type Fact, isMarker } from './facts/fact.ts'
import { type Present, presentFacts } from './facts/present.ts'
import type { FileFacts } from './facts/store.ts'
import { timelineOf } from './facts/timeline.ts'
import { withTraces } from './facts/traced.ts'
import { withWriters } from './facts/writers.ts'
import { distinctBy } from './grouped.ts'
import { type Answer, answerOf } from './incidents/answer.ts'
import { eventsIn, type LoggedEvent } from './incidents/events.ts'
import { incidentsIn } from './incidents/incidents.ts'
import { sentence } from './incidents/sentences.ts'
import { lastingObstacle, lastingOutages, lastState } from './incidents/summary.ts'
import { withIncidents } from './incidents/traced.ts'
import { type Checked, check } from './state/claims.ts'
import { outagesIn } from './state/outages.ts'
import { State } from './state/state.ts'
import { ringTellers, type Teller } from './tellers.ts'
import { isOfTrace, type Statement } from './told.ts'

/** The history of a cluster and its incidents. The field `incident` in JSON has this form. */
export interface Diagnosis {
  /** The nodes whose corosync wrote a log. */
  readonly tellers: readonly (Pick<Teller, 'node' | 'maybe' | 'known'> & { readonly host?: string | undefined })[]
  /** The incidents, the gravest first. */
  readonly answers: readonly Answer[]
  /** The membership, quorum and resources at the end of the logs. */
  readonly state: readonly Statement[]
  /** The resources that the logs leave stopped or demoted everywhere, beyond the failed one of the first answer. */
  readonly outages: readonly Checked[]
  readonly events: readonly LoggedEvent[]
  /** The typed facts behind the answers, by time. */
  readonly timeline: readonly Fact[]
  /** The reasons for the trouble with the membership, from all answers. */
  readonly causes: readonly Statement[]
  readonly advice: readonly Statement[]
  /** Remarks on how the input was read. */
  readonly notes: readonly string[]
  /** Names the traces that are missing or end early, as a clause. */
  readonly missingTraces?: string
  /** Says which clocks of the traced nodes differed. */
  readonly clocks?: string
  /** The number of earlier events that were dropped from very long logs. */
  readonly dropped: number
}

const ofMembership =
  /^(?:membership|shutdown|token|packets|flapping|link|stall|unsynchronised|corosync|mtu|foreign|no-ring|alone)$/

/** The whole pipeline: the facts of all inputs are folded into a state, whose incidents are explained in checked statements. */
export function diagnose(
  tellers: readonly Teller[],
  present: Present = {},
  idle: readonly FileFacts[] = [],
  account?: Account,
): Diagnosis {
  const files = [...new Set(tellers.flatMap(({ logs }) => logs.map(log => log.facts)))]
  const rings = ringTellers(tellers)
  const writers = rings.flatMap(({ node, known, logs }) =>
    logs.map(({ text, host, from, until }) => ({ file: text.file, host, id: known ? node : undefined, from, until })),
  )
  const logged = files.flatMap(({ facts }) => withWriters(facts, writers))
  const traced = withTraces([...logged, ...endsOfLostNodes(idle, logged)], account)
  const { facts, ids, offsets } = timelineOf(traced.facts, presentFacts(present))
  const state = new State(facts)
  const outages = outagesIn(state).filter(one => !isOfTrace(one.since))
  const { incidents, unexplained } = incidentsIn(state, outages)
  const narrated = incidents.map(one => answerOf(one, state))
  const answers = account ? withIncidents(narrated, account, state, traced.toldOf) : narrated
  const hostOf = ({ node, known, logs }: Teller) => logs[0]?.host ?? (known ? ids.get(node) : undefined)
  const clocks = account && clocksText(account.history)
  const gravest = incidents[0]?.path[0].period
  const advice = answers.flatMap(({ todo }) => todo)
  const causes = incidents
    .flatMap(({ path, parts }) => [...path, ...parts])
    .filter(({ period }) => ofMembership.test(period.aspect))
    .flatMap(({ event, meaning, reasons }) => check(state, [...reasons, sentence(event), ...meaning]))
  return {
    tellers: rings.map(one => ({ node: one.node, maybe: one.maybe, known: one.known, host: hostOf(one) })),
    answers,
    state: check(state, lastState(state)),
    outages: check(state, [
      ...lastingOutages(outages, gravest?.aspect === 'operation' && !gravest.end ? gravest.first.resource : undefined),
      lastingObstacle(state),
    ]),
    events: eventsIn(facts, ids),
    timeline: facts.filter(one => !isMarker(one)).map(({ tail, ...fact }, order) => ({ ...fact, order })),
    causes: distinctBy(causes, ({ text }) => text),
    advice: distinctBy(advice, ({ text }) => text),
    notes: [
      ...traced.notes,
      ...[...offsets].map(
        ([host, ms]) =>
          `The clock of ${host} is ${duration(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}, as its rings show. Its lines were sorted accordingly.`,
      ),
    ],
    ...(account?.lacks.length && { missingTraces: lacksText(account.lacks) }),
    ...(clocks && { clocks }),
    dropped: files.reduce((sum, file) => sum + file.dropped, unexplained),
  }
}

/** A log without events matters only if it is all that there is of a node which the others have lost or fenced. */
function endsOfLostNodes(idle: readonly FileFacts[], logged: readonly Fact[]): Fact[] {
  const short = (name: string) => name.toLowerCase().replace(/\..*/, '')
  const lost = new Set(
    logged.flatMap(({ kind, node }) => (kind === 'node-lost' || kind === 'fenced' ? short(node) : [])),
  )
  for (const host of new Set(logged.map(one => one.host))) lost.delete(short(host))
  return idle.flatMap(({ facts }) => facts.filter(({ host }) => lost.has(short(host))))
}
