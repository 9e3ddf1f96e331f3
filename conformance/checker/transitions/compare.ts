import type { Action } from '../../../gen/policy/state.ts'
import { actionText, type LoggedTransition, stepText, type TransitionLog } from '../../../src/diagnose/transitions.ts'
import { stepsOf } from '../../../src/policy/crm-simulate/transition-summary.ts'
import type { Decision } from '../../../src/policy/decide.ts'
import { fenceAction } from '../../../src/policy/graph/fencing.ts'
import { allPrimitives, hostName, resourceAt } from '../../../src/policy/lookup.ts'
import { longName, nameAction } from '../../../src/policy/names.ts'

export interface Difference {
  readonly line: number
  readonly text: string
  /** False if missing log lines could explain the difference. */
  readonly certain: boolean
}

/** Lists the differences between a logged transition and the one that the policy engine computes from its input. */
export function differences(logged: LoggedTransition, log: TransitionLog, decision: Decision): readonly Difference[] {
  const { line, planned, initiated, completed, gaps } = logged
  const names = actionsIn(decision)
  const [steps, actions] = [stepsIn(decision), new Set(names.values())]
  const unexpected = (theirs: ReadonlyMap<string, number>, ours: ReadonlySet<string>, did: string) =>
    [...theirs].flatMap(([one, at]) =>
      ours.has(one)
        ? []
        : { line: at, text: `Pacemaker ${did} ${one}, which the policy engine does not`, certain: true },
    )
  const lacking = (ours: ReadonlySet<string>, theirs: ReadonlyMap<string, number>, did: string, certain: boolean) =>
    [...ours].flatMap(one =>
      theirs.has(one) ? [] : { line, text: `the policy engine ${did} ${one}, which is not in the log`, certain },
    )
  // If Pacemaker counted as many actions as there are here, it is the log that lacks some.
  const fewer = completed !== undefined && completed < decision.synapses.size
  const logsActions = completed === 0 || (completed !== undefined && log.initiates)
  const all = [
    ...unexpected(planned, steps, 'plans'),
    ...(log.plans ? lacking(steps, planned, 'plans', !gaps && (completed === undefined || fewer)) : []),
    ...unexpected(initiated, actions, 'initiates'),
    ...(logsActions ? lacking(actions, initiated, 'initiates', fewer && (!gaps || completed === 0)) : []),
    ...tooEarly(initiated, names, decision),
  ]
  if (all.length > 0 || log.plans || initiated.size > 0 || logsActions) return all
  return [{ line, text: 'the log has neither scheduled nor executed actions', certain: false }]
}

function stepsIn(decision: Decision): ReadonlySet<string> {
  const { work } = decision
  const fenced = work.actions.items.filter(({ task, optional }) => task === 'Fence' && !optional)
  return new Set([
    ...fenced.map(one => stepText('Fence', hostName(work, one.host) ?? '', fenceAction(work, one))),
    ...allPrimitives(work).flatMap(id =>
      stepsOf(decision, id).flatMap(({ what, where, blocked }) =>
        blocked ? [] : stepText(what, longName(resourceAt(work, id)), where),
      ),
    ),
  ])
}

/** The names of the actions that the controller logs, by id. */
function actionsIn({ work, input, synapses }: Decision): ReadonlyMap<number, string> {
  const names = new Map<number, string>()
  for (const { action: id } of synapses.items) {
    const action = work.actions.at(id) as Action
    const { element, key, node } = nameAction(id, work, input)
    if (element === 'rsc_op')
      names.set(id, actionText(action.task === 'Cancel' ? `cancel ${key}` : key, node?.name ?? ''))
    else if (element === 'crm_event' && action.task === 'Fence')
      names.set(id, actionText(`fencing (${fenceAction(work, action)})`, node?.name ?? ''))
  }
  return names
}

/** Finds the actions that were initiated before one of their direct or transitive prerequisites. */
function tooEarly(
  initiated: ReadonlyMap<string, number>,
  names: ReadonlyMap<number, string>,
  { synapses }: Decision,
): readonly Difference[] {
  const uses = new Map<string, number>()
  for (const name of names.values()) uses.set(name, (uses.get(name) ?? 0) + 1)
  const begun = [...names].flatMap(([id, name]) => {
    const line = initiated.get(name)
    return line === undefined || uses.get(name) !== 1 ? [] : { id, name, line }
  })
  const waiting = new Map<number, number[]>(synapses.items.map(({ action }) => [action, []]))
  for (const { action, inputs } of synapses.items) for (const one of inputs.items) waiting.get(one)?.push(action)
  // Visit the latest first, so that each action is marked with its latest prerequisite.
  const latest = new Map<number, (typeof begun)[number]>()
  for (const one of begun.sort((a, b) => b.line - a.line)) {
    const reached = [one.id]
    for (const id of reached)
      for (const next of waiting.get(id)?.filter(other => !latest.has(other)) ?? []) {
        latest.set(next, one)
        reached.push(next)
      }
  }
  return begun.reverse().flatMap(({ id, name, line }) => {
    const first = latest.get(id)
    return first && first.line > line
      ? { line, text: `Pacemaker initiates ${name} before ${first.name}, which must complete first`, certain: true }
      : []
  })
}
