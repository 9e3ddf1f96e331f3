import type { Diagnostic } from '../../core/diagnostic.ts'
import { shellWord } from '../../core/shell.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'
import type { PolicyInput } from '../../policy/input.ts'
import { some } from '../cib/finding.ts'
import { type StopTime, stopTimes } from './stop-time.ts'
import { type Term, total } from './terms.ts'

/** The `acquire-after` that one ticket needs at one site. Times are in milliseconds. */
export interface Margin extends StopTime {
  readonly ticket: string
  readonly cib: string
  readonly acquireAfter: number
  /** The smallest safe value with `--registry`, rounded up to whole seconds. It is null if no value is safe. */
  readonly smallest: number | null
  /** The extra time that booth's protocol needs, because the owner's lease can end later than the other members know. */
  readonly boothExtra: number
}

/** Two clocks that are each off by 1%, as registry mode allows. */
const drift = 1.01 / 0.99 - 1

export function checkMargins(
  conf: BoothConf,
  cib: string,
  input: PolicyInput,
): { readonly margins: readonly Margin[]; readonly findings: readonly Diagnostic[] } {
  if (input.nodes.length === 0) {
    const message = `${cib} lists no nodes, so acquire-after cannot be checked against it`
    const hint = 'use the CIB of the running cluster: muster cib, or cibadmin --query'
    const span = conf.tickets[0]?.at ?? conf.defaults.at
    return { margins: [], findings: [{ severity: 'error', code: 'BC005', file: conf.file, span, message, hint }] }
  }
  const stopTime = stopTimes(input)
  const margins: Margin[] = []
  const findings: Diagnostic[] = []
  for (const ticket of conf.tickets.filter(one => !one.manual)) {
    const { name, acquireAfter } = ticket
    const span = ticket.written.get('acquire-after')?.at ?? ticket.at
    const report = (severity: 'error' | 'warning', message: string, hint: string): void =>
      void findings.push({ severity, code: 'BC005', file: conf.file, span, message: `${cib}: ${message}`, hint })
    const time = stopTime(name)
    if (!time) {
      report('warning', `nothing depends on ticket ${name}`, 'add an rsc_ticket constraint')
      continue
    }
    const margin = marginOf(ticket, cib, time)
    const { smallest, unstopped, unfenced, unfenceable, inactive } = margin
    margins.push(margin)
    if (smallest === null)
      report(
        'error',
        `no acquire-after is safe: the loss of ${name} does not stop ${some(unstopped)}`,
        'look for loss-policy=freeze, unmanaged resources, maintenance mode, and fencing without any device',
      )
    else if (acquireAfter < smallest)
      report(
        'error',
        `the resources of ${name} can stay active for ${smallest / 1000} s, but acquire-after is ${acquireAfter / 1000} s`,
        `acquire-after = ${smallest / 1000}, or shorter timeouts`,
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
        `no acquire-after covers a failed stop of ${some(unfenced)}: the node is not fenced`,
        'enable fencing, with a device for every node and on-fail=fence for stop',
      )
    if (inactive.length > 0)
      report(
        'warning',
        `the sum omits ${some(inactive)}, which would not run even with ${name}`,
        `muster check ${shellWord(cib)}`,
      )
  }
  return { margins, findings }
}

function marginOf(ticket: TicketConf, cib: string, time: StopTime): Margin {
  const { name, acquireAfter, expire, timeout } = ticket
  const terms: Term[] = [
    ...time.terms,
    { what: 'clock drift of 1% at each site', ms: Math.ceil(total(time.terms) * drift) },
  ]
  const smallest = time.unstopped.length > 0 ? null : roundedUp(total(terms))
  const boothExtra = roundedUp(renewalOf(ticket) + timeout + expire * drift)
  return { ticket: name, cib, acquireAfter, smallest, boothExtra, ...time, terms }
}

function roundedUp(ms: number): number {
  return Math.ceil(ms / 1000) * 1000
}

/** Renders the sum with one term per line. */
export function marginText({ ticket, cib, acquireAfter, smallest, boothExtra, terms, unfenced }: Margin): string {
  if (smallest === null) return ''
  const line = ({ what, ms }: Term): string => `${(ms / 1000).toFixed(1).padStart(9)} s  ${what}\n`
  const verdict = acquireAfter >= smallest ? 'covers' : 'does not cover'
  const proviso = unfenced.length > 0 ? ', if no stop fails' : ''
  return [
    `ticket ${ticket}: acquire-after, ${acquireAfter / 1000} s, ${verdict} the timeouts of ${cib}\n`,
    ...terms.map(line),
    line({ what: `smallest safe acquire-after with --registry${proviso}`, ms: smallest }),
    line({
      what: "with booth's protocol, to cover a lost update: plus renewal-freq, timeout and drift",
      ms: smallest + boothExtra,
    }),
  ].join('')
}

export const marginAssumptions: string =
  'the sums allow for one failed stop, and assume that independent actions run in parallel unless the CIB limits them. ' +
  "Add the cluster's reaction time: corosync's token and consensus timeouts are not in a CIB"
