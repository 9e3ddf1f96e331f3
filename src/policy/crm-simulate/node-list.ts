import type { Cib } from '../../../gen/policy/cib.ts'
import { healthScore } from '../../../gen/policy/constraints/health.ts'
import type { SchedulerNode, SchedulerState } from '../../../gen/policy/state.ts'
import { emptyContext, merged, textValue } from '../../../gen/policy/values.ts'
import { tags } from '../../../gen/tags.ts'
import { hostAt } from '../lookup.ts'
import { readingOf } from '../records.ts'
import { nameList, remarks } from './outline.ts'
import { everything, type Scope } from './scope.ts'

const prefixes = { [tags.ClusterMember]: '', Remote: 'Remote', Guest: 'Guest' }

/** Nodes in an unusual state get a line each. The others are listed by state, except for offline guests. */
export function nodeList(work: SchedulerState, scope: Scope = everything): readonly string[] {
  const states = nodeStates(work).map((state, at) => (scope.hasNode(hostAt(work, at).name) ? state : undefined))
  const having = (reach: SchedulerNode['reach'], state: string) =>
    work.hosts.items.filter((host, at) => host.reach === reach && states[at] === state).map(host => host.name)
  return [
    ...work.hosts.items.flatMap(({ reach, name }, at) =>
      [undefined, 'online', 'OFFLINE'].includes(states[at]) ? [] : [`${prefixes[reach]}Node ${name}: ${states[at]}`],
    ),
    ...nameList('Online', having(tags.ClusterMember, 'online')),
    ...nameList('OFFLINE', having(tags.ClusterMember, 'OFFLINE')),
    ...nameList('RemoteOnline', having('Remote', 'online')),
    ...nameList('RemoteOFFLINE', having('Remote', 'OFFLINE')),
    ...nameList('GuestOnline', having('Guest', 'online')),
  ]
}

/** The state of each node in words. */
export function nodeStates(work: SchedulerState): readonly string[] {
  const busy = new Set(work.resources.items.flatMap(one => one.active.items))
  return work.hosts.items.map((host, at) => {
    const health = healthOf(work.cib, at)
    return stateOf(host, busy.has(at)) + remarks(health !== undefined && `health is ${health.toUpperCase()}`)
  })
}

function stateOf(
  { unclean, online, pending, standby, maintenance, failStandby }: SchedulerNode,
  busy: boolean,
): string {
  if (unclean) return `UNCLEAN (${online ? 'online' : pending ? 'pending' : 'offline'})`
  if (pending) return 'pending'
  if (!online) return `OFFLINE${remarks(standby ? 'standby' : maintenance && 'maintenance')}`
  if (standby) return `standby${remarks(failStandby ? 'on-fail' : busy && 'with active resources')}`
  return maintenance ? 'maintenance' : 'online'
}

/** Undefined for a healthy node, and without a health strategy. A number counts as the colour whose score it does not exceed. */
export function healthOf(cib: Cib, host: number): 'red' | 'yellow' | undefined {
  const settings = merged(cib.settings, emptyContext)
  const strategy = textValue(settings, 'node-health-strategy', 'none')
  const scoreOf = (colour: string) => healthScore(settings, strategy, readingOf(colour))
  const is = (colour: string) =>
    (cib.nodes.at(host)?.health.items ?? []).some(
      value =>
        value.text === colour ||
        (scoreOf(colour) !== scoreOf('green') &&
          healthScore(settings, strategy, value) <= scoreOf(colour) &&
          value.text !== 'yellow'),
    )
  return strategy === 'none' ? undefined : (['red', 'yellow'] as const).find(is)
}
