import type { FencingEvent } from '../fence-history.ts'

const actions: Readonly<Record<string, string>> = { off: 'turning off', on: 'unfencing' }

/** `reboot of op3 successful: delegate=op1, client=muster, origin=op1, completed='2026-12-25 18:22:37Z'` */
export function fencingLine(
  { action, target, status, executor, origin, at, via }: FencingEvent,
  full: boolean,
): string {
  const result = status === 'success' ? 'successful' : status
  const details = [
    ...(status === 'pending' ? [] : [`delegate=${via === 'confirmation' ? 'a human' : executor}`]),
    `client=${origin === null ? 'scheduler' : 'operator'}`,
    `origin=${origin ?? executor}`,
    ...(at === null ? [] : [`${full ? 'completed' : `last-${result}`}='${at.slice(0, 19).replace('T', ' ')}Z'`]),
  ]
  return `${actions[action] ?? action} of ${target} ${result}: ${details.join(', ')}`
}
