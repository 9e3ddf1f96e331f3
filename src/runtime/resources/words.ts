import type { Job } from '../../../gen/cluster/outcomes.ts'
import type { NodeEntry, Outcome } from '../../../gen/policy/cib.ts'
import { type Ended, statuses } from './agents/operation.ts'

/** What a node logs of an action that has ended; nothing where a monitor found what it should, or gave way to a stop. */
export function endedText(job: Job, { status, code, reason }: Ended): string | undefined {
  const { name, task, interval, expected } = job
  if (interval > 0 && (code === expected || status === statuses.cancelled)) return undefined
  if (task === 'monitor' && interval === 0 && (code === 0 || code === 7))
    return `${name} ${code === 0 ? 'runs' : 'does not run'} here`
  const why = reason === undefined ? '' : `: ${reason}`
  if (task === 'monitor' && code === 7) return `${name} does not run any more${why}`
  return `${task === 'settle' ? 'settling stop' : task} of ${name} ${code === expected ? 'done' : `failed with ${code}${why}`}`
}

/** `start timed out`, `monitor found it stopped`. */
export function failureText({ task, status, code }: Pick<Outcome, 'task' | 'status' | 'code'>): string {
  if (status === statuses.timedOut) return `${task} timed out`
  if (code === 5) return `${task} found nothing installed`
  return task === 'monitor' && code === 7 ? 'monitor found it stopped' : `${task} failed with ${code}`
}

/** Why a node is to be fenced, as far as its own entry in the CIB tells. */
export function fencedSince({ peer }: NodeEntry): string {
  if (!peer || peer.online <= 0) return 'nobody hears it'
  const failed = peer.histories.items.find(({ outcomes }) =>
    outcomes.items.some(one => one.latest && one.task === 'stop'),
  )
  return failed ? `${failed.name} could not be stopped there` : 'its resources cannot be trusted'
}
