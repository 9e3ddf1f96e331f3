import { childrenOf, type Element } from '../../formats/cib/xml.ts'
import { codeTexts } from '../resources/agents/operation.ts'
import type { View } from './status-view.ts'
import { select } from './xpath.ts'

export interface FailedAction {
  readonly resource: string
  readonly node: string
  readonly task: string
  /** In milliseconds. */
  readonly interval: number
  readonly code: number
  readonly result: string
  /** The execution status, such as `Timed Out`. Undefined if the agent exited normally. */
  readonly executionStatus: string | undefined
  readonly reason: string
  readonly call: string
  readonly at: number
}

const executionStatuses: Readonly<Record<string, string>> = {
  1: 'Cancelled',
  2: 'Timed Out',
  4: 'Error',
  7: 'Not installed',
}
/** Exit codes that do not make a probe a failed action. The resource list shows the last two. */
const probeResults = [0, 7, 8, 2, 5]

/** The last failure of each selected resource on each selected node that is online. */
export function failedActions(view: View): readonly FailedAction[] {
  return onlineStates(view).flatMap(state =>
    select(state, '//lrm_resource').flatMap(({ attributes: { id: resource = '' }, children }) =>
      children.flatMap(({ attributes: a }): FailedAction[] => {
        const [code, interval, task] = [Number(a['rc-code']), Number(a.interval), a.operation ?? '']
        const isProbeResult = task === 'monitor' && interval === 0 && probeResults.includes(code)
        if (!a.id?.endsWith('_last_failure_0') || isProbeResult || !view.scope.names(resource)) return []
        return [
          {
            resource,
            node: state.attributes.uname ?? '',
            task,
            interval,
            code,
            call: a['call-id'] ?? '0',
            result: codeTexts[code] ?? 'unknown',
            executionStatus: a['op-status'] === '0' ? undefined : executionStatusText(Number(a['op-status'])),
            reason: a['exit-reason'] ?? '',
            at: Number(a['last-rc-change'] ?? 0),
          },
        ]
      }),
    ),
  )
}

export function executionStatusText(status: number): string {
  return status === 0 ? 'complete' : status === -1 ? 'pending' : (executionStatuses[status] ?? 'Error')
}

function onlineStates({ input, scope }: View): readonly Element[] {
  return childrenOf(input.document.status, 'node_state').filter(
    ({ attributes: { crmd, uname = '' } }) => crmd === 'online' && scope.hasNode(uname),
  )
}
