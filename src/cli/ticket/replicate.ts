import { outcomeText, type ReplicationReport, succeeded } from '../../runtime/tickets/replication/report.ts'
import type { Action } from './action.ts'

export const replicate: Action<{ readonly dryRun?: boolean; readonly force?: boolean }> = async (
  [ticket = ''],
  { dryRun = false, force = false },
  ask,
) => {
  if (dryRun && force) throw new Error('--dry-run takes no --force: it lists what --force would discard')
  const answer = await ask<ReplicationReport>({ do: 'ticket-replicate', ticket, dryRun, force })
  const lines = answer.sites.flatMap(one => [
    `${ticket} at ${one.site}: ${outcomeText(one)}`,
    ...(one.outcome === 'Failed' ? [] : one.lines.map(line => `  ${line}`)),
  ])
  return {
    answer: { ...answer, changed: !dryRun && answer.sites.some(one => succeeded(one) && one.lines.length > 0) },
    lines: [...lines, ...answer.notes.map(note => `note: ${note}`)],
    done: answer.sites.every(succeeded),
  }
}
