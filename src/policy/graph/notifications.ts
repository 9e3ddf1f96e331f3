import {
  type Action,
  activeNodeOf,
  promoted,
  type SchedulerState,
  stopped,
  type Task,
  unpromoted,
} from '../../../gen/policy/state.ts'
import { actionsFor, hostAt, hostName, launcherOf, primitivesOf, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import type { Values } from './configuration.ts'

/** An instance, and the node that is listed with it. */
type Entry = readonly [resource: number, host: number | null | undefined]

/** The `notify_*` lists of a clone: which instances are in each role, and which will start, stop, be promoted or be demoted. */
export function notifyDataOf(work: SchedulerState, clone: number): Values {
  const instances = primitivesOf(work, clone)
  const inRole = (test: (role: number) => boolean) =>
    instances.filter(id => test(resourceAt(work, id).role)).map((id): Entry => [id, resourceAt(work, id).active.at(0)])
  const withTask = (task: Task) =>
    instances.flatMap(id =>
      actionsFor(work, id)
        .filter(action => action.task === task && happens(work, action))
        .slice(0, 1)
        .map(({ host }): Entry => [id, host]),
    )
  const [upper, lower] = [inRole(role => role === promoted), inRole(role => role === unpromoted)]
  const lists = {
    start: withTask('Start'),
    stop: withTask('Stop'),
    promote: withTask('Promote'),
    demote: withTask('Demote'),
    active: inRole(role => role > stopped),
    promoted: upper,
    master: upper,
    unpromoted: lower,
    slave: lower,
  }
  const { scores, meta } = resourceAt(work, clone)
  const hosts = [...work.hosts.items.keys()]
  const names = (some: readonly number[]) => spaceSeparated(some.map(host => hostName(work, host)))
  return {
    ...Object.assign({}, ...Object.entries(lists).map(([name, entries]) => listed(work, name, entries))),
    ...listed(
      work,
      'inactive',
      inRole(role => role === stopped),
    ),
    notify_inactive_uname: undefined,
    notify_available_uname: names(hosts.filter(host => scores.at(host) !== null)),
    notify_all_uname: names(hosts),
    notify_all_hosts:
      meta.get('container-attribute-target')?.text === 'host'
        ? names(hosts.map(host => machineOf(work, host)))
        : undefined,
  }
}

function happens(work: SchedulerState, { optional, runnable, host, task }: Action): boolean {
  return !optional && host !== null && (runnable || (task === 'Stop' && hostAt(work, host).unclean))
}

function machineOf(work: SchedulerState, host: number): number {
  const launcher = launcherOf(work, host)
  return (launcher === null ? null : activeNodeOf(work, launcher)) ?? host
}

function listed(work: SchedulerState, name: string, entries: readonly Entry[]): Values {
  const sorted = entries
    .map(([id, host]) => ({ resource: longName(resourceAt(work, id)), node: hostName(work, host) }))
    .sort((a, b) => (a.resource < b.resource ? -1 : 1))
  return {
    [`notify_${name}_resource`]: spaceSeparated(sorted.map(one => one.resource)),
    [`notify_${name}_uname`]: spaceSeparated(sorted.map(one => one.node)),
  }
}

/** Agents receive a single space for an empty list. */
const spaceSeparated = (all: readonly (string | undefined)[]) => all.join(' ') || ' '

/** The task that a notification is about, even if its key names the task's completion. For other actions, their own task. */
export function announcedTask({ task, key: { about } }: Action): Task {
  const begun: Partial<Record<Task, Task>> = {
    Running: 'Start',
    Stopped: 'Stop',
    Fence: 'Stop',
    Promoted: 'Promote',
    Demoted: 'Demote',
  }
  return about === null ? task : (begun[about] ?? about)
}

/** The type and operation of a notification. The result is empty for other actions. */
export function notificationMeta(action: Action): Values {
  const { about, moment } = action.key
  if (about === null) return {}
  const event = action.occasion ?? about
  return {
    notify_key_type: moment,
    notify_key_operation: event === 'Fence' ? 'stonith' : event.toLowerCase(),
    notify_type: moment.replace('confirmed-', ''),
    notify_operation: announcedTask(action).toLowerCase(),
  }
}
