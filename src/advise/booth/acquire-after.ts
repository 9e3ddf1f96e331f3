import type { Diagnostic } from '../../core/diagnostic.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { PolicyInput } from '../../policy/input.ts'
import { needOf, type StopTime, stopTimes } from '../../policy/stop-time/stop-time.ts'
import type { Term } from '../../policy/stop-time/terms.ts'
import { some } from '../cib/finding.ts'

/** How long the other sites wait for one site to stop the resources of a ticket. Times are in milliseconds. */
export interface Margin extends StopTime {
  readonly ticket: string
  readonly cib: string
  readonly acquireAfter: number
  /** The smallest safe wait, rounded up to whole seconds. It is null if no wait is safe. */
  readonly smallest: number | null
  /** The same at a Pacemaker site. */
  readonly withPacemaker: number
}

export function checkMargins(
  conf: BoothConf,
  cib: string,
  input: PolicyInput,
): { readonly margins: readonly Margin[]; readonly findings: readonly Diagnostic[] } {
  if (input.nodes.length === 0) {
    const message = `${cib} lists no nodes, so the time to stop its resources cannot be computed`
    const hint = 'use the CIB of the running cluster: muster cib export, or cibadmin --query'
    const span = conf.tickets[0]?.at ?? conf.defaults.at
    return { margins: [], findings: [{ severity: 'error', code: 'BC005', file: conf.file, span, message, hint }] }
  }
  const times = stopTimes(input, { ringMs: 0, isPacemaker: false })
  const underPacemaker = stopTimes(input, { ringMs: 0, isPacemaker: true })
  const margins: Margin[] = []
  const findings: Diagnostic[] = []
  for (const { name, acquireAfter, at: span } of conf.tickets.filter(one => !one.manual)) {
    const report = (severity: 'error' | 'warning', message: string, hint: string): void =>
      void findings.push({ severity, code: 'BC005', file: conf.file, span, message: `${cib}: ${message}`, hint })
    const time = times.get(name)
    if (!time) {
      report('warning', `nothing depends on ticket ${name}`, 'add an rsc_ticket constraint')
      continue
    }
    const { frozen, unmanaged, unfenced, unfenceable } = time
    const smallest = frozen.length > 0 ? null : needOf(time).time
    margins.push({
      ticket: name,
      cib,
      acquireAfter,
      smallest,
      withPacemaker: needOf(underPacemaker.get(name)).time,
      ...time,
    })
    if (frozen.length > 0)
      report(
        'error',
        `no wait is safe: the loss of ${name} does not stop ${some(frozen)}`,
        'replace loss-policy=freeze',
      )
    if (smallest !== null && acquireAfter > 0 && acquireAfter < smallest)
      report(
        'error',
        `the resources of ${name} can stay active for ${smallest / 1000} s, but boothd would wait only ${acquireAfter / 1000} s`,
        `acquire-after = ${smallest / 1000}, or shorter timeouts. Muster's members need no acquire-after, except with --booth-protocol`,
      )
    if (unmanaged.length > 0)
      report(
        'warning',
        `this site would hold ${name}, and it would not fail over: the cluster does not stop ${some(unmanaged)}`,
        'look for unmanaged resources, maintenance mode, and fencing without any device',
      )
    if (unfenceable.length > 0)
      report(
        'error',
        `after the loss of ${name}, no node may be left that can fence ${some(unfenceable)}: Muster then stops the resources, but Pacemaker leaves them running`,
        'give each node a fence device that it may use itself, or set loss-policy=stop',
      )
    else if (unfenced.length > 0)
      report(
        'warning',
        `no wait covers a failed stop of ${some(unfenced)}: the node is not fenced`,
        'enable fencing, with a device for every node and on-fail=fence for stop',
      )
  }
  return { margins, findings }
}

/** Renders the sum with one term per line. */
export function marginText({ ticket, cib, acquireAfter, smallest, withPacemaker, terms, unfenced }: Margin): string {
  if (smallest === null) return ''
  const line = ({ what, ms }: Term): string => `${(ms / 1000).toFixed(1).padStart(9)} s  ${what}\n`
  const wait = `${Math.max(smallest, acquireAfter) / 1000} s${acquireAfter > smallest ? ' (acquire-after)' : ''}`
  return [
    `ticket ${ticket}: when the lease of ${cib} has ended, the other sites wait for ${wait}\n`,
    ...terms.map(line),
    line({ what: `smallest safe wait${unfenced.length > 0 ? ', if no stop fails' : ''}`, ms: smallest }),
    withPacemaker > smallest
      ? line({ what: 'at a Pacemaker site, which first awaits the actions of all resources', ms: withPacemaker })
      : '',
  ].join('')
}

export const marginAssumptions: string =
  "the sums allow for one failed stop. At a site of several nodes, the member adds corosync's token and consensus timeouts. " +
  'With boothd or --booth-protocol, acquire-after must be at least that sum'
