import type { Job } from '../../../../gen/cluster/outcomes.ts'
import type { NodeEntry, OpHistoryEntry } from '../../../../gen/policy/cib.ts'
import type { Severity } from '../../host/log.ts'
import { type ActionResult, codes, statuses, undegraded } from '../agents/operation.ts'

/** The log line for a finished action. Undefined for a recurring monitor that had the expected result or was cancelled. */
export function resultText(job: Job, { status, code: exit, reason }: ActionResult): string | undefined {
  const { name, task, interval, expected } = job
  const code = undegraded(exit)
  if (interval > 0 && (code === expected || status === statuses.cancelled)) return undefined
  if (task === 'expect') return `${name} is expected to migrate here`
  const probed = task === 'monitor' && interval === 0 ? probeResults[code] : undefined
  if (probed !== undefined) return `${name} ${probed}`
  const why = reason === undefined ? '' : `: ${reason}`
  if (task === 'monitor' && code === codes.notRunning) return `${name} does not run any more${why}`
  if (task === 'monitor' && code in rolesFound) return `the monitor of ${name} found it ${rolesFound[code]}${why}`
  const result = code === expected ? 'done' : `failed with ${codeText(exit)}${why}`
  return `${task === 'settle' ? 'settling stop' : task} of ${name} ${result}`
}

/** The severity of that line. A failed stop leads to fencing, or blocks the resource. */
export function severityOfResult({ task, interval, expected }: Job, result: ActionResult): Severity {
  const code = undegraded(result.code)
  if (code === expected || (task === 'monitor' && interval === 0 && code in probeResults)) return 'info'
  return task === 'stop' ? 'error' : 'warning'
}

const probeResults: Readonly<Record<number, string>> = {
  0: 'runs here',
  7: 'does not run here',
  8: 'runs here, promoted',
}

/** By exit code, in the terms of the OCF resource agent API. */
const meanings: readonly string[] = [
  ...['ok', 'error', 'invalid parameter', 'unimplemented', 'insufficient privileges', 'not installed'],
  ...['not configured', 'not running', 'promoted', 'promoted and failed'],
]

function codeText(code: number): string {
  return `${code} (${meanings[undegraded(code)] ?? 'error'})`
}

export function degradedText({ name }: Job, { code, reason }: ActionResult): string {
  if (undegraded(code) === code) return `${name} is no longer degraded`
  return `${name} is active but degraded${reason === undefined ? '' : `: ${reason}`}`
}

/** `start timed out`, `monitor found it stopped`. */
export function failureText({ task, status, code }: Pick<OpHistoryEntry, 'task' | 'status' | 'code'>): string {
  if (status === statuses.timedOut) return `${task} timed out`
  if (code === 5) return `${task} failed with 5 (not installed)`
  return task === 'monitor' && code in rolesFound
    ? `monitor found it ${rolesFound[code]}`
    : `${task} failed with ${code}`
}

/** What an exit code means if a monitor has expected another one. */
const rolesFound: Readonly<Record<number, string>> = { 0: 'running, unpromoted', 7: 'stopped', 8: 'promoted' }

/** Why a node is to be fenced, as far as its own entry in the CIB shows. */
export function fencingCause({ peer }: NodeEntry): string {
  if (!peer) return 'it is unseen (startup fencing)'
  if (peer.online <= 0) return peer.expected === 'down' ? 'it left resources active' : 'it left the cluster uncleanly'
  const failed = peer.histories.items.find(({ outcomes }) =>
    outcomes.items.some(one => one.latest && one.task === 'stop'),
  )
  return failed ? `${failed.name} could not be stopped there` : 'on-fail, loss-policy or no-quorum-policy demands it'
}
