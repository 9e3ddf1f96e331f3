import { type Line, type Trouble, trouble } from './trouble.ts'

/** Pacemaker's default of stonith-timeout, in seconds. */
const fencingTimeout = 60

/** Diagnoses the headers that `sbd dump` prints. */
export function sbdTroubles(lines: readonly Line[]): readonly Trouble[] {
  let watchdog = Number.NaN
  return lines.flatMap(at => {
    const [, name, value] = /^Timeout \((watchdog|msgwait)\) ?: (\d+)$/.exec(at.text) ?? []
    if (name === 'watchdog') watchdog = Number(value)
    if (name !== 'msgwait' || Number.isNaN(watchdog)) return []
    const msgwait = Number(value)
    const timeouts = `sbd's disk has a watchdog timeout of ${watchdog} s and a msgwait of ${msgwait} s.`
    const recreate = 'stop the cluster, and create the header again with msgwait at twice the watchdog timeout'
    if (msgwait <= watchdog)
      return trouble('error', at, `${timeouts} A node may still run when it is taken for fenced.`, recreate)
    const effect = `A node that cannot read it for ${watchdog} s may reset itself, and a fencing takes ${msgwait} s.`
    const next = `make sure that stonith-timeout and the device's own timeouts exceed ${msgwait} s`
    return msgwait < fencingTimeout
      ? trouble('note', at, `${timeouts} ${effect}`)
      : trouble(
          'open',
          at,
          `${timeouts} ${effect} With the default stonith-timeout of ${fencingTimeout} s, it times out.`,
          next,
        )
  })
}
