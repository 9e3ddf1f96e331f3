import type { Regular } from '../../../gen/totem/types.ts'
import type { Service } from '../daemon/service.ts'
import type { Clock } from '../host/clock.ts'
import type { Log } from '../host/log.ts'

export interface FamilyWatch extends Service {
  /** For the status. */
  readonly notes: () => readonly string[]
}

/**
 * Nodes that resolve the same host names in different families cannot reach each other, and each sees only silence. So a node that could
 * have taken the other family says so if it has met no peer after `patienceMs`.
 */
export function familyWatch(family: 4 | 6, patienceMs: number, clock: Clock, log: Log): FamilyWatch {
  const other = family === 6 ? 4 : 6
  const text =
    `No other node has answered over IPv${family}, and the host names have IPv${other} addresses too. If the others run, ` +
    `they may use those, as \`ss -uanp\` shows there. Then set ip_version: ipv${other} in totem, and restart this node`
  let hasMetPeer = false
  const close = clock.after(patienceMs, () => {
    if (!hasMetPeer) log('link', text, 'warning')
  })
  return {
    handlerFor: kind =>
      kind === 'Regular'
        ? signal => {
            hasMetPeer ||= (signal as Regular).members.size > 1
          }
        : undefined,
    notes: () => (hasMetPeer ? [] : [text]),
    close,
  }
}
