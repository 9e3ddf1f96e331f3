import type { Synapse } from '../../../gen/policy/scheduler.ts'
import { executionOrder, type SimulatedAction, SimulatedActionShape } from '../../../gen/policy/simulation.ts'
import type { Action } from '../../../gen/policy/state.ts'
import { List } from '../../core/value.ts'
import type { GraphAction } from '../../formats/cib/print-graph.ts'
import type { Decision } from '../decide.ts'
import { type Primitive, primitiveOf, priorityOf } from '../graph/graph-text.ts'
import { actionAt, memoised, resourceAt } from '../lookup.ts'
import { longName, nameAction } from '../names.ts'
import { makes } from '../records.ts'
import type { OperationSpec } from './operation-spec.ts'

/** An action of the graph that the simulation executes. */
export interface Executed {
  readonly id: number
  readonly action: Action
  readonly named: GraphAction
  /** Its resource, and the name that is printed for it. */
  readonly subject: { readonly primitive: Primitive; readonly name: string } | undefined
  readonly failure: OperationSpec | undefined
}

const makeCue = makes<SimulatedAction>(SimulatedActionShape)

/** The actions that are executed, in order, if these operations fail and all others succeed. */
export function executionOf(
  { work, input, synapses }: Decision,
  failures: readonly OperationSpec[],
): readonly Executed[] {
  const known = new Set(
    work.resources.items.flatMap(one => [
      longName(one),
      ...(one.renamed ? [one.alias === null ? one.name : `${one.name}:${one.alias}`] : []),
    ]),
  )
  // A clone instance is printed with its number, unless a history records it without one.
  const subjectOf = memoised((id: number) => {
    const primitive = primitiveOf(work, resourceAt(work, id))
    return { primitive, name: known.has(primitive.id) ? primitive.id : (primitive['long-id'] ?? primitive.id) }
  })
  const all = synapses.items.map(({ action: id }): Executed => {
    const action = actionAt(work, id)
    const one = {
      id,
      action,
      named: nameAction(id, work, input),
      subject: action.resource === null ? undefined : subjectOf(action.resource),
    }
    return { ...one, failure: failures.find(spec => concerns(spec, one)) }
  })
  const positions = new Map(synapses.items.map(({ action }, at) => [action, at]))
  // An action that waits for one that is not in the graph never begins, as if it waited for itself.
  const awaited = ({ inputs, missing }: Synapse, at: number) =>
    [...inputs.items, ...missing.items].map(id => positions.get(id) ?? at)
  const cues = all.map(({ action, failure }, at) =>
    makeCue({
      inputs: new List(awaited(synapses.at(at) as Synapse, at)),
      pseudo: action.pseudo,
      priority: priorityOf(work, action),
      fails: failure !== undefined,
    }),
  )
  return executionOrder(new List(cues)).items.map(at => all[at] as Executed)
}

function concerns(spec: OperationSpec, { action, named, subject }: Omit<Executed, 'failure'>): boolean {
  return (
    named.element === 'rsc_op' &&
    spec.node === named.node?.name &&
    spec.operation === named.operation &&
    spec.interval === action.key.interval &&
    (spec.resource === subject?.primitive.id || spec.resource === subject?.primitive['long-id'])
  )
}
