import { agentActionOf } from '../../../../gen/cluster/fence-devices.ts'
import type { CallFenceAgent, FenceAgentResult } from '../../../../gen/cluster/fencer.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Spawn } from '../../../../src/trace/observations.ts'
import { fenceTasks } from './agents.ts'
import type { Fault, RuleChecker, Tally } from './rules.ts'

interface Call extends Pick<CallFenceAgent, 'device' | 'node' | 'name'> {
  readonly task: string
  /** The exit code of each of its processes, once it has one. */
  readonly processes: Map<number, number | null | undefined>
}

/** `agentCalled` and `agentResult`, for fencing. `hasUnknownCalls`: the fencer was at work where the trace begins. */
export function fenceRules(hasUnknownCalls: boolean, tally: Tally): RuleChecker {
  const calls: Call[] = []

  function spawned({ standard, task, action, resource, subject, process }: Spawn): Fault | undefined {
    if (standard !== 'stonith' || !fenceTasks.includes(task) || action === 'metadata') return undefined
    const matching = calls.filter(
      one => one.device === resource && one.task === task && (subject ?? one.name) === one.name,
    )
    for (const one of matching) one.processes.set(process, undefined)
    // An agent that cannot reboot switches the node off.
    if (action !== task && !(task === 'reboot' && action === 'off'))
      return {
        rule: 'agentCalled',
        why: `to ${task} ${subject ?? 'a node'}, ${resource} was given the action ${action}`,
      }
    if (matching.length > 0 || hasUnknownCalls) return undefined
    return {
      rule: 'agentCalled',
      why: `${resource} was told to ${task} ${subject ?? 'a node'}, which the spec did not call`,
    }
  }

  function ended({ device, node, done }: FenceAgentResult): Fault | undefined {
    const at = calls.findIndex(one => one.device === device && one.node === node)
    const [call] = at < 0 ? [] : calls.splice(at, 1)
    if (!call && !hasUnknownCalls)
      return { rule: 'agentResult', why: `${device} has a result for node ${node}, but no call in flight` }
    if (!call || !fenceTasks.includes(call.task)) return undefined
    const codes = [...call.processes.values()]
    if (codes.length > 0) tally.agents++
    if (!done || codes.includes(0)) return undefined
    const but = codes.length === 0 ? 'its agent never ran' : 'its agent did not exit with 0'
    return { rule: 'agentResult', why: `the ${call.task} of ${call.name} by ${device} counts as done, but ${but}` }
  }

  return {
    saw: one => {
      if (one.kind === 'exit')
        for (const { processes } of calls) if (processes.has(one.process)) processes.set(one.process, one.code)
      return one.kind === 'spawn' ? spawned(one) : undefined
    },
    took: ({ outside: { input }, signals }) => {
      const fault =
        input.kind === 'signal' && input.signal.kind === tags.FenceAgentResult
          ? ended(input.signal as FenceAgentResult)
          : undefined
      for (const signal of signals) {
        if (signal.kind !== tags.CallFenceAgent) continue
        const { device, node, name, action } = signal as CallFenceAgent
        calls.push({ device, node, name, task: agentActionOf(action), processes: new Map() })
      }
      return fault
    },
    open: () => calls.map(({ task, name, device }) => `the ${task} of ${name} by ${device} has no result`),
  }
}
