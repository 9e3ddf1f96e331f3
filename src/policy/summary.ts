import { primitivesOf } from '../../gen/policy/actions/notifications.ts'
import type { SchedulerState, Task } from '../../gen/policy/state.ts'
import type { Decision } from './decide.ts'
import { actionsFor, resourceAt, roleName } from './lookup.ts'
import { longName } from './names.ts'

/** The change of one resource, such as `Move`, with its old and new node. */
interface Change {
  readonly what: string
  readonly resource: string
  readonly from?: string
  readonly to?: string
  readonly blocked: boolean
}

/** The changes of all primitives, in the scheduler's order of resources. */
export function changesOf({ work, input }: Decision): readonly Change[] {
  const name = (host: number | null | undefined) => (typeof host === 'number' ? input.nodes[host]?.name : undefined)
  return work.top.items
    .flatMap(top => primitivesOf(work, top).items)
    .flatMap(id => {
      const resource = resourceAt(work, id)
      const actions = actionsFor(work, id)
      const needed = (task: Task) => actions.find(action => action.task === task && !action.optional)
      const word = changeOf(work, id)
      if (word === undefined) return []
      const staged = resource.role > 2 || resource.next > 3
      const role = (number: number) => (staged ? `${roleName(number)} ` : '')
      const from = name(resource.active.at(0))
      const to = word === 'Stop' ? undefined : name(resource.place)
      const act = needed(word === 'Stop' ? 'Stop' : 'Start') ?? needed('Promote')
      return [
        {
          what: word,
          resource: longName(resource),
          blocked: act !== undefined && !act.runnable,
          ...(from !== undefined && { from: `${role(resource.role)}${from}` }),
          ...(to !== undefined && { to: `${role(resource.next)}${to}` }),
        },
      ]
    })
}

/**
 * Classifies the change of a primitive by its required actions: `Move`, `Recover`, `Stop`, … crm_simulate classifies by
 * roles instead (`stepsOf`). It shows a start into the promoted role as `Promote`, and lists other blocked actions.
 */
export function changeOf(work: SchedulerState, id: number): string | undefined {
  const { failed, active, place, managed } = resourceAt(work, id)
  if (!managed) return undefined
  const actions = actionsFor(work, id)
  const needed = (task: Task) => actions.find(action => action.task === task && !action.optional)
  if (actions.some(({ task, runnable, optional }) => task === 'MigrateFrom' && runnable && !optional)) return 'Migrate'
  const [start, stop] = [needed('Start'), needed('Stop')]
  if (stop && start?.runnable) return failed ? 'Recover' : active.at(0) === place ? 'Restart' : 'Move'
  if (stop) return 'Stop'
  if (start) return 'Start'
  if (needed('Promote')) return needed('Demote') ? 'Re-promote' : 'Promote'
  if (needed('Demote')) return 'Demote'
  return needed('Reload') ? 'Reload' : undefined
}

/** The nodes that are fenced or shut down. */
export function nodeChanges({ work, input }: Decision): readonly { what: string; node: string }[] {
  return work.actions.items
    .filter(({ task, optional }) => !optional && (task === 'Fence' || task === 'Shutdown'))
    .map(({ task, host, key }) => ({
      what: task === 'Fence' ? `Fence (${key.moment || work.options.fenceAction})` : 'Shutdown',
      node: input.nodes[host ?? -1]?.name ?? '',
    }))
}

/** The short form; `simulation/transition-summary.ts` has that of crm_simulate. */
export function summaryText(decision: Decision): string {
  const changes = changesOf(decision)
  const width = changes.reduce((most, { resource }) => Math.max(most, resource.length), 0) + 2
  const where = ({ from, to }: Change) =>
    from === undefined || to === undefined || from === to ? (to ?? from) : `${from} -> ${to}`
  const lines = [
    ...nodeChanges(decision).map(({ what, node }) => `  * ${what} ${node}`),
    ...changes.map(change => {
      const { what, resource, blocked } = change
      return `  * ${what.padEnd(10)} ${resource.padEnd(width)} ( ${where(change)} )${blocked ? '  blocked' : ''}`
    }),
  ]
  return `Transition Summary:\n${lines.length === 0 ? '  * Nothing to do' : lines.join('\n')}\n`
}
