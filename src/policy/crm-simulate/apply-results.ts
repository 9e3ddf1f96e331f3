import type { SchedulerState } from '../../../gen/policy/state.ts'
import type { Element } from '../../formats/cib/xml.ts'
import type { Decision } from '../decide.ts'
import { ocf } from '../exit-codes.ts'
import { attributesIn } from '../graph/attributes.ts'
import type { Values } from '../graph/configuration.ts'
import { fenceAction } from '../graph/fencing.ts'
import { draftOf, set, takeDown, transientPair } from './draft.ts'
import type { Executed } from './execution.ts'
import { countFailure, record } from './results.ts'

/** Records the results of these actions in a copy of the CIB. Also returns crm_simulate's line for each action. */
export function applyResults(
  decision: Decision,
  executed: readonly Executed[],
): { readonly root: Element; readonly lines: readonly string[] } {
  const { work, input } = decision
  const draft = draftOf(input.document.root)
  const attributesOf = attributesIn(decision)
  const apply = ({ action, named, subject, failure }: Executed): readonly string[] => {
    const {
      task,
      key: { interval },
    } = action
    if (!named.node || action.pseudo) return []
    const state = draft.stateOf(named.node)
    if (task === 'Fence') fence(state, attributesOf(action, named).meta, work.cib.now)
    if (!subject || named.element !== 'rsc_op' || task === 'Delete' || task === 'Notify') return []
    const attributes = attributesOf(action, named)
    const expected = Number(attributes.meta.op_target_rc ?? ocf.ok)
    // A reload is recorded as a start with the current parameters.
    const operation = task === 'Reload' ? 'start' : named.operation
    record(
      draft,
      state,
      { resource: subject.name, operation, interval, code: failure?.code ?? expected },
      { primitive: subject.primitive, expected, now: work.cib.now, attributes },
    )
    return failure
      ? [`Pretending action ${named.id} failed with rc=${failure.code}`, ...countFailure(work, state, failure)]
      : []
  }
  return { root: draft.root, lines: executed.flatMap(one => [lineOf(work, one), ...apply(one)]) }
}

function fence(state: Element, meta: Values, now: number): void {
  const marks = {
    '#node-unfenced': String(now),
    '#digests-all': meta.digests_all,
    '#digests-secure': meta.digests_secure,
  }
  if (meta.stonith_action !== 'on') takeDown(state)
  else for (const [name, value] of Object.entries(marks)) set(transientPair(state, name), { value })
}

function lineOf(work: SchedulerState, { action, named: { element, operation, key, node }, subject }: Executed): string {
  const on = node ? ` on ${node.name}` : ''
  const { interval } = action.key
  if (element === 'pseudo_event') return `Pseudo action:   ${key}${on}`
  if (element === 'rsc_op')
    return `Resource action: ${subject?.name.padEnd(15)} ${operation}${interval > 0 ? `=${interval}` : ''}${on}`
  if (action.task === 'Fence') return `Fencing ${node?.name} (${fenceAction(work, action)})`
  return `Cluster action:  ${operation}${subject ? ` for ${subject.primitive.id}` : ''}${on}`
}
