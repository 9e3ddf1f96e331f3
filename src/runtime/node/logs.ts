import type { Planned } from '../../../gen/cluster/messages.ts'
import type { SchedulerState } from '../../../gen/policy/state.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Log } from '../daemon/daemon.ts'
import type { Listener } from '../groups/listeners.ts'
import { type Conditions, conditionLines, conditionsOf } from '../resources/log/condition-lines.ts'
import { decisionLines } from '../resources/log/decision-lines.ts'

/** Logs the actions of each transition and their reasons. Every node computes the transitions, so every log has them. */
export function decisionLog(log: Log): Listener {
  let before: ReadonlySet<string> = new Set()
  let counted: FailCounts = new Map()
  let conditions: Conditions | undefined
  function planned(signal: Planned): void {
    try {
      const { work } = signal.transition
      // Until its first quorum, a node may have an outdated CIB.
      if (conditions || work.cib.quorate) {
        const now = conditionsOf(work, conditions)
        for (const { text } of conditionLines(conditions, now)) log('decision', text)
        conditions = now
      }
      const lines = decisionLines(signal).map(one => one.text)
      const counts = failCountsIn(work)
      const recurred = [...counts].flatMap(([key, subject]) => (counted.has(key) ? [] : [subject]))
      const isOfRecurrence = (line: string): boolean => {
        const words = new Set(line.split(/[ ,:]/))
        return recurred.some(names => names.every(name => words.has(name)))
      }
      counted = counts
      // The rest of an interrupted transition is planned again, and is not logged twice.
      for (const line of lines)
        if (!before.has(line) || isOfRecurrence(line))
          log('decision', line, /^decided to fence| is blocked /.test(line) ? 'warning' : 'info')
      before = new Set(lines)
    } catch (error) {
      // An exception would halt the node, and get it fenced.
      log('decision', `cannot describe the transition: ${(error as Error).message}`, 'warning')
    }
  }
  return { handlerFor: kind => (kind === 'Planned' ? signal => planned(signal as Planned) : undefined) }
}

/** The names of a resource and a node, by a key that changes with each failure there. */
type FailCounts = ReadonlyMap<string, readonly string[]>

function failCountsIn({ cib }: SchedulerState): FailCounts {
  return new Map(
    cib.nodes.items.flatMap(node =>
      node.failures.items.map(
        ({ name, task, count, last }) => [`${name} ${node.name} ${task} ${count} ${last}`, [name, node.name]] as const,
      ),
    ),
  )
}

/** Logs the nodes that join and leave, by the same names as the messages on resources and fencing. */
export function memberLog(nameOf: (id: NodeId) => string, log: Log): Listener {
  let before: readonly NodeId[] = []
  function formed(members: readonly NodeId[]): void {
    const report = (id: NodeId, change: string): void => log('member', `${nameOf(id)} (node ${id}) ${change}`)
    for (const id of before) if (!members.includes(id)) report(id, 'has left')
    for (const id of members) if (!before.includes(id)) report(id, 'has joined')
    before = members
  }
  return {
    handlerFor: kind =>
      kind === 'Regular'
        ? signal => formed([...(signal as unknown as { members: Iterable<NodeId> }).members])
        : undefined,
  }
}
