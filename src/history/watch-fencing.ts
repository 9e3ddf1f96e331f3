import type { FenceEvent } from '../../gen/cluster/fence-events.ts'
import type { Call } from '../../gen/cluster/fence-levels.ts'
import type { CallFenceAgent, FenceAgentResult } from '../../gen/cluster/fencer.ts'
import type { Announced, ApplyRequest } from '../../gen/cluster/messages.ts'
import { tags } from '../../gen/tags.ts'
import type { NodeId } from '../core/machine.ts'
import type { Entry } from './entries.ts'
import type { Journal, Step, Watcher } from './step.ts'

const sameMs = 30_000
const meansOf = { ByDevice: 'device', ByWatchdog: 'watchdog', ByOperator: 'operator' } as const

/** Every member delivers the same event. Returns a test that is true for the first of them. */
export function firstOfRing(): (event: string, step: Step) => boolean {
  const seenBy = new Map<string, Set<number>>()
  return (event, { node: { self } }) => {
    const members = seenBy.get(event)
    // A member that sees it twice has seen a repetition.
    const isFirst = !members || members.has(self)
    seenBy.delete(event)
    seenBy.set(event, isFirst ? new Set([self]) : members.add(self))
    if (seenBy.size > 20_000) for (const old of [...seenBy.keys()].slice(0, 10_000)) seenBy.delete(old)
    return isFirst
  }
}

/** Follows how nodes leave at the cluster's own request: by fencing, or by a shutdown. */
export function watchFencing(journal: Journal): Watcher {
  const { keyOf } = journal
  const calls = new Map<string, Entry<'fence-call'>>()
  const isFirst = firstOfRing()

  const latest = new Map<NodeId, Entry<'fencing'>>()

  /** The ring may learn of a device's answer much later, as when it first has to wait for the token. */
  function ended(step: Step, target: NodeId, executor: NodeId, isDone: boolean, at?: number): Entry<'fencing'> {
    const [node, means, learnt] = [keyOf(target), 'device', step.time] as const
    const entry = journal.add(step, { kind: 'fencing', node, executor: keyOf(executor), means, isDone, learnt }, at)
    latest.set(target, entry)
    return entry
  }

  /** When the last of the devices that have switched the target off answered. */
  function answeredAt(target: NodeId, executor: NodeId, succeeded: Iterable<Call>): number | undefined {
    const names = [...new Set([...succeeded].map(({ device }) => `${executor} ${target} ${device}`))]
    const times = names.flatMap(name => (calls.get(name)?.result === 'done' ? (calls.get(name)?.until ?? []) : []))
    for (const name of names) calls.delete(name)
    return times.length > 0 && times.length === names.length ? Math.max(...times) : undefined
  }

  /** The entry for the fencing history follows the result, and says how it was reached. An operator's confirmation has only this. */
  function listed(step: Step, { target, executor, done, means }: FenceEvent): void {
    const last = latest.get(target)
    const isKnown = last && last.isDone === done && step.time - (last.learnt ?? last.at) < sameMs
    if (isKnown || done) (isKnown ? last : ended(step, target, executor, done)).means = meansOf[means]
    latest.delete(target)
  }

  return {
    signals: {
      [tags.CallFenceAgent]: (step, { device, node, action }: CallFenceAgent) => {
        if (!/^(?:reboot|off|poweroff)$/.test(action)) return
        const body = {
          kind: 'fence-call',
          node: keyOf(node),
          device,
          action,
          until: step.time,
          result: 'pending',
        } as const
        calls.set(`${step.node.self} ${node} ${device}`, journal.add(step, body))
      },
      [tags.FenceAgentResult]: ({ node: { self }, time }, { device, node, done }: FenceAgentResult) => {
        const call = calls.get(`${self} ${node} ${device}`)
        if (call?.result === 'pending') Object.assign(call, { until: time, result: done ? 'done' : 'failed' })
      },
      Announced: (step, { word, from }: Announced) => {
        if (word.kind === 'Fenced' && isFirst(`${from} ${word.canonical}`, step))
          ended(step, word.node, from, word.done, word.done ? answeredAt(word.node, from, word.succeeded) : undefined)
        if (word.kind === 'FencingEnded' && word.event.action !== 'on' && isFirst(word.canonical, step))
          listed(step, word.event)
      },
      [tags.ApplyRequest]: (step, { order, from }: ApplyRequest) => {
        if (order.kind === tags.RequestShutdown && isFirst(`shutdown ${from}`, step))
          journal.add(step, { kind: 'shutdown', node: keyOf(from) })
      },
    },
  }
}
