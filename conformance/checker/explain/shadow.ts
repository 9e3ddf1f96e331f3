import type { EvsState } from '../../../gen/evs.ts'
import type { Body } from '../../../gen/types.ts'
import {
  type AnyMachine,
  Breach,
  type Context,
  type Input,
  type Named,
  type NodeId,
} from '../../../src/core/machine.ts'
import { List, rec, same, setOf } from '../../../src/core/value.ts'

/** What a capture cannot show: why a node did what it did. In the order in which reports name them. */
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

/** Something that the shadow sends: to one node, or (`undefined`) to all of the nodelist. */
export interface Outgoing {
  readonly message: Named
  readonly to: NodeId | undefined
}

/** What a node sent to itself, and how many messages had come to it by then. */
export interface Loopback {
  readonly message: Named
  readonly after: number
}

/** What came to a node. */
export interface Arrival {
  readonly message: Named
  readonly from: NodeId
  /** Over knet, the address that it came to. A node has a socket for each link, and reads them in any order. */
  readonly via: string | undefined
}

/** One way in which a node may have come to where it is: the state of its machine, and what is under way. */
export interface Hypothesis {
  readonly state: EvsState
  /** How many of the messages that came to it were taken, or lost. */
  readonly taken: number
  /** The places of later ones that were taken before them, from another link. */
  readonly takenEarly: readonly number[]
  /** What it sent to itself and has not taken yet: that never is on the wire. */
  readonly loopback: readonly Loopback[]
  /** What it has sent and nobody saw yet. */
  readonly outgoing: readonly Outgoing[]
  /** So much of what it sent last was not seen. */
  readonly uncaptured: number
  /** The shadow knows how many messages its node had sent before. */
  readonly ordinalKnown: boolean
  /** What the hidden steps on the way here cost, by how unlikely they are. */
  readonly cost: number
  readonly hidden: Hidden
}

/** The machine of one node, run on what it may have met. */
export interface Shadow {
  readonly self: NodeId
  readonly machine: AnyMachine
  readonly context: Context<unknown>
  /** The reducer's steps that were taken, for a limit on them. */
  steps: number
}

/** Whose node it is: corosync answers joins that Muster passes over, as they tell nothing new. */
export type Implementation = 'corosync' | 'Muster'

/** `undefined` when a node of this number cannot be. */
export function shadowOf(machine: AnyMachine, self: NodeId, implementation: Implementation): Shadow | undefined {
  // Whom a multicast goes to is not compared: one stands for all the others of the nodelist.
  const peers = setOf([self, self === 1 ? 2 : 1])
  const made = machine.configure(self, { peers, answersStaleJoins: implementation === 'corosync' })
  return 'refused' in made ? undefined : { self, machine, context: { self, config: made.config }, steps: 0 }
}

export function hypothesisOf(state: EvsState, ordinalKnown: boolean): Hypothesis {
  return { state, taken: 0, takenEarly: [], loopback: [], outgoing: [], uncaptured: 0, ordinalKnown, cost: 0, hidden: {} }
}

/** A node that starts, with what it had on disk. What came to its socket before is lost. */
export function started(shadow: Shadow, before: Hypothesis, stored: number, after: number): Hypothesis | undefined {
  const first = shadow.machine.initial(shadow.context) as EvsState
  const blank = { ...before, loopback: [], outgoing: [], ordinalKnown: true, state: { ...first, stored } }
  return step(shadow, blank, { kind: 'start' }, after)
}

/** One step of the reducer, when so many messages had come. `undefined` where the spec breaks off: no node went there. */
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
      else if (!to.has(self)) outgoing.push({ message, to: message.kind === 'Join' ? undefined : (to.items[0] as NodeId) })
    }
    // A step that wrote what was there already led nowhere.
    if (loopback.length === 0 && outgoing.length === 0) return same(state, before.state) ? before : { ...before, state }
    return { ...before, state, loopback: appended(before.loopback, loopback), outgoing: appended(before.outgoing, outgoing) }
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

/** Takes this step at this price. */
export function withHiddenStep(hypothesis: Hypothesis | undefined, kind: HiddenKind, stepCost: number, times = 1): Hypothesis | undefined {
  if (!hypothesis) return undefined
  const hidden = { ...hypothesis.hidden, [kind]: (hypothesis.hidden[kind] ?? 0) + times }
  return { ...hypothesis, hidden, cost: hypothesis.cost + stepCost }
}

/** The messages that wait for the token, as the machine has them: in one of two lines. */
export function sendQueueOf(state: EvsState): List<Body> {
  return state.waiting ? state.urgent : state.queue
}

/** What applications have queued is known only when it is sent. */
export function withSendQueue(state: EvsState, bodies: readonly Body[]): EvsState {
  if (bodies.length === 0 && sendQueueOf(state).size === 0) return state
  const messages = new List(bodies)
  return state.waiting ? { ...state, urgent: messages } : { ...state, queue: messages }
}

/** What waits in both lines is as it was. */
export function withQueuesOf(state: EvsState, { urgent, queue }: EvsState): EvsState {
  return { ...state, urgent, queue }
}

/** A message that is queued and not sent yet: what it says, no packet has told. */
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

/** Whether two ways led to the same. What runs is compared as the machine has it, timers included. */
export function sameHypothesis(a: Hypothesis, b: Hypothesis): boolean {
  return (
    a.taken === b.taken &&
    a.takenEarly.join() === b.takenEarly.join() &&
    same(a.state, b.state) &&
    a.loopback.length === b.loopback.length &&
    a.loopback.every(({ message, after }, i) => after === b.loopback[i]?.after && same(message, b.loopback[i]?.message)) &&
    a.outgoing.length === b.outgoing.length &&
    a.outgoing.every(({ message, to }, i) => to === b.outgoing[i]?.to && same(message, b.outgoing[i]?.message))
  )
}
