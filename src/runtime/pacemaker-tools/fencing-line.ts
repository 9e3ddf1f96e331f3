import { type Tag, tag } from '../../formats/cib/print-xml.ts'
import type { FencingEvent } from '../resources/fencing/fence-history.ts'

/** As stonith_admin: `reboot of op3 successful: delegate=op1, client=operator, origin=op1, completed='2026-12-25 18:22:37Z'`. */
export function historyLine(event: FencingEvent, verbose: boolean): string {
  const { subject, result, delegate, client, origin, time } = fieldsOf(event)
  const details = [
    delegate && `delegate=${delegate}`,
    `client=${client}`,
    `origin=${origin}`,
    time && `${verbose ? 'completed' : `last-${result}`}='${time}'`,
  ]
  return `${subject} ${result}: ${details.filter(Boolean).join(', ')}`
}

/** As crm_mon: `reboot of op3 by op1 for operator@op1 successful at 2026-12-25 18:22:37Z`. */
export function statusLine(event: FencingEvent): string {
  const { subject, result, delegate, client, origin, time } = fieldsOf(event)
  return [subject, delegate && `by ${delegate}`, `for ${client}@${origin}`, result, time && `at ${time}`]
    .filter(Boolean)
    .join(' ')
}

export function historyTag(event: FencingEvent): Tag {
  const [{ action, target, status }, { delegate, client, origin, time }] = [event, fieldsOf(event)]
  return tag('fence_event', {
    action,
    target,
    client,
    origin,
    status,
    delegate: delegate || undefined,
    completed: time ?? undefined,
  })
}

const actions: Readonly<Record<string, string>> = { off: 'turning off', on: 'unfencing' }

function fieldsOf({ action, target, status, executor, origin, at, via }: FencingEvent) {
  return {
    subject: `${actions[action] ?? action} of ${target}`,
    result: status === 'success' ? 'successful' : status,
    delegate: status !== 'pending' && (via === 'confirmation' ? 'a human' : executor),
    client: origin === null ? 'scheduler' : 'operator',
    origin: origin ?? executor,
    time: at && `${at.slice(0, 19).replace('T', ' ')}Z`,
  }
}
