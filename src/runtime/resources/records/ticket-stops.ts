import type { StoppingWithoutCib } from '../../../../gen/cluster/inheritance/without-cib.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { type TicketStop, ticketStopsOn } from '../../../../gen/cluster/ticket-stops.ts'
import type { Named } from '../../../core/machine.ts'
import { List, rec, setOf } from '../../../core/value.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { ResourceContext } from '../context.ts'
import type { Records } from './records.ts'

const name = 'ticket-stops'

/** Keeps the stops of `spec/cluster/ticket-stops.mu` in memory-backed storage, and reports those of the previous daemon. */
export function ticketStops(
  records: Records,
  { cluster, here, sendSignal, log }: ResourceContext,
  probes: () => readonly Job[],
): Listener {
  let last: string | undefined

  function keep(): void {
    const { source, cib } = cluster()
    if (source === last) return
    const rounds = ticketStopsOn(cib, here()).items.map(round =>
      round.items.map(({ name, task, timeout }) => [name, task, timeout]),
    )
    last = source
    if (rounds.length > 0) records.hold(name, JSON.stringify(rounds))
    else records.memory.remove(name)
  }

  function announce(): void {
    const text = records.memory.read(name)
    if (text === undefined) return
    const stops = new List((JSON.parse(text) as unknown[][][]).map(round => setOf(round.map(stopOf))))
    sendSignal(rec({ kind: 'TicketStopsFound', stops, probes: setOf(probes()) }))
  }

  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    FirstCib: announce,
    Synchronized: keep,
    Reconfigured: keep,
    StoppingWithoutCib: signal => {
      const names = (signal as StoppingWithoutCib).names.items.join(', ')
      log('ticket', `this node has no CIB and knows of no grant, so it stops ${names}`, 'warning')
    },
  }
  return { handlerFor: kind => handlers[kind] }
}

function stopOf([resource, task, timeout]: readonly unknown[]): TicketStop {
  if (typeof resource !== 'string' || (task !== 'stop' && task !== 'demote') || !Number.isSafeInteger(timeout))
    throw new TypeError(`the record ${name} is malformed`)
  return rec({ name: resource, task, timeout: timeout as number })
}
