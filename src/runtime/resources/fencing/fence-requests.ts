import { alsoAnswers } from '../../../../gen/cluster/fence-events.ts'
import type { DateEvent, FenceAnswer, FenceOutcome } from '../../../../gen/cluster/fence-history.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import type { Json } from '../../../trace/values.ts'
import type { Service } from '../../daemon/service.ts'
import { awaitWithTimeout } from '../../host/clock.ts'
import { dated } from '../../host/readings.ts'
import { printable } from '../agents/results.ts'
import { nameIn } from '../cluster.ts'
import type { ResourceContext } from '../context.ts'
import { machineState } from '../machines.ts'
import type { Requests, RequestsOptions } from '../requests.ts'
import { fenceHistoryOf } from './fence-history.ts'

const timeoutMs = 300_000
const lateMs = 15_000
const uncertain = 'it may still take effect: see the fencing history'

/** A request of this node that has not been answered. */
interface OpenRequest {
  readonly action: string
  readonly answer: Promise<Json>
}

function answerTo(name: string, action: string, outcome: FenceOutcome | undefined): Json {
  const what = `${action === 'on' ? 'unfencing' : 'fencing'} of ${name}`
  switch (outcome) {
    case 'AsOrdered':
      return { done: true }
    case 'Rebooted':
      return { error: `${name} is fenced, but by a reboot: it does not stay off` }
    case 'AllFailed':
      return { error: `${what} failed on every member; their logs have the reason` }
    case 'Interrupted':
      if (action === 'on')
        return { error: `${what} is not confirmed: the node is being fenced, or the membership has changed` }
      return {
        error: `${name} is in a new ring before its fence device has answered, so the fencing is not confirmed and may be missing from the history. Its uptime shows whether it was reset`,
      }
    case 'Dropped':
      return {
        error: `${what} is not confirmed: a change of the membership has ended the request, and no member is fencing the node now; ${uncertain}`,
        code: 'unconfirmed',
      }
    case undefined:
      return { error: `${what} has not ended after ${timeoutMs / 1000} s; ${uncertain}`, code: 'unconfirmed' }
  }
}

/** Handles an operator's requests for fencing and for the fencing history, with `spec/cluster/fence-history.mu`. */
export function fenceRequests(
  { node, state }: RequestsOptions,
  { cluster, sendSignal, system: { clock } }: ResourceContext,
  order: Requests['order'],
): Required<Pick<Service, 'handlerFor' | 'requests'>> {
  const waiting = new Map<NodeId, (outcome: FenceOutcome) => void>()
  const open = new Map<NodeId, OpenRequest>()

  /** `delay` is in seconds, and -1 turns off the delays of the devices. */
  async function fence(name: string, action: string, delay: number): Promise<Json> {
    const ids = cluster().hosts.keys
    const target = ids.find(id => nameIn(cluster(), id) === name) ?? ids.find(id => String(id) === name)
    if (target === undefined) return { error: `there is no node ${printable(name)}`, code: 'not-found' }
    if (delay > 0 && (await watchHistory(target, action)(delay * 1000))) return { done: true }
    for (let earlier = open.get(target); earlier; earlier = open.get(target)) {
      if (alsoAnswers(earlier.action, action)) return earlier.answer
      if (action === 'on') return answerTo(name, action, 'Interrupted')
      await earlier.answer
    }
    const answer = submit(delay < 0 ? 'FenceAtOnce' : 'Fence', target, name, action).finally(() => {
      open.delete(target)
      waiting.delete(target)
    })
    open.set(target, { action, answer })
    return answer
  }

  async function submit(kind: string, target: NodeId, name: string, action: string): Promise<Json> {
    const succeedsWithin = watchHistory(target, action)
    const outcome = new Promise<FenceOutcome>(resolve => waiting.set(target, resolve))
    const joins = action !== 'on' && machineState(node, state(), 'FenceHistory')?.origins.has(target)
    const ordered = await Promise.race([outcome, order(kind, { node: target, action })])
    // The target may be off before it has acknowledged the order, or another node's request may have ended the ring.
    const begun = machineState(node, state(), 'FenceHistory')?.awaited.has(target)
    if (typeof ordered === 'object' && 'error' in ordered && !begun)
      return (await succeedsWithin(joins ? lateMs : 0)) ? { done: true } : ordered
    const result = await awaitWithTimeout(clock, timeoutMs, outcome)
    if (result === 'Dropped' && (await succeedsWithin(0))) return { done: true }
    // A target that reboots quickly joins the next ring, and only that ring delivers the result.
    if (result !== 'Interrupted' || action === 'on' || !(await succeedsWithin(lateMs)))
      return answerTo(name, action, result)
    return action === 'reboot' ? { done: true } : { error: `${name} was fenced, but has joined the cluster again` }
  }

  /** Returns a function that waits for a success which answers this action, and which the history does not have yet. */
  function watchHistory(target: NodeId, action: string): (ms: number) => Promise<boolean> {
    // A new ring can also bring old events.
    const asked = clock.wall()
    const successes = (): readonly string[] =>
      [...(machineState(node, state(), 'FenceHistory')?.events ?? [])].flatMap(one =>
        one.done &&
        one.target === target &&
        alsoAnswers(one.action, action) &&
        (one.origin === node.self || one.at >= asked)
          ? `${one.number} ${one.at}`
          : [],
      )
    const known = new Set(successes())
    return async ms => {
      const deadline = clock.now() + ms
      while (successes().every(one => known.has(one))) {
        if (clock.now() >= deadline) return false
        await new Promise<void>(resolve => clock.after(100, resolve))
      }
      return true
    }
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    DateEvent: signal =>
      sendSignal(
        dated(clock, now =>
          rec({ kind: 'EventDated', event: rec({ ...(signal as DateEvent).event, at: now.wall() }) }),
        ),
      ),
    FenceAnswer: signal => waiting.get((signal as FenceAnswer).node)?.((signal as FenceAnswer).outcome),
  }
  return {
    handlerFor: kind => signalHandlers[kind],
    requests: {
      fence: ({ node, action = 'reboot', delay = 0 }) => fence(node, action, delay),
      'fence-history': () => ({ events: fenceHistoryOf(node, state()) }),
    },
  }
}
