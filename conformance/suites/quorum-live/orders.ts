import { tags } from '../../../gen/tags.ts'
import type { Input, Named, NodeId } from '../../../src/core/machine.ts'
import { type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { key, rec, setOf, type Value } from '../../../src/core/value.ts'
import { digestOf } from '../../../src/trace/digest.ts'
import { observeQuorum } from '../quorum/info.ts'
import { votequorumService } from '../quorum/replay-log.ts'

/** A member as it was when the ring was installed. */
export interface RingMember {
  readonly node: Node
  readonly state: NodeState
}

interface SearchState {
  readonly states: readonly NodeState[]
  /** By member, the messages that it has multicast and that are not yet delivered. */
  readonly pending: readonly (readonly unknown[])[]
  /** By member, whether its turn to send is still to come. */
  readonly awaitsTurn: readonly boolean[]
}

/** A search gives up beyond this many states. */
const maxStates = 20_000
const maxLateStates = 4_000

/**
 * The possible outcomes of a ring of these members (`InTurn`), under the abstract membership of the models. Explores every order of the
 * members' turns and deliveries; each message is delivered to all, and a turn may follow deliveries. An outcome has one `formatOutcome`
 * per member. Returns `undefined` if there are too many states.
 */
export function outcomesOf(members: readonly RingMember[]): ReadonlySet<string> | undefined {
  return explore(members, { late: true }, maxLateStates)
}

/** The subset of `outcomesOf` in which all members send before any message is delivered. */
export function promptOutcomesOf(members: readonly RingMember[]): ReadonlySet<string> | undefined {
  return explore(members, {}, maxStates)
}

/** Like `promptOutcomesOf`, but timers may fire before all messages are delivered. In models with `views` they wait until then. */
export function outcomesWithTimers(members: readonly RingMember[]): ReadonlySet<string> | undefined {
  return explore(members, { fires: true }, maxStates)
}

/** Like `outcomesOf`, for members whose services take turns (`Synchronised`). */
export function outcomesWithServices(members: readonly RingMember[]): ReadonlySet<string> | undefined {
  return explore(members, { late: true, serviced: true }, maxLateStates)
}

interface Variant {
  readonly late?: boolean
  readonly fires?: boolean
  readonly serviced?: boolean
}

function explore(
  members: readonly RingMember[],
  { late = false, fires = false, serviced = false }: Variant,
  limit: number,
): ReadonlySet<string> | undefined {
  const ids = members.map(({ node }) => node.self)
  const ring = rec({ rep: ids[0] as NodeId, seq: 0 })
  const install = signalInput({ kind: 'Regular', ring, members: setOf(ids) })
  const begun = members.map(({ node, state }) => step(node, state, install))
  const outcomes = new Set<string>()
  const known = new Set<string>()
  const turn = serviced ? turnOfService : speak
  let first: SearchState = {
    states: begun.map(one => one.state),
    pending: begun.map(one => one.pending),
    awaitsTurn: begun.map(() => true),
  }
  for (const i of late ? [] : members.keys()) first = afterLocalStep(members, first, turn, i)
  const open = [first]
  for (let current = open.pop(); current; current = open.pop()) {
    const { states, pending, awaitsTurn } = current
    const payloads = pending.map(one => one.map(message => key(message as Value)).join())
    const name = `${states.map(one => digestOf(one)).join()} ${payloads.join(';')} ${awaitsTurn.join()}`
    if (known.has(name)) continue
    known.add(name)
    if (known.size > limit) return undefined
    if (pending.every(one => one.length === 0) && !awaitsTurn.includes(true))
      outcomes.add(outcomeOf(members, states, serviced))
    for (const [sender, [payload]] of pending.entries())
      if (payload !== undefined) open.push(afterDelivery(members, current, sender, payload))
    for (const [i, waits] of awaitsTurn.entries()) if (waits) open.push(afterLocalStep(members, current, turn, i))
    for (const [i, [of]] of fires ? states.entries() : [])
      for (const timer of of?.armed ?? []) open.push(afterLocalStep(members, current, { kind: 'timer', timer }, i))
  }
  return outcomes
}

function outcomeOf(members: readonly RingMember[], states: readonly NodeState[], serviced: boolean): string {
  return states
    .map((state, i) => {
      const { node } = members[i] as RingMember
      return formatOutcome(node, serviced ? step(node, state, activate).state : state)
    })
    .join(' | ')
}

const speak = signalInput({ kind: tags.SyncTurn })
const turnOfService = signalInput({ kind: 'Turn', service: votequorumService })
const activate = signalInput({ kind: 'Activate', service: votequorumService })

/** The state after member `i` takes its turn, or one of its timers fires. */
function afterLocalStep(
  members: readonly RingMember[],
  { states, pending, awaitsTurn }: SearchState,
  input: Input,
  i: number,
): SearchState {
  const made = step((members[i] as RingMember).node, states[i] as NodeState, input)
  const payloads = [...(pending[i] as readonly unknown[]), ...made.pending]
  return {
    states: states.with(i, made.state),
    pending: pending.with(i, payloads),
    awaitsTurn: input.kind === 'signal' ? awaitsTurn.with(i, false) : awaitsTurn,
  }
}

/** A node's quorum state, as one line. */
export function formatOutcome(node: Node, state: NodeState): string {
  const { quorate, expected, highest, total, quorum } = observeQuorum(node, state)
  return `${node.self} ${quorate ? 'quorate' : 'not quorate'}, ${total} of ${expected} (${highest}) votes, quorum ${quorum}`
}

function afterDelivery(
  members: readonly RingMember[],
  { states, pending, awaitsTurn }: SearchState,
  sender: number,
  payload: unknown,
): SearchState {
  const from = (members[sender] as RingMember).node.self
  const deliver = signalInput({ kind: 'Deliver', payload: payload as Named, from })
  const made = states.map((state, i) => step((members[i] as RingMember).node, state, deliver))
  return {
    states: made.map(one => one.state),
    pending: pending.map((one, i) => [...(i === sender ? one.slice(1) : one), ...(made[i]?.pending ?? [])]),
    awaitsTurn,
  }
}

function signalInput(signal: Readonly<Record<string, Value>> & { readonly kind: string }): Input {
  return { kind: 'signal', signal: rec(signal) }
}

function step(node: Node, state: NodeState, input: Input): { readonly state: NodeState; readonly pending: unknown[] } {
  const made = nodeStep(node, state, input, input.kind === 'timer' ? { machine: 0 } : {})
  const pending = made.effects.flatMap(({ effect }) =>
    effect.kind === 'emit' && effect.signal.kind === 'Multicast'
      ? [(effect.signal as Named & { payload: unknown }).payload]
      : [],
  )
  return { state: made.state, pending }
}
