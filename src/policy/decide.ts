/*
 * Runs the scheduler on a CIB. The scheduler itself is the spec in `spec/policy`; this folder converts its input and output.
 *
 * - `input` unpacks the XML into the spec's `Cib`. It expands templates, tags, resource sets and bundles, and compares digests.
 * - `graph/` writes the transition graph, `simulation/` implements crm_simulate, and `picture/` draws a transition.
 * - `why/` explains placements, `edits/` implements an operator's changes, and `support/` finds features that Muster lacks.
 *
 * The spec refers to nodes ("hosts"), resources and actions by index. `work` is the scheduler's state, and a resource's `place`
 * is its assigned node.
 */

import { isLocal, relationsBefore } from '../../gen/policy/graph/synapses.ts'
import { schedule, type Transition } from '../../gen/policy/scheduler.ts'
import type { Action, Resource, SchedulerState } from '../../gen/policy/state.ts'
import { tags } from '../../gen/tags.ts'
import { type GraphAction, printDot } from '../formats/cib/print-graph.ts'
import type { Element } from '../formats/cib/xml.ts'
import { inputOf, type PolicyInput } from './input.ts'
import { dotKey, nameAction } from './names.ts'

/** The scheduler's result for a CIB. */
export interface Decision {
  readonly input: PolicyInput
  readonly work: SchedulerState
  readonly synapses: Transition['synapses']
}

/** `now` is in seconds since 1970. The CIB's `execution-date` overrides it. */
export function decide(root: Element, now: number): Decision {
  return decideOn(inputOf(root, now))
}

export function decideOn(input: PolicyInput): Decision {
  const { work, synapses } = schedule(input.cib)
  return { input, work, synapses }
}

/** The actions of the transition graph, in order. */
export function actionsOf({ work, synapses, input }: Decision): readonly GraphAction[] {
  return synapses.items.map(synapse => nameAction(synapse.action, work, input))
}

/** The transition graph in Graphviz format, including required actions that are unrunnable. */
export function dotText({ work, synapses, input }: Decision): string {
  const inGraph = new Map(
    synapses.items.map(({ action, inputs, missing }) => [action, new Set([...inputs, ...missing])] as const),
  )
  const shown = new Map<number, string>()
  for (const [id, action] of work.actions.items.entries()) {
    const managed = action.resource === null || work.resources.at(action.resource)?.managed
    if (!inGraph.has(id) && (!managed || action.optional)) continue
    shown.set(id, drawnName(id, work, input))
  }
  const edges = [...shown].flatMap(([next, to]) =>
    relationsBefore(work, next).items.flatMap(tie => {
      const waits = inGraph.get(next)?.has(tie.first) === true
      // An ordering that applies only on one node is drawn only if the later action waits for it.
      const idle =
        !shown.has(tie.first) || (isLocal(tie) && (inGraph.has(next) || tie.bonds.has(tags.IfOnSameNodeOrTarget)))
      return !waits && idle ? [] : [{ from: shown.get(tie.first) ?? drawnName(tie.first, work, input), to, waits }]
    }),
  )
  const actions = [...shown].map(([id, name]) => ({
    name,
    done: inGraph.has(id),
    pseudo: work.actions.at(id)?.pseudo === true,
  }))
  return printDot(actions, edges)
}

function drawnName(id: number, work: SchedulerState, input: PolicyInput): string {
  const action = work.actions.at(id) as Action
  const { task, host, pseudo, resource } = action
  const node = host === null ? (pseudo ? '' : ' <none>') : ` ${input.nodes[host]?.name}`
  if (task === 'Fence') return `stonith '${action.key.moment || work.options.fenceAction}'${node}`
  if (task === 'Shutdown') return `do_shutdown${node}`
  const key =
    resource === null ? nameAction(id, work, input).key : dotKey(work.resources.at(resource) as Resource, action)
  return `${task === 'Cancel' ? 'Cancel ' : ''}${key}${node}`
}
