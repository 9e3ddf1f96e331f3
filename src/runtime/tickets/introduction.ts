import type { Service } from '../daemon/service.ts'
import { every } from '../host/clock.ts'
import type { Cib } from './cib.ts'
import type { Member } from './member.ts'

/** A node forgets a member that has been silent for 7 s (`spec/cluster/ticket-members.mu`). */
const intervalMs = 3_000

/** Keeps the cluster node on this machine aware of the member. The node may be down, or too old to know the request. */
export function introduction({ daemon, tickets }: Member, cib: () => Cib, control: string): Service {
  function introduce(): void {
    try {
      for (const ticket of tickets.keys())
        void cib()
          .introduce?.(ticket, control)
          .catch(() => undefined)
    } catch {
      // The writes of the tickets report a cluster that cannot be found.
    }
  }
  introduce()
  return { close: every(daemon.system.clock, intervalMs, introduce) }
}
