import type { FenceEvent } from '../../gen/cluster/fence-events.ts'
import type { Shoot, Shot } from '../../gen/cluster/fencer.ts'
import type { Announced, Obey } from '../../gen/cluster/messages.ts'
import type { Entry } from './entries.ts'
import type { Journal, Step, Watcher } from './step.ts'

const means = { ByDevice: 'device', ByWatchdog: 'watchdog', ByOperator: 'operator' } as const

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

  function ended(step: Step, event: FenceEvent): void {
    if (event.action === 'on' || !isFirst(event.canonical, step)) return
    const [node, executor] = [keyOf(event.target), keyOf(event.executor)]
    journal.add(step, { kind: 'fencing', node, executor, means: means[event.means], isDone: event.done })
  }

  return {
    signals: {
      Shoot: (step, { device, node, action }: Shoot) => {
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
      Shot: ({ node: { self }, time }, { device, node, done }: Shot) => {
        const call = calls.get(`${self} ${node} ${device}`)
        if (call?.result === 'pending') Object.assign(call, { until: time, result: done ? 'done' : 'failed' })
      },
      Announced: (step, { word }: Announced) => {
        if (word.kind === 'FencingEnded') ended(step, word.event)
      },
      Obey: (step, { order, from }: Obey) => {
        if (order.kind === 'Retire' && isFirst(`shutdown ${from}`, step))
          journal.add(step, { kind: 'shutdown', node: keyOf(from) })
      },
    },
  }
}
