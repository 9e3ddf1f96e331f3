import { activeNodeOf } from '../../../gen/policy/state.ts'
import { primitiveLine, unusualOutcomes } from '../../policy/crm-simulate/primitive-line.ts'
import { scopeOf } from '../../policy/crm-simulate/scope.ts'
import { statusOf } from '../../policy/crm-simulate/status.ts'
import { inputOf } from '../../policy/input.ts'
import { resourceAt } from '../../policy/lookup.ts'
import { executionStatusText } from './failures.ts'
import { historiesOf, type RecordedOperation } from './operation-history.ts'
import { timeText } from './time-text.ts'
import type { Target } from './tool.ts'

/** The answer of `crm_resource --list-operations`. Azure's agents take a line that ends with `pending` as a sign that the node is still busy. */
export function listOperations(
  target: Target,
  filters: { readonly node?: string; readonly resource?: string },
  which: 'active' | 'all',
): string {
  const status = statusOf(inputOf(target.withStatus(), target.now))
  const { work } = status
  const display = { ...status, pending: true, unusual: unusualOutcomes(work) }
  const lines = historiesOf(status, scopeOf(status, filters)).flatMap(({ node, resources }) =>
    resources.flatMap(({ id, name, operations }) => {
      const state = primitiveLine(display, id, name, activeNodeOf(work, id) ?? resourceAt(work, id).pendingAt, 'bare')
      return (which === 'all' ? operations : sinceStart(operations)).map(one => {
        const time = one.at > 0 ? `, last-rc-change='${timeText(one.at)}', exec=${one.duration}ms` : ''
        return `${state}: ${one.key} (node=${node}, call=${one.call}, rc=${one.code}${time}): ${executionStatusText(one.status)}\n`
      })
    }),
  )
  return lines.join('')
}

/** The operations since the resource last became active, which a monitor or a change of role also shows. None once it has stopped. */
function sinceStart(operations: readonly RecordedOperation[]): readonly RecordedOperation[] {
  const stop = operations.findLastIndex(one => one.task === 'stop' && one.status === 0)
  const start = [
    operations.findLastIndex(one => one.task === 'start' || one.task === 'migrate_from'),
    operations.findLastIndex(one => one.task === 'promote' || one.task === 'demote'),
    operations.findIndex((one, at) => at > stop && one.task === 'monitor' && [0, 8].includes(one.code)),
  ].find(at => at >= 0)
  return (start ?? -1) < stop ? [] : operations.slice(start)
}
