import type { QuorumStatus } from '../groups/quorum-info.ts'
import type { Status } from './event-log.ts'
import type { TallyCounts } from './tally.ts'

/** A snapshot of a node for one scrape. */
export interface Measured {
  readonly status: Status
  /** Absent when the node counts no votes. */
  readonly quorum: QuorumStatus | undefined
  readonly tally: TallyCounts
  /** This node's address on the ring. `up` is whether the kernel accepted its last datagram. */
  readonly address: string
  readonly up: boolean
}

type Labels = Readonly<Record<string, string | number>>
export type Sample = readonly [labels: Labels, value: number]

export interface Metric {
  readonly name: string
  readonly type: 'gauge' | 'counter'
  readonly help: string
  readonly samples: readonly Sample[]
}

/**
 * Prints Prometheus' text exposition format 0.0.4. Metrics that ha_cluster_exporter (doc/metrics.md) also has use its names and
 * labels. The others begin with `muster_`.
 */
export function metricsText(measured: Measured): string {
  return printMetrics([...corosyncMetrics(measured), ...ownMetrics(measured), ...linkMetrics(measured.status)])
}

export function printMetrics(metrics: readonly Metric[]): string {
  return metrics.map(print).join('')
}

/** A link of knet is healthy when it is up to every peer. */
function ringHealth({ status, address, up }: Measured): Sample[] {
  const { links = [] } = status
  const locals = new Map([[0, address], ...links.map(one => [one.link, one.local] as const)])
  return [...locals].map(([number, local]) => {
    const healthy = links.length === 0 ? up : links.every(one => one.link !== number || one.up)
    return [{ ring_id: status.ring ?? '', node_id: status.node, number, address: local }, Number(healthy)]
  })
}

function linkMetrics({ links }: Status): Metric[] {
  if (!links) return []
  const up = links.map(({ node, link, up }): Sample => [{ peer: node, link }, Number(up)])
  const sizes = links.flatMap(({ node, link, mtu }): Sample[] => (mtu ? [[{ peer: node, link }, mtu]] : []))
  return [
    gauge('muster_link_up', 'Whether a knet link to a peer is up.', up),
    gauge('muster_link_mtu_bytes', 'The largest IP packet that is sent over a link.', sizes),
  ]
}

function corosyncMetrics(measured: Measured): Metric[] {
  const { quorum } = measured
  const health = ringHealth(measured)
  const faulty = health.filter(([, healthy]) => !healthy).length
  const rings = [
    gauge('ha_cluster_corosync_rings', 'The status of each ring; 1 means healthy, 0 faulty.', health),
    gauge('ha_cluster_corosync_ring_errors', 'The number of faulty rings.', [[{}, faulty]]),
  ]
  if (!quorum) return rings
  const votes: readonly Sample[] = [
    [{ type: 'expected_votes' }, quorum.expectedVotes],
    [{ type: 'highest_expected' }, quorum.highestExpected],
    [{ type: 'total_votes' }, quorum.totalVotes],
    [{ type: 'quorum' }, quorum.quorum],
  ]
  const members = quorum.members.flatMap(({ node, name, votes }): Sample[] =>
    votes === undefined ? [] : [[{ node_id: node, node: name, local: String(node === quorum.node) }, votes]],
  )
  return [
    gauge('ha_cluster_corosync_quorate', 'Whether the cluster is quorate.', [[{}, Number(quorum.quorate)]]),
    gauge('ha_cluster_corosync_quorum_votes', 'Quorum votes, by type.', votes),
    gauge('ha_cluster_corosync_member_votes', 'Votes of each member.', members),
    ...rings,
  ]
}

function ownMetrics({ status, tally }: Measured): Metric[] {
  const datagrams = Object.entries(status.counters).map(([outcome, count]): Sample => [{ outcome }, count])
  const count = (name: string, help: string, value: number) => counter(`muster_${name}_total`, help, [[{}, value]])
  return [
    counter('muster_datagrams_total', 'Datagrams, by outcome.', datagrams),
    count('steps', 'Inputs processed by the state machines.', tally.steps),
    count('tokens', 'Tokens received; one per rotation.', tally.tokens),
    count('deliveries', 'Messages delivered to services in agreed order.', tally.deliveries),
    count('rings', 'Rings installed.', tally.rings),
    count('gathers', 'Times that the GATHER state was entered.', tally.gathers),
    count('quorum_changes', 'Changes from quorate to not quorate, or back.', tally.quorumChanges),
    gauge('muster_members', 'Members of the ring.', [[{}, status.members?.length ?? 0]]),
    ...(status.phase === undefined
      ? []
      : [gauge('muster_phase', 'The phase of the membership protocol.', [[{ phase: status.phase }, 1]])]),
    gauge('muster_uptime_seconds', 'Seconds since the process started.', [[{}, status.uptime / 1000]]),
    counter('muster_starts_total', 'Starts with this state folder, this one included.', [[{}, status.incarnation + 1]]),
  ]
}

export function gauge(name: string, help: string, samples: readonly Sample[]): Metric {
  return { name, type: 'gauge', help, samples }
}

export function counter(name: string, help: string, samples: readonly Sample[]): Metric {
  return { name, type: 'counter', help, samples }
}

function print({ name, type, help, samples }: Metric): string {
  const lines = samples.map(([labels, value]) => `${name}${printLabels(labels)} ${printValue(value)}\n`)
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`
}

function printValue(value: number): string {
  return value === Infinity ? '+Inf' : value === -Infinity ? '-Inf' : String(value)
}

function printLabels(labels: Labels): string {
  const all: string[] = []
  for (const name in labels) all.push(`${name}="${escapeLabel(String(labels[name]))}"`)
  return all.length === 0 ? '' : `{${all.join(',')}}`
}

/** Escapes backslashes, newlines and quotes in the value of a label. */
export function escapeLabel(value: string): string {
  if (!/[\\\n"]/.test(value)) return value
  return value.replace(/\\/g, '\\\\').replace(/\n/g, '\\n').replace(/"/g, '\\"')
}
