import type { EvsState } from '../../../gen/totem/evs.ts'
import type { Body } from '../../../gen/totem/types.ts'
import {
  type AnyMachine,
  Breach,
  type Context,
  type Input,
  type Named,
  type NodeId,
} from '../../../src/core/machine.ts'
import { List, rec, same, setOf } from '../../../src/core/value.ts'
import type { RingDatagram } from '../captures/decode.ts'

/** The kinds of step that a capture does not show, in the order in which reports list them. */
export const hiddenKinds = [
  'timer',
  'queued',
  'woken',
  'synchronised',
  'withdrawn',
  'overtaken',
  'early',
  'dropped',
  'unseen',
  'doubled',
  'leave',
  'restart',
  'alone',
] as const
export type HiddenKind = (typeof hiddenKinds)[number]
export type Hidden = Readonly<Partial<Record<HiddenKind, number>>>

/** A message that the shadow sends, to one node or (`undefined`) to the whole nodelist. */
export interface Outgoing {
  readonly message: Named
  readonly to: NodeId | undefined
}

/** A message that a node sent to itself, and the number of arrivals before it. */
interface Loopback {
  readonly message: Named
  readonly after: number
}

/** A message that arrived at a node. */
export interface Arrival {
  readonly message: Named
  readonly from: NodeId
  /** Over knet, the destination address. A node has a socket for each link, and reads them in any order. */
  readonly via: string | undefined
}

/** A message that a node was seen to send. */
export interface Observed {
  readonly message: Named
  /** The receiver of a token, if its address is known. It is `undefined` for a multicast. */
  readonly to: NodeId | undefined
  /** Its first copy, and how many copies there are. */
  readonly datagram: RingDatagram
  copies: number
  /** The number of messages that had arrived at the node by then. */
  readonly arrivalCount: number
}

/** A possible state of a node, consistent with the capture so far: its machine's state and its pending messages. */
export interface Hypothesis {
  readonly state: EvsState
  /** The number of arrivals that were processed or dropped. */
  readonly taken: number
  /** The positions of later arrivals that were processed early, because they came on another link. */
  readonly takenEarly: readonly number[]
  /** Unprocessed messages to itself, which never appear on the wire. */
  readonly loopback: readonly Loopback[]
  /** Sent messages that have not yet been matched with captured packets. */
  readonly outgoing: readonly Outgoing[]
  /** The number of consecutive messages, up to the latest, that were sent but not captured. */
  readonly uncaptured: number
  /** Whether `sentEver` in the state is the node's true count of sent messages. */
  readonly ordinalKnown: boolean
  /** The total cost of the hidden steps so far. Less likely steps cost more. */
  readonly cost: number
  readonly hidden: Hidden
}

/** The reducer that simulates one node. */
export interface Shadow {
  readonly self: NodeId
  readonly machine: AnyMachine
  readonly context: Context<unknown>
  /** The number of reducer steps so far, by which the search is limited. */
  steps: number
}

/** The two differ in that corosync answers stale joins, which Muster ignores. */
export type Implementation = 'corosync' | 'Muster'

/** Returns `undefined` if the spec rejects this node id. */
export function shadowOf(machine: AnyMachine, self: NodeId, implementation: Implementation): Shadow | undefined {
  // The receivers of a multicast are not compared, so one peer stands for the rest of the nodelist.
  const peers = setOf([self, self === 1 ? 2 : 1])
  // corosync never renews a ring.
  const differences = implementation === 'corosync' && { answersStaleJoins: true, renewAt: 2 ** 32 }
  // A capture shows no saves.
  const made = machine.configure(self, { peers, reserve: 0, ...differences })
  return 'refused' in made ? undefined : { self, machine, context: { self, config: made.config }, steps: 0 }
}

export function hypothesisOf(state: EvsState, ordinalKnown: boolean): Hypothesis {
  return {
    state,
    taken: 0,
    takenEarly: [],
    loopback: [],
    outgoing: [],
    uncaptured: 0,
    ordinalKnown,
    cost: 0,
    hidden: {},
  }
}

/** Starts the node with this stored ring sequence number, and discards its pending messages. */
export function started(shadow: Shadow, before: Hypothesis, stored: number, after: number): Hypothesis | undefined {
  const first = shadow.machine.initial(shadow.context) as EvsState
  const blank = { ...before, loopback: [], outgoing: [], ordinalKnown: true, state: { ...first, stored } }
  return step(shadow, blank, { kind: 'start' }, after)
}

/** Takes one reducer step, after `after` arrivals. Returns `undefined` on a runtime error in the spec, which refutes the hypothesis. */
export function step(shadow: Shadow, before: Hypothesis, input: Input, after: number): Hypothesis | undefined {
  const { machine, context, self } = shadow
  shadow.steps++
  try {
    const { state, effects } = (machine.quick ?? machine.step)(context, before.state, input)
    const loopback: Loopback[] = []
    const outgoing: Outgoing[] = []
    for (const effect of effects) {
      if (effect.kind !== 'send') continue
      const { message, to } = effect
      if (to.has(self)) loopback.push({ message, after })
      if (to.size > 1) outgoing.push({ message, to: undefined })
      else if (!to.has(self))
        outgoing.push({ message, to: message.kind === 'Join' ? undefined : (to.items[0] as NodeId) })
    }
    // Return the same object if nothing changed, so that callers can compare by identity.
    if (loopback.length === 0 && outgoing.length === 0) return same(state, before.state) ? before : { ...before, state }
    return {
      ...before,
      state,
      loopback: appended(before.loopback, loopback),
      outgoing: appended(before.outgoing, outgoing),
    }
  } catch (error) {
    if (error instanceof Breach) return undefined
    throw error
  }
}

/** The search spends much of its time here. */
function appended<T>(old: readonly T[], more: readonly T[]): readonly T[] {
  if (more.length === 0) return old
  return old.length === 0 ? more : old.concat(more)
}

/** Records a hidden step and adds its cost. */
export function withHiddenStep(
  hypothesis: Hypothesis | undefined,
  kind: HiddenKind,
  stepCost: number,
  times = 1,
): Hypothesis | undefined {
  if (!hypothesis) return undefined
  const hidden = { ...hypothesis.hidden, [kind]: (hypothesis.hidden[kind] ?? 0) + times }
  return { ...hypothesis, hidden, cost: hypothesis.cost + stepCost }
}

/** The active one of the two queues of messages that wait for the token. */
export function sendQueueOf(state: EvsState): List<Body> {
  return state.waiting ? state.urgent : state.queue
}

/** Replaces the active queue, whose contents become known only when they are sent. */
export function withSendQueue(state: EvsState, bodies: readonly Body[]): EvsState {
  if (bodies.length === 0 && sendQueueOf(state).size === 0) return state
  const messages = new List(bodies)
  return state.waiting ? { ...state, urgent: messages } : { ...state, queue: messages }
}

/** Copies both queues from another state. */
export function withQueuesOf(state: EvsState, { urgent, queue }: EvsState): EvsState {
  return { ...state, urgent, queue }
}

/** A placeholder for a queued message whose content no packet has shown yet. */
export const unknownBody = rec({
  kind: 'Packet',
  pieces: new List<string>([]),
  goesOn: 0,
  continues: 0,
}) as unknown as Body

export function queueing(state: EvsState, body: Body): Input {
  return { kind: 'signal', signal: rec({ kind: 'Send', body, urgent: state.waiting }) as unknown as Named }
}

export function synchronised(state: EvsState): Input {
  return { kind: 'signal', signal: rec({ kind: 'SyncDone', ring: state.ring }) as unknown as Named }
}

export const leaving: Input = { kind: 'signal', signal: rec({ kind: 'Leave' }) as unknown as Named }

/** Whether two hypotheses have the same state, including timers, and the same pending messages. Costs are ignored. */
export function sameHypothesis(a: Hypothesis, b: Hypothesis): boolean {
  return (
    a.taken === b.taken &&
    a.takenEarly.join() === b.takenEarly.join() &&
    same(a.state, b.state) &&
    a.loopback.length === b.loopback.length &&
    a.loopback.every(
      ({ message, after }, i) => after === b.loopback[i]?.after && same(message, b.loopback[i]?.message),
    ) &&
    a.outgoing.length === b.outgoing.length &&
    a.outgoing.every(({ message, to }, i) => to === b.outgoing[i]?.to && same(message, b.outgoing[i]?.message))
  )
}
