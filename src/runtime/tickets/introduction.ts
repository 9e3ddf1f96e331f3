import path from 'node:path'
import type { Service } from '../daemon/service.ts'
import { type Clock, every } from '../host/clock.ts'
import type { Cib } from './cib.ts'
import type { TicketHosts } from './ticket-hosts.ts'

/** A node forgets a member that has been silent for 7 s (`spec/cluster/ticket-members.mu`). */
const intervalMs = 3_000

/** Keeps the cluster node on this machine aware of the member. The node may be down, or too old to know the request. */
export function introduction(clock: Clock, tickets: TicketHosts['tickets'], cib: () => Cib, control: string): Service {
  function introduce(): void {
    try {
      for (const ticket of tickets.keys())
        void cib()
          .introduce?.(ticket, path.resolve(control))
          .catch(() => undefined)
    } catch {
      // The writes of the tickets report a cluster that cannot be found.
    }
  }
  introduce()
  return { close: every(clock, intervalMs, introduce) }
}
