import { calendarOf } from '../../../../gen/cluster/calendar.ts'
import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { Log } from '../../host/log.ts'
import { offsetAt } from '../context.ts'

/** The status's note on a node whose time zone is not the one in which the cluster evaluates its date rules. */
export function timeZoneNotes({ phase, time, awaitingTime, replica }: ControllerState): string[] {
  if (phase !== 'Acting' || !time || awaitingTime || !calendarOf(replica.cluster.cib)) return []
  const own = offsetAt(time.utc)
  if (own === time.offset) return []
  return [
    `This node's time zone is ${zoneName(own)}, but date rules use ${zoneName(time.offset)}, that of the oldest member. ` +
      'Resources may stop or move when that member leaves. Give all nodes one time zone',
  ]
}

/** Logs that note once, with the first transition to which it applies. */
export function timeZoneLog(controller: () => ControllerState, log: Log): Listener {
  let logged: string | undefined
  function check(): void {
    const [note] = timeZoneNotes(controller())
    if (note !== undefined && note !== logged) log('clock', note, 'warning')
    logged = note
  }
  return { handlerFor: kind => (kind === 'Planned' ? check : undefined) }
}

function zoneName(offset: number): string {
  return `UTC${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset) * 1000).toISOString().slice(11, 16)}`
}
