import { creationOrder } from '../../../gen/policy/graph/synapses.ts'
import {
  type Action,
  activeNodeOf,
  promoted,
  type Resource,
  type SchedulerState,
  started,
  stopped,
  type Task,
} from '../../../gen/policy/state.ts'
import { causeText } from '../causes.ts'
import type { Decision } from '../decide.ts'
import { fenceAction } from '../graph/fencing.ts'
import { actionsFor, allPrimitives, hostName, launcherOf, resourceAt, roleName } from '../lookup.ts'
import { longName } from '../names.ts'
import { remarks, section } from './outline.ts'

/** One line of crm_simulate's transition summary for a primitive. */
interface Step {
  readonly what: string
  /** Roles and nodes, before and after. */
  readonly where: string
  /** The cause, and whether the step is blocked; may be empty. */
  readonly why: string
  readonly blocked: boolean
}

/** Columns grow as they are needed, as those of crm_simulate do. */
export function transitionSummary(decision: Decision): string {
  const { work } = decision
  let [names, places] = [5, 5]
  const lines = allPrimitives(work).flatMap(id =>
    stepsOf(decision, id).map(({ what, where, why }) => {
      const name = longName(resourceAt(work, id))
      if (name.length > names) names = name.length + 2
      places = Math.max(places, where.length)
      return `${what.padEnd(8)}   ${name.padEnd(names)}   ( ${where.padStart(places)} )  ${why}`.trimEnd()
    }),
  )
  return section('Transition Summary', [...fencingLines(decision), ...lines])
}

export function fencingLines(decision: Decision): readonly string[] {
  const { work } = decision
  return work.events.values
    .toSorted((a, b) => creationOrder(work, b) - creationOrder(work, a))
    .map(id => work.actions.at(id) as Action)
    .filter(({ task, optional }) => task === 'Fence' && !optional)
    .map(action => {
      const launcher = launcherOf(work, action.host)
      const inside = remarks(launcher !== null && `resource: ${resourceAt(work, launcher).name}`)
      return `Fence (${fenceAction(work, action)}) ${hostName(work, action.host)}${inside} '${reasonOf(decision, action)}'`
    })
}

function reasonOf(decision: Decision, action: Action | undefined): string {
  return action?.reason ? causeText(action.reason, decision) : ''
}

/** A primitive's change of node and role. */
interface Course {
  readonly resource: Resource
  readonly role: number
  readonly from: number | null
  readonly to: number | null
  /** Finds its action with this task on a node, or on any node if `host` is null. */
  readonly find: (task: Task, host: number | null) => Action | undefined
}

/** A classified change. It is blocked if `action` is unrunnable, and its reason is the first one among `causes`. */
interface Verdict {
  readonly what: string
  readonly action: Action | undefined
  readonly causes?: readonly (Action | undefined)[]
  readonly from?: number
  readonly to?: null
}

/** The summary lines of a primitive: none if it is unchanged, and one for each active node if it stops. */
export function stepsOf(decision: Decision, id: number): readonly Step[] {
  const { work } = decision
  const resource = resourceAt(work, id)
  const [from, to] = [activeNodeOf(work, id), resource.place]
  if (!resource.managed || (from === null && (to === null || resource.removed))) return []
  const actions = actionsFor(work, id)
  const course: Course = {
    resource,
    from,
    to,
    role: from === null ? resource.role : Math.max(started, resource.role),
    find: (task, host) => actions.find(one => one.task === task && (host === null || (one.host ?? host) === host)),
  }
  return verdictsOf(course).flatMap(({ what, action, causes = [action], ...ends }) => {
    if (!action) return []
    const reason = causes.map(one => reasonOf(decision, one)).find(Boolean)
    const why = reason ? `due to ${reason}${remarks(!action.runnable && 'blocked')}` : action.runnable ? '' : 'blocked'
    return [{ what, where: whereOf(work, { ...course, ...ends }), why, blocked: !action.runnable }]
  })
}

const needed = (action: Action | undefined) => action?.optional === false

function verdictsOf(course: Course): readonly Verdict[] {
  const { resource, role, from, to, find } = course
  const start = find('Start', to)
  const stop = find('Stop', start?.runnable ? from : null) ?? find('Stop', null)
  if (role === resource.next) return inSameRole(course, start, stop)
  if (!stop || (resource.next !== stopped && start?.runnable !== false)) return intoOtherRole(course, start, stop)
  return resource.active.items.map(host => {
    const action = find('Stop', host)
    return { what: 'Stop', action, causes: [action, start], from: host, to: null }
  })
}

function inSameRole({ resource, from, to, find }: Course, start?: Action, stop?: Action): readonly Verdict[] {
  if (from !== null && find('MigrateFrom', to)?.runnable) return [{ what: 'Migrate', action: start }]
  if (needed(find('Reload', null))) return [{ what: 'Reload', action: start }]
  if (!needed(start)) {
    const [demote, promote] = [find('Demote', to), find('Promote', to)]
    return needed(demote) && needed(promote) ? [{ what: 'Re-promote', action: promote, causes: [demote] }] : []
  }
  if (!start?.runnable) return [{ what: 'Stop', action: stop, causes: [stop, start], to: null }]
  if (resource.failed) return [{ what: 'Recover', action: stop }]
  return [from === to ? { what: 'Restart', action: start } : { what: 'Move', action: stop }]
}

function intoOtherRole({ resource, role, from, to, find }: Course, start?: Action, stop?: Action): readonly Verdict[] {
  if (stop && resource.failed && resource.stops) return [{ what: 'Recover', action: stop, causes: [start ?? stop] }]
  if (from !== null && to !== null && from !== to) return [{ what: 'Move', action: stop }]
  if (needed(find('Reload', null))) return [{ what: 'Reload', action: start }]
  if (needed(stop)) return [{ what: 'Restart', action: start }]
  if (role === promoted) return [{ what: 'Demote', action: find('Demote', to) }]
  if (resource.next === promoted) return [{ what: 'Promote', action: find('Promote', to) }]
  return role === stopped && resource.next > stopped ? [{ what: 'Start', action: start }] : []
}

function whereOf(work: SchedulerState, { resource: { next }, role, from, to }: Course): string {
  const [here, there] = [hostName(work, from), hostName(work, to)]
  const [before, after] = [roleName(role), roleName(next)]
  const staged = role > started || next === promoted
  if (here === undefined) return staged ? `${before} -> ${after} ${there}` : `${there}`
  if (there === undefined || (from === to && role === next)) return staged ? `${before} ${here}` : here
  if (role === next) return `${here} -> ${there}${staged ? ` ${before}` : ''}`
  return from === to ? `${before} -> ${after} ${here}` : `${before} ${here} -> ${after} ${there}`
}
