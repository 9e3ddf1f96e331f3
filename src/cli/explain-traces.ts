import type { Gap } from '../../conformance/checker/traces/judgement.ts'
import type { Account } from '../history/incidents.ts'
import { utcText } from '../trace/rechecks.ts'
import type { Stored } from './conform/recordings.ts'
import type { Verdict } from './conform/stored.ts'
import { replayHistory } from './replay-history.ts'
import { warningsOf } from './trace-warnings.ts'

export interface TraceAnswer {
  readonly verdicts: readonly Verdict[]
  readonly text: string
  readonly account?: Account
  readonly warnings?: readonly string[]
}

const mostGaps = 5

/** The history of the stored traces, and their verdicts in the layout of an incident's answer. */
export async function explainTraces(stored: Stored): Promise<TraceAnswer> {
  const replayed = await replayHistory(stored, {})
  if (typeof replayed === 'string') return { verdicts: [], text: `Trace: It was not checked. ${replayed.trim()}` }
  const { verdicts, account } = replayed
  const partial = stored.unread.length > 0 ? ['Some files were not read, and no verdict covers them.'] : []
  const lines = [
    ...verdicts.flatMap(one => linesOf(one, account)),
    ...partial,
    '`muster conform` gives the details, and names what was not checked.',
  ]
  return { verdicts, account, warnings: warningsOf(account, verdicts), text: `Trace: ${lines.join('\n       ')}` }
}

function linesOf(verdict: Verdict, { history }: Account): string[] {
  const { recording, events, nodes, period, addresses, gaps = [] } = verdict
  const nameOf = (node: number): string =>
    addresses?.[node] ??
    history.machines.find(one => one.recording === recording && one.id === node)?.name ??
    `node ${node}`
  const subject = `The recording "${recording}" is`
  if (verdict.judgement === 'undetermined') return [`${subject} undetermined: ${verdict.reasons.join('; ')}.`]
  if (verdict.judgement === 'rejected') {
    const { node, time, why } = verdict.rejection
    return [`${subject} rejected on ${nameOf(node)} at ${utcText(time)}: ${why}.`]
  }
  // Every trace of a running node begins and ends somewhere, so only the gaps within it, and absent nodes, are news.
  const inner = gaps.filter(one => (one.from === undefined) === (one.until === undefined))
  return [
    `${subject} accepted: ${events} events of ${nodes.map(nameOf).join(', ')}${spanOf(period ?? {})}.`,
    ...inner.slice(-mostGaps).map(one => `It lacks ${nameOf(one.node)}${spanOf(one)}: ${one.why}.`),
    ...(inner.length > mostGaps ? [`It has ${inner.length} gaps in all.`] : []),
  ]
}

function spanOf({ from, until }: Pick<Gap, 'from' | 'until'>): string {
  return from === undefined || until === undefined ? '' : ` from ${utcText(from)} to ${utcText(until)}`
}
