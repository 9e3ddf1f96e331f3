import { type Fact, isOfFenceDevice, lastTime, second, skew } from '../facts/fact.ts'
import { endsAll } from '../facts/placements.ts'
import { pacemaker } from '../facts/wordings/pacemaker.ts'
import { groupedBy } from '../grouped.ts'
import type { State } from './state.ts'

/** A resource that no node has in a role at the end of the logs. */
export interface Outage {
  readonly resource: string
  readonly role: 'running' | 'promoted'
  /** The fact with which its last node gave it up. */
  readonly since: Fact
}

/** Finds the outages that last. Each node logs only its own operations, so this needs the logs of all that were not fenced. */
export function outagesIn(state: State): Outage[] {
  const managed = state.facts.filter(({ program }) => program === 'muster' || pacemaker.programs.test(program))
  const logged = new Set(managed.map(({ host }) => host))
  const named = new Map(
    state.all(['node-joined', 'planned', 'operation-begun', 'fenced']).map(one => [one.to ?? one.node, one]),
  )
  const nodes = new Set([...logged, ...named.keys()])
  if (nodes.size < 2 || [...named].some(([node, { kind }]) => !logged.has(node) && kind !== 'fenced')) return []
  const memberships = state.all(['node-lost', 'node-joined', 'fenced']).filter(({ program }) => program !== 'status')
  if ([...logged].some(host => endsEarly(host, memberships, state))) return []
  const from = state
    .all('dropped')
    .findLast(({ name = '' }) => /^(?:any|operation-done|running|planned)$/.test(name))?.at
  const deleted = new Set(state.all(['warning', 'planned']).map(deletedIn))
  const resets = state.all(endsAll, {}, from)
  const changes = state.all(['operation-done', 'running', 'planned'], {}, from)
  return [...groupedBy(changes, ({ resource = '' }) => resource)].flatMap(([resource, own]): Outage | [] => {
    if (own.some(one => isOfFenceDevice(one) || one.program.startsWith('pve')) || deleted.has(resource)) return []
    const history = [...own, ...resets].sort((a, b) => a.order - b.order)
    // The other instances of a clone may have been started before the logs begin.
    const stop = lastEnd(history, 'start', own.some(({ instance }) => instance) ? nodes : [])
    const since = stop ?? (own.at(-1)?.program === 'status' ? undefined : lastEnd(history, 'promote', []))
    return since && !mayBeUnlogged(resource, since, state)
      ? { resource, role: stop ? 'running' : 'promoted', since }
      : []
  })
}

/** Whether the log of a member lacks the last change of the membership, which every member logs. */
function endsEarly(host: string, changes: readonly Fact[], state: State): boolean {
  const own = changes.findLast(({ node }) => node === host)
  const isMember = own?.kind === 'node-joined' && !state.first(['stopped', 'node-shutdown'], { node: host }, own.at)
  return isMember && endOfLog(host, state) < (changes.at(-1)?.at ?? 0) - skew
}

function endOfLog(host: string, state: State): number {
  return state.all('any', { host }).reduce((end, one) => Math.max(end, lastTime(one)), -Infinity)
}

/** Whether the log of a node that was last chosen for a resource, or had yet to probe it, ends too early to show the result. */
function mayBeUnlogged(resource: string, since: Fact, state: State): boolean {
  // The result of a local action would be in the same log.
  const isLocal = ({ kind, node, host }: Fact) => kind === 'operation-begun' && node === host
  const decisions = state.all(['planned', 'operation-begun'], { resource }).filter(one => !isLocal(one))
  const last = decisions.filter(({ at }) => at > (decisions.at(-1)?.at ?? 0) - second)
  const kept = last.filter(
    one => !last.some(({ action, order, instance }) => action === 'Stop' && !instance && order > one.order),
  )
  const chosen = kept.flatMap(({ action, to, node }) => (action === 'Stop' || action === 'Demote' ? [] : (to ?? node)))
  const nodes = since.kind === 'started' ? [since.node] : chosen.filter(node => since.resource || node !== since.node)
  const awaited =
    since.kind === 'started' ? since : kept.findLast(({ action }) => /^(?:start|promote)$/i.test(action ?? ''))
  const needed = Math.max(
    (state.facts.findLast(({ told }) => told.time)?.at ?? 0) - second,
    (awaited?.at ?? -Infinity) + second,
  )
  return nodes.some(host => endOfLog(host, state) < needed)
}

/** Returns the resource that a line shows as deleted from the configuration. */
export function deletedIn({ resource, reason = '', cause }: Fact): string | undefined {
  return cause === 'deleted' ? resource : /(?:orphan|^Removed resource) (\S+)/.exec(reason)?.[1]
}

/** Follows the nodes on which an action is in effect. Returns the fact that ended it on the last of them, unless it took effect again. */
function lastEnd(history: readonly Fact[], action: 'start' | 'promote', assumed: Iterable<string>): Fact | undefined {
  const holders = new Set(assumed)
  const ended = new Set<string>()
  let end: Fact | undefined
  for (const fact of history) {
    const { kind, node, to } = fact
    if (kind === 'planned') {
      if (fact.action === 'Migrate' && to && action === 'start') holders.add(to)
      // A decision shows where the resource was when the logs began.
      else if (!ended.has(node) && (action === 'start' || fact.action === 'Demote')) holders.add(node)
    } else if (fact.action === action || (kind === 'running' && (action === 'start' || fact.value))) holders.add(node)
    else if (!fact.resource || fact.action === 'stop' || (fact.action === 'demote' && action === 'promote')) {
      ended.add(node)
      if (holders.delete(node)) end = fact
    }
  }
  return holders.size === 0 ? end : undefined
}
