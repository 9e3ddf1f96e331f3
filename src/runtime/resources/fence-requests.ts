import type { DateEvent, FenceAnswer, FenceOutcome } from '../../../gen/cluster/fence-history.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import type { Service } from '../daemon/service.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import { printable } from './agents/results.ts'
import { nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'
import { fenceHistoryOf } from './fence-history.ts'
import { machineState } from './machines.ts'
import type { Requests, RequestsOptions } from './requests.ts'

const timeoutMs = 300_000
const lateMs = 15_000
const uncertain = 'it may still take effect: see the fencing history'

function answerTo(name: string, outcome: FenceOutcome | undefined): Json {
  switch (outcome) {
    case 'AsOrdered':
      return { done: true }
    case 'Rebooted':
      return { error: `${name} is fenced, but by a reboot: it does not stay off` }
    case 'AllFailed':
      return { error: `fencing of ${name} failed on every member; their logs have the reason` }
    case 'Interrupted':
      return {
        error: `${name} is in a new ring before its fence device has answered, so the fencing is not confirmed and may be missing from the history. Its uptime shows whether it was reset`,
      }
    case undefined:
      return { error: `fencing of ${name} has not ended after ${timeoutMs / 1000} s; ${uncertain}` }
  }
}

/** Handles an operator's requests for fencing and for the fencing history, with `spec/cluster/fence-history.mu`. */
export function fenceRequests(
  { node, state }: RequestsOptions,
  { cluster, sendSignal, system: { clock } }: ResourceContext,
  order: Requests['order'],
): Required<Pick<Service, 'handlerFor' | 'requests'>> {
  const waiting = new Map<NodeId, (outcome: FenceOutcome) => void>()

  async function fence(name: string, action: string): Promise<Json> {
    const ids = cluster().hosts.keys
    const target = ids.find(id => nameIn(cluster(), id) === name) ?? ids.find(id => String(id) === name)
    if (target === undefined) return { error: `there is no node ${printable(name)}` }
    if (waiting.has(target)) return { error: `an earlier request to fence ${name} has not ended` }
    const known = new Set(successesOf(target))
    const outcome = new Promise<FenceOutcome>(resolve => waiting.set(target, resolve))
    try {
      const ordered = await Promise.race([outcome, order('Fence', { node: target, action })])
      // The target may be off before it has acknowledged the order.
      const begun = machineState(node, state(), 'FenceHistory')?.awaited.has(target)
      if (typeof ordered === 'object' && 'error' in ordered && !begun) return ordered
      const result = await awaitWithTimeout(clock, timeoutMs, outcome)
      if (result !== 'Interrupted' || !(await isRecorded(target, known))) return answerTo(name, result)
      return action === 'reboot' ? { done: true } : { error: `${name} was fenced, but has joined the cluster again` }
    } finally {
      waiting.delete(target)
    }
  }

  /** The successful fencings that were requested on this node. */
  function successesOf(target: NodeId): readonly string[] {
    const events = [...(machineState(node, state(), 'FenceHistory')?.events ?? [])]
    return events.flatMap(one =>
      one.done && one.target === target && one.origin === node.self ? `${one.number} ${one.at}` : [],
    )
  }

  /** Waits for a new success in the history. A target that reboots quickly joins the next ring, and only that ring delivers the result. */
  async function isRecorded(target: NodeId, known: ReadonlySet<string>): Promise<boolean> {
    const deadline = clock.now() + lateMs
    while (successesOf(target).every(one => known.has(one))) {
      if (clock.now() >= deadline) return false
      await new Promise<void>(resolve => clock.after(100, resolve))
    }
    return true
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    DateEvent: signal =>
      sendSignal(rec({ kind: 'EventDated', event: rec({ ...(signal as DateEvent).event, at: clock.wall() }) })),
    FenceAnswer: signal => waiting.get((signal as FenceAnswer).node)?.((signal as FenceAnswer).outcome),
  }
  return {
    handlerFor: kind => signalHandlers[kind],
    requests: {
      fence: ({ node, action = 'reboot' }) => fence(node, action),
      'fence-history': () => ({ events: fenceHistoryOf(node, state()) }),
    },
  }
}
