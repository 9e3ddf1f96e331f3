import { active } from '../../../gen/policy/actions/actions.ts'
import {
  activeNodeOf as current,
  promoted,
  roleOf,
  type SchedulerState,
  stopped,
  unknown_,
  unpromoted,
} from '../../../gen/policy/state.ts'
import { cloneMax } from '../../../gen/policy/unpack/resources.ts'
import { childrenOf, within } from '../../formats/cib/xml.ts'
import { replicaAddress } from '../graph/attributes.ts'
import { grouped, hostAt, primitivesOf, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import type { Status } from './cluster-status.ts'
import { type Item, nameList, remarks } from './outline.ts'
import {
  type Display,
  failedProbe,
  isLost,
  management,
  pendingTask,
  primitiveLine,
  unusualOutcomes,
} from './primitive-line.ts'
import { everything, type Scope, shownMembers } from './scope.ts'

interface Listing extends Display {
  readonly scope: Scope
}

/** Lists the configured resources and the active orphans. */
export function resourceList(
  status: Status,
  { pending, scope = everything }: { readonly pending: boolean; readonly scope?: Scope },
): readonly Item[] {
  const { work, input } = status
  const display = { ...status, pending, scope, unusual: unusualOutcomes(work) }
  const written = new Set(
    childrenOf(within(input.document.configuration, 'resources'), 'primitive').map(one => one.attributes.id),
  )
  const shown = work.top.items.filter(id => {
    const { removed, connects, name, sort, members } = resourceAt(work, id)
    if (!scope.hasResource(id) || !scope.isNear(id)) return false
    if (removed) return runs(work, id)
    // The connection to a guest node is implied, and shown as the node.
    return sort === 'Primitive' ? connects === null || written.has(name) : members.size > 0
  })
  return shown.length === 0 ? ['No resources'] : shown.map(id => itemOf(display, id))
}

function runs(work: SchedulerState, id: number): boolean {
  return primitivesOf(work, id).some(one => active(work, resourceAt(work, one)))
}

function itemOf(display: Listing, id: number): Item {
  const resource = resourceAt(display.work, id)
  switch (resource.sort) {
    case 'Primitive':
      return primitiveLine(
        display,
        id,
        resource.unique ? longName(resource) : resource.name,
        current(display.work, id) ?? resource.pendingAt,
      )
    case 'Group':
      return {
        heading: `Resource Group: ${longName(resource)}${remarks(resource.target !== unknown_ && 'disabled', management(resource))}`,
        items: shownMembers(display, display.scope, id).map(member => itemOf(display, member)),
      }
    case 'Clone':
      return cloneItem(display, id)
    case 'Bundle':
      return bundleItem(display, id)
  }
}

function cloneItem(display: Listing, id: number): Item {
  const clone = resourceAt(display.work, id)
  const { name, promotable, unique, target, members } = clone
  const flags = remarks(
    promotable && 'promotable',
    unique && 'unique',
    target !== unknown_ && 'disabled',
    management(clone),
  )
  return {
    heading: `Clone Set: ${name} [${resourceAt(display.work, members.at(0) ?? id).name}]${flags}`,
    items: unique
      ? shownMembers(display, display.scope, id).map(member => itemOf(display, member))
      : anonymousItems(display, id),
  }
}

/** Healthy instances of an anonymous clone are listed by role, with only their nodes. */
function anonymousItems(display: Listing, id: number): readonly Item[] {
  const { work } = display
  const clone = resourceAt(work, id)
  const present = shownMembers(display, display.scope, id)
    .filter(member => runs(work, member) || pendingTask(display, resourceAt(work, member)) !== undefined)
    .map(member => ({ member, host: healthyNodeOf(display, member) }))
  const hosts = (upper: boolean) =>
    present
      .flatMap(({ member, host }) =>
        host !== undefined && (roleOf(work, member) === promoted) === upper ? [host] : [],
      )
      .sort((a, b) => a - b)
      .map(host => hostAt(work, host).name)
  const [upper, lower] = [hosts(true), hosts(false)]
  const { target } = clone.meta.has('target-role') ? clone : resourceAt(work, clone.members.at(0) ?? id)
  return [
    ...present.filter(one => one.host === undefined).map(one => itemOf(display, one.member)),
    ...nameList('Promoted', upper),
    ...nameList(clone.promotable ? `Unpromoted${remarks(target === unpromoted && 'target-role')}` : 'Started', lower),
    ...(upper.length + lower.length < cloneMax(work, id) ? idleNodes(display, id, target) : []),
  ]
}

/** The node of an instance, if it runs there completely and is healthy, managed and not pending. */
function healthyNodeOf(display: Listing, instance: number): number | undefined {
  const { work } = display
  const whole = resourceAt(work, instance)
  const parts = primitivesOf(work, instance).map(id => resourceAt(work, id))
  const [host, ...more] = new Set(parts.flatMap(one => one.active.items))
  if (host === undefined || more.length > 0 || isLost(work, host) || pendingTask(display, whole) !== undefined)
    return undefined
  return whole.managed && parts.every(one => one.managed && !one.removed && !one.failed && active(work, one))
    ? host
    : undefined
}

/** Nodes that could have an instance and have none; in an opt-in cluster, those that were probed. */
function idleNodes(display: Listing, id: number, target: number): readonly string[] {
  const { work } = display
  const { scores, probed, members } = resourceAt(work, id)
  const taken = new Set(primitivesOf(work, id).flatMap(one => resourceAt(work, one).active.items))
  const allowed = scores.items.flatMap((score, host) => (score === null ? [] : [host]))
  const idle = (allowed.length > 0 ? allowed : [...probed]).filter(
    host => !taken.has(host) && display.scope.hasNode(hostAt(work, host).name),
  )
  const stateOn = (host: number) =>
    `Stopped${remarks(failedProbe(display, members.at(0) ?? id, host) ?? (target === stopped && 'disabled'))}`
  return [...grouped(idle.map(host => [stateOn(host), hostAt(work, host).name] as const))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([state, names]) => nameList(state, names))
}

function bundleItem(display: Listing, id: number): Item {
  const { work, input } = display
  const bundle = resourceAt(work, id)
  const { name, replicas } = bundle
  const image = input.document.byId(name)?.children.find(one => one.attributes.image !== undefined)?.attributes.image
  const unique = (bundle.meta.get('#replicas-per-host')?.number ?? 1) > 1
  return {
    heading: `Container bundle${replicas.size > 1 ? ' set' : ''}: ${name} [${image}]${remarks(unique && 'unique')}${remarks(management(bundle))}`,
    items: replicas.items.map(({ container, connection, instance, address }) => {
      const label = resourceAt(work, connection ?? container).name + remarks(replicaAddress(display, address))
      return primitiveLine(display, instance ?? container, label, current(work, container))
    }),
  }
}
