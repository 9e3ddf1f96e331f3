import type { Request } from '../../../gen/cluster/fencer.ts'
import { runs } from '../../../gen/cluster/outcomes.ts'
import type { ControllerState } from '../../../gen/cluster.ts'
import type { Cib, History } from '../../../gen/policy/cib.ts'
import { hostsOf } from '../../../gen/policy/hosts.ts'
import { optionsOf } from '../../../gen/policy/options.ts'
import { infinity } from '../../../gen/policy/scores.ts'
import type { Host } from '../../../gen/policy/state.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { ringName } from '../ring/ring-name.ts'
import { nameIn } from './cluster.ts'
import { machineState } from './machines.ts'
import { obstacleText } from './nodelist.ts'
import { conflictText } from './revisions.ts'
import { unsupportedNotes } from './unsupported.ts'
import { failureText } from './words.ts'

/** What runs where, for `muster resources`: as far as this node knows. */
export interface ResourcesStatus {
  /** Of the partition of the node that is asked. */
  readonly quorate: boolean
  /** Whether a ring has agreed on its CIB, and nothing is left to be done. */
  readonly settled: boolean
  readonly ring: string
  /** Nodes that have not said yet what they bring to this ring: they are starting, or run without a CIB. */
  readonly waitsFor: readonly string[]
  readonly nodes: readonly NodeStatus[]
  readonly resources: readonly ResourceStatus[]
  readonly tickets: Readonly<Record<string, 'granted' | 'standby'>>
  /** Why less is done than one may expect, and what to do about it. */
  readonly notes: readonly string[]
}

export interface NodeStatus {
  readonly name: string
  readonly is: 'online' | 'standby' | 'maintenance' | 'leaving' | 'offline' | 'unclean'
}

export interface ResourceStatus {
  /** With the number of the instance, where instances differ. */
  readonly name: string
  readonly agent: string
  /** Nodes on which it runs, or may still run. */
  readonly on: readonly string[]
  /** Those of them on which it is promoted, if there are any. */
  readonly promoted?: readonly string[]
  /** What is being done to it, as `start on alpha`. */
  readonly doing: readonly string[]
  readonly failures: readonly string[]
}

export function resourcesStatus(node: Node, state: NodeState): ResourcesStatus | undefined {
  const controller = machineState(node, state, 'Controller')
  if (!controller) return undefined
  const { replica, steps, stale, phase, waits, ring, members, reports, quorate } = controller
  const replicator = machineState(node, state, 'Replicator')
  const heard = replicator?.offers.size ? replicator.offers : reports
  const nameOf = (id: NodeId): string => nameIn(replica.cluster, id)
  const rotations = [...(machineState(node, state, 'FenceScheduler')?.rotations ?? [])]
  const targets = rotations.flatMap(([, { request }]) => (request.action === 'on' ? [] : [request.name]))
  const { cib } = replica.cluster
  const nodes = cib.nodes.items
  const hosts = hostsOf(cib, optionsOf(cib)).items
  const seen = nodes.flatMap(({ name, peer }) =>
    (peer?.histories.items ?? []).map(history => ({ node: name, history })),
  )
  const configured = cib.resources.items.filter(one => one.sort === 'Primitive')
  const removed = seen.filter(
    ({ history }) => !configured.some(one => one.name === history.name) && runs(history.outcomes),
  )
  const all = [...configured, ...removed.map(({ history }) => history)]
  return {
    quorate: phase === 'Waiting' ? quorate : cib.quorate,
    settled: phase === 'Acting' && !stale && !waits && steps.size === 0,
    ring: ringName(ring),
    waitsFor: phase === 'Waiting' ? [...members].filter(id => !heard.has(id)).map(nameOf) : [],
    nodes: hosts.map(host => ({ name: host.name, is: targets.includes(host.name) ? 'unclean' : stateOf(host) })),
    resources: all.map(({ name, ...agent }) => {
      const mine = seen.filter(one => one.history.name === name)
      const promoted = mine.filter(one => isPromoted(one.history)).map(one => one.node)
      return {
        name,
        agent: [agent.class, agent.provider, agent.type].filter(part => part !== '').join(':'),
        on: mine.filter(one => runs(one.history.outcomes)).map(one => one.node),
        ...(promoted.length > 0 && { promoted }),
        doing: mine.flatMap(({ node, history }) =>
          history.outcomes.items.filter(one => one.status === -1).map(({ task }) => `${task} on ${node}`),
        ),
        failures: nodes.flatMap(node => failuresOf(name, node)),
      }
    }),
    tickets: Object.fromEntries([...cib.tickets].map(([name, standby]) => [name, standby ? 'standby' : 'granted'])),
    notes: [
      ...unsupportedNotes(replica.cluster),
      ...(phase === 'Waiting' && nodes.every(one => one.peer === null)
        ? ['This node has not joined the cluster yet: the states above are unknown, and it does no fencing']
        : notesOn(cib, hosts, waits)),
      ...rotations.flatMap(([, { failed, request }]) => (failed ? [fencingFailure(request)] : [])),
      ...[...(replicator?.conflicts ?? [])].flatMap(([id, lost]) =>
        lost.items.map(one => conflictText(nameOf(id), one)),
      ),
      ...[...(machineState(node, state, 'Nodelist')?.obstacles ?? [])].map(([id, why]) => obstacleText(id, why)),
    ],
  }
}

/** Until a demotion has succeeded. */
function isPromoted({ outcomes }: History): boolean {
  const last = outcomes.items.findLast(one => !one.latest && one.interval === 0)
  if (last?.task === 'demote') return last.code !== 0
  return last?.task === 'promote' ? last.code === 0 : last?.code === 8
}

function fencingFailure({ name, action }: Request): string {
  if (action === 'on') return `Unfencing of ${name} failed, and is being retried; its log has the reason`
  return `Fencing of ${name} failed on every member, and is being retried; their logs have the reason. If you have made sure that it is off: --confirm-fenced ${name}`
}

/** `young`: the cluster has just started, and waits for all its nodes. */
function notesOn(cib: Cib, hosts: readonly Host[], young: boolean): string[] {
  const { fencing, devices, maintenance, stopAll } = optionsOf(cib)
  const unseen = cib.nodes.items.filter(one => !one.peer?.online).map(one => one.name)
  const lost = hosts.filter(one => one.unclean).map(one => one.name)
  return [
    ...(young ? [`Nothing starts yet: the cluster waits 20 seconds for ${unseen.join(', ')}`] : []),
    ...(fencing && !devices
      ? ['Nothing starts: fencing is enabled, and there is no fence device. Configure one, or stonith-enabled=false']
      : []),
    ...(fencing && devices && lost.length > 0 && !young
      ? [`Resources are recovered after ${lost.join(', ')} has been fenced`]
      : []),
    ...(maintenance ? ['Nothing is started or stopped: maintenance-mode is on'] : []),
    ...(stopAll ? ['Everything is stopped: stop-all-resources is on'] : []),
  ]
}

type Entry = ControllerState['replica']['cluster']['cib']['nodes']['items'][number]

/** As the policy engine sees it. */
function stateOf({ online, unclean, shutdown, standby, maintenance }: Host): NodeStatus['is'] {
  if (unclean) return 'unclean'
  if (!online) return 'offline'
  if (shutdown) return 'leaving'
  if (maintenance) return 'maintenance'
  return standby ? 'standby' : 'online'
}

/** What failed there last, and what has come of it: `start timed out on beta at …; fail count INFINITY`. */
function failuresOf(name: string, { name: node, failures, peer }: Entry): string[] {
  const counted = failures.items.filter(one => one.name === name)
  const last = (peer?.histories.items ?? [])
    .filter(one => one.name === name)
    .flatMap(one => one.outcomes.items.filter(outcome => outcome.latest))
  if (counted.length === 0 && last.length === 0) return []
  const whats = [...new Set(last.map(failureText))].join(', ') || 'failed'
  const time = Math.max(...counted.map(one => one.last ?? 0), ...last.map(one => one.changed ?? 0))
  const count = Math.max(0, ...counted.map(one => one.count))
  const since = count >= infinity ? '; fail count INFINITY' : count > 1 ? `; fail count ${count}` : ''
  return [`${whats} on ${node}${time > 0 ? ` at ${new Date(time * 1000).toISOString()}` : ''}${since}`]
}
