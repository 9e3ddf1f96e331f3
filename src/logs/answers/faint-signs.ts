import { type Entry, type EntryKind, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { type Run, runsOf, within } from '../timeline/timeline.ts'
import { type DatedAnswer, dated, type Evidence, inferred, links, minute, sayStarted, sentence } from './answer.ts'
import { commandsFor } from './commands.ts'
import type { Departure } from './fencings.ts'
import { why } from './remarks.ts'

const ofHosts: readonly EntryKind[] = [
  'panic',
  'out-of-memory',
  'lockup',
  'storage-error',
  'task-hung',
  'loop-slow',
  'cannot-send',
]
const ofResources: readonly EntryKind[] = ['agent-error', 'agent-output', 'unplaceable']

/**
 * Fallback answers for when there is no major one, from events that are common and often harmless. `beside` has the minor
 * answers. They take precedence for resources, but do not replace answers about nodes.
 */
export function faintSigns(
  evidence: Evidence,
  departures: readonly Departure[],
  beside: readonly DatedAnswer[],
): DatedAnswer[] {
  const fresh = evidence.timeline.filter(one => !evidence.used.has(one))
  const runs = (kinds: readonly EntryKind[]) =>
    runsOf(
      fresh.filter(({ kind }) => kinds.includes(kind)),
      ({ kind, resource, node }) => `${kind} ${resource} ${kind === 'unplaceable' ? '' : node}`,
      (_, next, pause) => next.kind === 'node-lost' && pause > minute,
    )
  const losses = runs(['node-lost']).map(run => lossAnswer(run, evidence))
  // The membership diagnosis is more detailed, but does not show where resources were recovered.
  if (departures.length > 0) return losses.filter(({ chain }) => chain.some(({ role }) => role === 'recovery'))
  const shutdowns = runs(['node-shutdown']).filter(run => !run.some(one => evidence.used.has(one)))
  return [
    ...losses,
    ...shutdowns.map(run => shutdownAnswer(run, evidence)),
    ...runs(beside.length > 0 ? ofHosts : [...ofHosts, ...ofResources]).map(run => signAnswer(run, evidence)),
  ]
}

function shutdownAnswer(run: Run, evidence: Evidence): DatedAnswer {
  const [entry] = run
  return {
    kind: 'host',
    ...dated(entry),
    text: `${sentence(say(entry))} That is an orderly stop of the cluster software, requested on that node, and no reaction of the cluster to a failed resource.`,
    chain: links(evidence, 'trigger', run),
    unknown: [`Who or what stopped it: see the system log of ${entry.node} just before.`],
  }
}

function lossAnswer(run: Run, evidence: Evidence): DatedAnswer {
  const [{ node, at }] = run
  const [asked] = within(evidence.timeline, { kinds: ['node-shutdown'], node, from: at - 10 * minute, until: at })
  const started = within(evidence.timeline, { kinds: ['operation-done'], from: at, until: at + minute }).filter(
    one => (one.action === 'start' || one.action === 'promote') && !sameHost(one.node, node),
  )
  return {
    kind: 'host',
    ...dated(run[0]),
    text: sentence(say(run[0]) + (asked ? ` after ${say(asked)}` : '')) + sayStarted(started),
    chain: [...links(evidence, 'trigger', [asked, ...run]), ...inferred(links(evidence, 'recovery', started))],
    unknown: asked
      ? []
      : [`Why ${node} left, and whether it was fenced: see its own log, and the DC's log of that minute.`],
  }
}

function signAnswer(run: Run, evidence: Evidence): DatedAnswer {
  const [entry] = run
  return {
    kind: entry.resource ? 'resource' : 'host',
    ...dated(entry),
    minor: entry.kind === 'agent-output',
    text: sentence(say(entry)),
    chain: links(evidence, 'trigger', run),
    unknown: [openAfter(entry, evidence)],
  }
}

function openAfter(entry: Entry, evidence: Evidence): string {
  if (entry.kind === 'unplaceable') return why(entry)
  return entry.resource
    ? `Whether an operation of ${entry.resource} failed for it: see ${commandsFor(entry, evidence).failures}.`
    : "What followed from it: see this node's later log, and those of the other nodes."
}
