import type { Cluster } from '../../../../gen/cluster/messages.ts'
import {
  emptyHistory,
  type Job,
  type NodeHistory,
  withAgentResult,
  withUnfencedMark,
} from '../../../../gen/cluster/outcomes.ts'
import { asFenced, asOnline } from '../../../../gen/cluster/peers.ts'
import { runScheduler, stepsIn } from '../../../../gen/cluster/steps.ts'
import type { Cib, NodeEntry } from '../../../../gen/policy/cib.ts'
import type { Transition } from '../../../../gen/policy/scheduler.ts'
import { tags } from '../../../../gen/tags.ts'
import { List, mapOf, rec } from '../../../core/value.ts'
import { clusterAt } from '../daemon-state.ts'
import { isRunning, type Site } from '../world.ts'

export interface ExpectedCount {
  readonly resource: string
  readonly promoted: boolean
  readonly count: number
}

/** The true state of a node that is up. */
export interface RunningMachine {
  readonly nodeid: number
  /** The active instances, by name. */
  readonly resources: ReadonlyMap<string, { readonly promoted: boolean }>
}

/** Applies `runnableOn` to the running machines of a site. */
export function runnableIn(site: Site, tickets: readonly string[] | undefined): ExpectedCount[] {
  const up = [...site.machines, ...site.remotes].filter(one => isRunning(one, 'node'))
  const cluster = up[0] && clusterAt(up[0])
  return cluster ? runnableOn(up, cluster, new Set(site.primitives.keys()), tickets) : []
}

/**
 * Computes how many instances of each resource should run. The scheduler gets the current configuration and fail counts, but the true
 * membership and resource states. The result therefore exposes a controller that has a wrong status section or does not act.
 */
export function runnableOn(
  up: readonly RunningMachine[],
  cluster: Cluster,
  primitives: ReadonlySet<string>,
  tickets?: readonly string[],
): ExpectedCount[] {
  const transition = trueTransition(up, cluster, primitives, tickets)
  const jobs = [...stepsIn(transition)].flatMap(([, { deed }]) => (deed.kind === tags.RunOperation ? [deed.job] : []))
  const instances = transition.work.resources.items.filter(one => primitives.has(one.name) && !one.removed)
  return [...new Set(instances.map(one => (one.unique ? nameOf(one) : one.name)))].flatMap(resource => {
    const planned = (task: string): number => jobs.filter(one => nameOf(one) === resource && one.task === task).length
    const active = up.flatMap(one => one.resources.get(resource) ?? [])
    const promoted = active.filter(one => one.promoted)
    // A migration ends with a stop on the source, and has no start.
    const activations = planned('start') + planned('migrate_from')
    return [
      { resource, promoted: false, count: active.length + activations - planned('stop') },
      { resource, promoted: true, count: promoted.length + planned('promote') - planned('demote') },
    ]
  })
}

/** The transition of a partition that has quorum, has fenced the other nodes, and knows the true state of its own. */
export function trueTransition(
  up: readonly RunningMachine[],
  { cib, hosts }: Cluster,
  primitives: ReadonlySet<string>,
  tickets?: readonly string[],
): Transition {
  const nodes = cib.nodes.items.map((entry, i) => {
    const machine = up.find(one => hosts.get(one.nodeid) === i)
    return machine ? asOnline(entry, actualHistory(machine, entry, cib, primitives)) : asFenced(entry)
  })
  const granted = tickets ? mapOf(tickets.map(name => [name, false] as const)) : cib.tickets
  return runScheduler(rec({ ...cib, quorate: true, nodes: new List(nodes), tickets: granted }))
}

function nameOf({ name, number }: Pick<Job, 'name' | 'number'>): string {
  return number === null ? name : `${name}:${number}`
}

/** Builds a node's operation history from the true resource states. Fence devices have no true state, so they keep their history. */
function actualHistory(
  machine: RunningMachine,
  { failures, peer }: NodeEntry,
  cib: Cib,
  primitives: ReadonlySet<string>,
): NodeHistory {
  const histories = new List((peer?.histories.items ?? []).filter(one => one.class === 'stonith'))
  let own: NodeHistory = withUnfencedMark(rec({ ...emptyHistory, failures, histories }))
  for (const instance of new Set([...primitives, ...machine.resources.keys()])) {
    const [name = '', number] = instance.split(':')
    const entry = cib.resources.items.find(one => one.name === name)
    if (!entry) continue
    const found = machine.resources.get(instance)
    const task = found ? (found.promoted ? 'promote' : 'start') : 'stop'
    const job: Job = rec({
      name,
      number: number === undefined ? null : Number(number),
      class: entry.class,
      provider: entry.provider,
      type: entry.type,
      task,
      interval: 0,
      timeout: 0,
      expected: 0,
      notifies: null,
    })
    own = withAgentResult(own, job, rec({ status: 0, code: 0, at: cib.now, reason: '' }), true)
  }
  return own
}
