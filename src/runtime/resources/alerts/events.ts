import type { AttributeValue } from '../../../../gen/cluster/attribute-values.ts'
import type { AttributesChanged, Cluster } from '../../../../gen/cluster/messages.ts'
import { type AgentResult, isProbe, type Job, type NodeHistory } from '../../../../gen/cluster/outcomes.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { statusPending } from '../../../../gen/policy/ocf.ts'
import { infinity } from '../../../../gen/policy/scores.ts'
import { emptyContext, merged } from '../../../../gen/policy/values.ts'
import type { NodeId } from '../../../core/machine.ts'
import { List, rec } from '../../../core/value.ts'
import { decrypted } from '../../../trace/encrypted.ts'
import { codeTexts, statuses } from '../agents/operation.ts'
import { instanceOf } from '../operations.ts'

/** The variables that an alert agent receives for an event, under Pacemaker's names without the prefix `CRM_alert_`. */
export interface AlertEvent {
  readonly kind: 'node' | 'fencing' | 'resource' | 'attribute'
  readonly node: string
  readonly [variable: string]: string | number
}

/** These texts must equal Pacemaker's, since alert agents match them. */
const interruptions: Readonly<Record<number, string>> = {
  [statuses.cancelled]: 'Cancelled',
  [statuses.timedOut]: 'Timed Out',
  [statuses.notInstalled]: 'Not installed',
}

/** A probe with the expected result raises no event. `took` is in milliseconds. */
export function resourceEvents(node: string, job: Job, { status, code }: AgentResult, took: number): AlertEvent[] {
  if ((isProbe(job) && code === job.expected) || job.task === 'compare') return []
  const desc = status === statuses.done ? (codeTexts[code] ?? 'degraded') : (interruptions[status] ?? 'error')
  const { task, interval, expected } = job
  return [
    {
      kind: 'resource',
      node,
      rsc: instanceOf(job),
      task,
      interval,
      target_rc: expected,
      rc: code,
      status,
      desc,
      exec_time: took,
    },
  ]
}

/** The events of a satellite's operations that have ended between two sessions, and so appear only in its next report. */
export function unreportedEvents(before: NodeEntry, { histories }: NodeHistory): AlertEvent[] {
  if (!isMember(before)) return []
  const resultsIn = (all: NodeHistory['histories'] | undefined) =>
    new Map(
      (all?.items ?? []).flatMap(({ outcomes, ...instance }) =>
        outcomes.items
          .filter(one => one.status !== statusPending)
          .map(one => {
            const key = [instanceOf(instance), one.task, one.interval, one.status, one.code, one.changed].join(' ')
            return [key, { ...instance, ...one }] as const
          }),
      ),
    )
  const known = resultsIn(before.peer?.histories)
  return [...resultsIn(histories)].flatMap(([key, one]) =>
    known.has(key) ? [] : resourceEvents(before.name, one as unknown as Job, one as unknown as AgentResult, 0),
  )
}

export function fencingEvent(node: string, by: string, action: string, done: boolean): AlertEvent {
  const desc = `Operation ${action} of ${node} by ${by}: ${done ? 'OK' : 'Error'}`
  return { kind: 'fencing', node, task: 'st_notify_fence', rc: done ? 0 : 1, desc }
}

export type Observed = Cluster & { readonly written?: AttributesChanged['written'] | undefined }

/** Gives these nodes the entries that they had `before`. */
export function withEarlierState(now: Observed, before: Observed | undefined, ids: readonly NodeId[]): Observed {
  if (!before || ids.length === 0) return now
  const nodes = [...now.cib.nodes.items]
  for (const id of ids) {
    const [host, old] = [now.hosts.get(id), before.cib.nodes.items[before.hosts.get(id) ?? -1]]
    if (host !== undefined && old) nodes[host] = old
  }
  return { ...now, cib: rec({ ...now.cib, nodes: new List(nodes) }) as Cluster['cib'] }
}

/** The membership and attribute events between two states of the CIB. */
export function changeEvents(before: Observed | undefined, after: Observed): AlertEvent[] {
  return [...after.hosts].flatMap(([nodeid, host]) => {
    const now = after.cib.nodes.items[host] as NodeEntry
    const old = before?.cib.nodes.items[before.hosts.get(nodeid) ?? -1]
    const [wasSet, isSet] = [before?.written?.get(nodeid), after.written?.get(nodeid)]
    if (old === now && wasSet === isSet) return []
    const about = { node: now.name, nodeid }
    const [had, has] = [attributesOf(old, wasSet), attributesOf(now, isSet)]
    const changed = [...new Set([...had.keys(), ...has.keys()])].filter(name => had.get(name) !== has.get(name))
    const membership = isMember(old) === isMember(now) ? [] : [isMember(now) ? 'member' : 'lost']
    return [
      ...membership.map((desc): AlertEvent => ({ kind: 'node', ...about, desc })),
      ...changed.map(
        (name): AlertEvent => ({
          kind: 'attribute',
          ...about,
          attribute_name: name,
          attribute_value: has.get(name) ?? '',
        }),
      ),
    ]
  })
}

function isMember(node: NodeEntry | undefined): boolean {
  return (node?.peer?.member ?? 0) > 0
}

function attributesOf(
  node: NodeEntry | undefined,
  written: Iterable<readonly [string, AttributeValue]> = [],
): ReadonlyMap<string, string> {
  if (!node) return new Map()
  const all = new Map([...merged(node.transient, emptyContext)].map(([name, { text }]) => [name, text]))
  for (const [name, { exact }] of written) all.set(name, decrypted(exact))
  for (const { task, interval, count, ...instance } of node.failures)
    if (count > 0)
      all.set(`fail-count-${instanceOf(instance)}#${task}_${interval}`, count >= infinity ? 'INFINITY' : String(count))
  return all
}
