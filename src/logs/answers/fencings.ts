import type { NodeId } from '../../core/machine.ts'
import { type Entry, type EntryKind, sameHost } from '../timeline/entry.ts'
import { lastOf, ofKind, type Run, runsOf, shortName, within } from '../timeline/timeline.ts'
import type { Told } from '../told.ts'
import { minute } from './answer.ts'

const beginning: readonly EntryKind[] = ['fence-wanted', 'fence-requested']
export const acting: readonly EntryKind[] = [
  'fence-requested',
  'fence-delayed',
  'fence-awaited',
  'fence-written',
  'fence-received',
]
export const failing: readonly EntryKind[] = ['no-device', 'device-failed', 'fence-failed', 'fence-given-up']
const kinds = new Set([...beginning, ...acting, ...failing, 'fenced', 'fenced-alive'])

/** Groups the entries into fencings, each with its retries up to its success. */
export function fencingsIn(timeline: readonly Entry[]): Run[] {
  return runsOf(
    timeline.filter(({ kind }) => kinds.has(kind)),
    shortName,
    (run, next, pause) => {
      const done = ofKind(run, 'fenced', 'fence-received')
      if (!done) return pause > 20 * minute
      // Several hosts log one fencing, and their clocks differ slightly.
      return next.at - done.at > (beginning.includes(next.kind) ? 5_000 : 3 * minute)
    },
  )
}

/** Finds the request of an operator or a script. The controller, cman and dlm (stonith-api) only react to a loss. */
export function orderIn(run: Run): Entry | undefined {
  const order = run.find(({ client }) => client !== undefined && !/^(?:crmd|pacemaker-|stonith-api)/.test(client))
  return order?.client === 'cman' || order?.by === 'a human' || ofKind(run, 'fence-wanted') ? undefined : order
}

/** Nodes that left a ring, as one of the remaining nodes saw it. */
export interface Departure {
  readonly ids: readonly NodeId[]
  readonly witness: string | undefined
  /** Nodes that had left earlier and had not rejoined. */
  readonly absent: readonly NodeId[]
  /** The first symptom: a link that went down, or a late token. */
  readonly first: { readonly at: number; readonly told: Told }
  readonly formed: number
}

export const peerIsGone = /no longer part of|unexpectedly down|not been seen|no longer available/

/** The id of the departed node with this name, or `undefined` if the logs do not establish it. */
export function idIn(departure: Departure, name: string, timeline: readonly Entry[]): NodeId | undefined {
  const { ids, witness, formed } = departure
  const named = timeline.filter(
    ({ kind, value }) => (kind === 'node-id' || kind === 'node-lost') && value !== undefined,
  )
  const known = named.find(({ node }) => sameHost(node, name))
  if (known) return ids.find(id => id === Number(known.value))
  if (ids.length > 1 || sameHost(witness, name) || named.some(({ value }) => Number(value) === ids[0])) return undefined
  const lost = within(timeline, { kinds: ['node-lost'], from: formed, until: formed + 5_000 })
  return lost.length === 0 || lost.some(({ node }) => sameHost(node, name)) ? ids[0] : undefined
}

/** Finds the fencing that was in progress before the first symptom of a departure, and so explains it. */
export function fencingBefore(
  departure: Departure,
  fencings: readonly Run[],
  timeline: readonly Entry[],
): { readonly id: NodeId; readonly entry: Entry }[] {
  const { first, witness, absent, formed } = departure
  return fencings.flatMap(run => {
    // An uninvolved node learns of a fencing only when the ring has formed without its target.
    const [report] = run
    const stopFailed = within(timeline, {
      kinds: ['operation-failed'],
      node: report.node,
      from: first.at - minute,
      until: first.at,
    }).some(({ action }) => action === 'stop')
    if (report.kind === 'fenced' && Math.abs(report.at - formed) <= 2_000 && (orderIn(run) || stopFailed)) {
      const id = idIn(departure, report.node, timeline)
      if (id !== undefined) return [{ id, entry: report }]
    }
    if (run[0].at > first.at || lastOf(run).at < first.at - 3 * minute) return []
    const forLoss = run.some(({ reason = '' }) => peerIsGone.test(reason))
    const own = run.some(({ reason }) => reason !== undefined) && !forLoss
    // Another host's clock may differ, so its lines count only if the fencing has a reason other than the loss.
    const before = run.filter(
      one => precedes(one, first) && (own || witness === undefined || sameHost(one.host, witness)),
    )
    const last = before.at(-1)
    if (!last || failing.includes(last.kind) || (!own && absent.length > 0)) return []
    if (first.at - last.at > (last.kind === 'fenced' ? minute / 2 : 3 * minute)) return []
    if (!ofKind(run, 'fenced', ...acting)) return []
    const id = idIn(departure, last.node, timeline)
    return id === undefined ? [] : [{ id, entry: ofKind(before, ...acting) ?? last }]
  })
}

function precedes(one: Entry, other: Departure['first']): boolean {
  return one.at === other.at && one.told.file === other.told.file ? one.told.line < other.told.line : one.at < other.at
}
