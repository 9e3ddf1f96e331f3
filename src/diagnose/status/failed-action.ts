import { statusLine } from '../../formats/cib/text/status-lines.ts'
import type { Line } from './trouble.ts'

/** A failed action of a resource, in any version's wording. */
export interface FailedAction {
  readonly at: Line
  readonly resource: string
  readonly task: string
  readonly node: string
  /** The executor's verdict, unless the agent has returned a result. */
  readonly status: string | undefined
  readonly timedOut: boolean
  /** The milliseconds for which it ran. */
  readonly spent: number
  readonly reason: string | undefined
  /** The agent's result, or the state of an operation that did not end. */
  readonly result: string | undefined
  readonly time: string | undefined
}

export function failedAction(at: Line): FailedAction | undefined {
  const line = statusLine.failedKey(at.text) ?? statusLine.failedSentence(at.text)
  if (!line) return undefined
  const { id, task, node, result: rest } = line
  const result = /^(?:returned| )? ?'([^']*)'/.exec(rest)?.[1] ?? /\): ([a-z ]+)$/.exec(rest)?.[1]
  const status = /status='?([A-Za-z ]+)/.exec(rest)?.[1] ?? /could not be executed \(([^)]*)/.exec(rest)?.[1]
  const reason = (/ex ?it-?reason='(.*?)'(?:,|$)/.exec(rest) ??
    /because '(.*)'/.exec(rest) ??
    /^returned '[^']*' \((.*)\)/.exec(rest) ??
    /^could not be executed \([^:)]*: (.*)\)/.exec(rest))?.[1]
  const time = (/last-rc-change='([^']+)'/.exec(rest) ?? / at (\w{3} \w{3} \d+ [\d:]+ \d{4})/.exec(rest))?.[1]
  const spent = /exec=(\d+)ms/.exec(rest)?.[1]
  const unfinished =
    status !== undefined &&
    !/^(?:complete|done)/i.test(status) &&
    !'complete'.startsWith(status) &&
    !(status === 'Error' && result !== undefined)
  const resource = id.replace(/:\d+$/, '')
  return {
    at,
    resource,
    task: task === 'monitor' && line.interval === '0' ? 'probe' : task,
    node,
    status: unfinished ? status.split(':')[0] : undefined,
    timedOut: /timed out/i.test(status ?? ''),
    spent: Number(spent),
    result: unfinished && !/not installed|not configured/i.test(result ?? '') ? status : result,
    reason: reason === 'none' ? undefined : reason || undefined,
    time,
  }
}

/** The name of the result, or of the executor's verdict. */
export function verdictOn({ status, result = '' }: FailedAction): string {
  return status ?? result
}

/** Says how an action ended, as the predicate of a sentence. */
export function outcomeText({ timedOut, spent, status, result }: FailedAction): string {
  if (timedOut) return `timed out${spent >= 1000 ? ` after ${Math.round(spent / 1000)} s` : ''}`
  if (status !== undefined) return `could not be executed (${status})`
  return `failed${result === undefined ? '' : ` with "${result}"`}`
}
