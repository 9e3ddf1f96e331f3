import type { EntryKind } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { ofKind, type Run, runsOf, shortName, within } from '../timeline/timeline.ts'
import { type DatedAnswer, dated, type Evidence, inferred, links, minute, sentence } from './answer.ts'

/** Explains the decisions of booth and of the quorum device. */
export function arbitrationAnswers(evidence: Evidence): DatedAnswer[] {
  const { timeline } = evidence
  const of = (kind: EntryKind) => timeline.filter(one => one.kind === kind)
  const tickets = timeline.filter(({ kind }) => kind.startsWith('ticket-'))
  return [
    ...runsOf(
      tickets,
      ({ name = '' }) => name,
      (run, _, pause) => pause > 10 * minute || run.at(-1)?.kind === 'ticket-granted',
    ).flatMap(run => ticketAnswer(run, evidence)),
    ...runsOf(
      of('client-dropped'),
      ({ name = '' }) => name,
      (_, __, pause) => pause > minute,
    ).map(run => droppedAnswer(run, evidence)),
    ...runsOf(of('qnetd-unreachable'), shortName, (_, __, pause) => pause > 5 * minute).map(run =>
      unreachableAnswer(run, evidence),
    ),
  ]
}

function ticketAnswer(run: Run, evidence: Evidence): DatedAnswer[] {
  const cause = ofKind(run, 'ticket-handler') ?? ofKind(run, 'ticket-unanswered')
  const loss =
    ofKind(run, 'ticket-twice') ?? ofKind(run, 'ticket-revoked', 'ticket-withdrawn') ?? ofKind(run, 'ticket-lost')
  const granted = ofKind(run, 'ticket-granted')
  const main = loss ?? cause ?? granted ?? ofKind(run, 'ticket-delayed', 'ticket-undecided')
  if (!main) return []
  const then = granted && granted !== main ? ` Then ${say(granted)}.` : ''
  const where =
    loss?.kind === 'ticket-lost' && !cause ? `Why ${loss.value} did not renew it: see boothd's log there.` : undefined
  const why =
    cause?.kind === 'ticket-unanswered'
      ? "Whether the other members were down or cut off: see boothd's logs there."
      : (where ??
        (loss || cause ? undefined : "What led to it: see boothd's earlier log on all sites and arbitrators."))
  return [
    {
      kind: 'ticket',
      ...dated(main),
      text: sentence(loss && cause ? `${say(loss)} after ${say(cause)}` : say(main)) + then,
      chain: [
        ...links(evidence, 'trigger', [cause]),
        ...links(evidence, 'decision', [
          loss,
          ofKind(run, 'ticket-election'),
          ofKind(run, 'ticket-undecided'),
          ofKind(run, 'ticket-delayed'),
        ]),
        ...links(evidence, 'recovery', [granted]),
      ],
      unknown: why ? [why] : [],
    },
  ]
}

function droppedAnswer([dropped]: Run, evidence: Evidence): DatedAnswer {
  const { at, name } = dropped
  const decided = within(evidence.timeline, { kinds: ['qnetd-decided'], from: at, until: at + 1000 })[0]
  const waited = decided && within(evidence.timeline, { kinds: ['qnetd-undecided'], from: at - minute, until: at })[0]
  return {
    kind: 'quorum-device',
    ...dated(dropped),
    text: sentence(say(dropped)) + (waited ? ' Until then it withheld its vote.' : ''),
    chain: [...inferred(links(evidence, 'trigger', [waited])), ...links(evidence, 'decision', [dropped, decided])],
    unknown: [`Whether ${name} was down or cut off: see its own log.`],
  }
}

function unreachableAnswer(run: Run, evidence: Evidence): DatedAnswer {
  const [{ node, at }] = run
  const lost = within(evidence.timeline, { kinds: ['quorum-lost'], node, from: at, until: at + minute })[0]
  const [card] = within(evidence.timeline, { kinds: ['card-down'], node, from: at - minute, until: at })
  return {
    kind: 'quorum-device',
    ...dated(run[0]),
    text:
      sentence(say(run[0]) + (card ? `, most likely because ${say(card)}` : '')) +
      (lost ? ' Then it lost quorum.' : ''),
    chain: [
      ...inferred(links(evidence, 'trigger', [card])),
      ...links(evidence, 'trigger', run),
      ...inferred(links(evidence, 'decision', [lost])),
    ],
    unknown: card ? [] : ['Whether qnetd was down or cut off: see the log of corosync-qnetd.'],
  }
}
