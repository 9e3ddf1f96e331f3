import { statusLine } from '../../formats/cib/text/status-lines.ts'
import type { Line } from './trouble.ts'

/** A failed action of a resource, in any version's wording. */
export interface FailedAction {
  readonly at: Line
  readonly resource: string
  readonly task: string
  readonly node: string
  readonly outcome: string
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
  const outcome = /timed out/i.test(status ?? '')
    ? `timed out${Number(spent) >= 1000 ? ` after ${Math.round(Number(spent) / 1000)} s` : ''}`
    : unfinished
      ? `could not be executed (${status.split(':')[0]})`
      : `failed${result === undefined ? '' : ` with "${result}"`}`
  const resource = id.replace(/:\d+$/, '')
  return {
    at,
    resource,
    task: task === 'monitor' && line.interval === '0' ? 'probe' : task,
    node,
    outcome,
    result: unfinished && !/not installed|not configured/i.test(result ?? '') ? status : result,
    reason: reason === 'none' ? undefined : reason || undefined,
    time,
  }
}
