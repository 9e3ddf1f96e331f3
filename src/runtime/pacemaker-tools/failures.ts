import { readScore } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element } from '../../formats/cib/xml.ts'
import type { Status } from '../../policy/simulation/cluster-status.ts'
import { codeTexts } from '../resources/agents/operation.ts'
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

interface FailCount {
  readonly resource: string
  readonly node: string
  readonly count: number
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

/** The last failure of each resource on each online node. */
export function failedActions(status: Status): readonly FailedAction[] {
  return onlineStates(status).flatMap(state =>
    select(state, '//lrm_resource').flatMap(({ attributes: { id: resource = '' }, children }) =>
      children.flatMap(({ attributes: a }): FailedAction[] => {
        const [code, interval, task] = [Number(a['rc-code']), Number(a.interval), a.operation ?? '']
        const isProbeResult = task === 'monitor' && interval === 0 && probeResults.includes(code)
        if (!a.id?.endsWith('_last_failure_0') || isProbeResult) return []
        return [
          {
            resource,
            node: state.attributes.uname ?? '',
            task,
            interval,
            code,
            call: a['call-id'] ?? '0',
            result: codeTexts[code] ?? 'unknown',
            executionStatus: a['op-status'] === '0' ? undefined : (executionStatuses[a['op-status'] ?? ''] ?? 'Error'),
            reason: a['exit-reason'] ?? '',
            at: Number(a['last-rc-change'] ?? 0),
          },
        ]
      }),
    ),
  )
}

/** The fail count of each resource on each online node, summed over its operations. */
export function failCounts(status: Status): readonly FailCount[] {
  return onlineStates(status).flatMap(state => {
    const sums = new Map<string, FailCount>()
    for (const { attributes } of select(state, '//transient_attributes//nvpair')) {
      const [, kind, resource] = /^(fail-count|last-failure)-([^#]+)/.exec(attributes.name ?? '') ?? []
      if (resource === undefined) continue
      const sum = sums.get(resource) ?? { resource, node: state.attributes.uname ?? '', count: 0, at: 0 }
      const { value = '' } = attributes
      const more =
        kind === 'fail-count'
          ? { count: Math.min(sum.count + (readScore(value) ?? 0), 1_000_000) }
          : { at: Math.max(sum.at, Number(value)) }
      sums.set(resource, { ...sum, ...more })
    }
    return [...sums.values()].filter(one => one.count > 0)
  })
}

function onlineStates({ input }: Status): readonly Element[] {
  return childrenOf(input.document.status, 'node_state').filter(one => one.attributes.crmd === 'online')
}
