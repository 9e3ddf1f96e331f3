import type { Named, NodeId } from '../core/machine.ts'
import type { NodeStep } from '../core/stack.ts'
import { rec, setOf } from '../core/value.ts'
import { type RoundRules, round, speak } from '../core/views.ts'
import { outputSignals, signalOf } from '../runtime/host/signals.ts'
import type { ViewSignals } from '../runtime/model/ring-views.ts'

/** An abstract membership service. Connected nodes share a view, and receive the same multicasts in the same order. */
export interface Membership {
  /** Installs a new view in each connected component that differs from the last view of its members. */
  readonly settle: () => void
  /** A node went down. */
  readonly gone: (node: NodeId) => void
  /** Collects the signals that a node emitted in its current step. */
  readonly emitted: (node: NodeId, step: NodeStep) => void
  /** Delivers the multicasts that were sent outside a round. No node may be in a step. */
  readonly pass: () => void
}

interface MembershipOptions {
  readonly signals: ViewSignals
  /** Ascending. */
  readonly nodes: readonly NodeId[]
  readonly up: (node: NodeId) => boolean
  readonly connected: (a: NodeId, b: NodeId) => boolean
  readonly signal: (node: NodeId, signal: Named) => void
  /** Whether a node handles a signal. A node that does not handle the signal for turns gets no turn. */
  readonly handles: (node: NodeId, signal: string) => boolean
}

export function membership(options: MembershipOptions): Membership {
  const { signals, nodes, up, connected, signal: send, handles } = options
  const views = new Map<NodeId, readonly NodeId[]>()
  // The hosts hold the states. A round only needs the signals that each step emitted.
  const states = new Map<NodeId, undefined>()
  const waiting: { readonly node: NodeId; readonly signals: readonly Named[] }[] = []
  let collected: Named[] | undefined

  function step(node: NodeId, signal: Named) {
    const emitted: Named[] = []
    collected = emitted
    if (up(node)) send(node, signal)
    collected = undefined
    return { state: undefined, signals: emitted }
  }

  const rules: RoundRules<undefined> = {
    install: (node, _, members) => step(node, signalOf(signals.installed, [ringOf(members), setOf(members)])),
    turn: node => {
      const { turns } = signals
      return turns && handles(node, turns.name) ? step(node, signalOf(turns, [])) : undefined
    },
    deliver: (node, _, payload, from) => step(node, signalOf(signals.deliver, [payload, from])),
    multicast: signal =>
      signal.kind === signals.multicast.name ? (signal as unknown as { payload: unknown }).payload : undefined,
    left: () => undefined,
  }
  const settled = (done: true | undefined) => {
    if (!done) throw new Error('livelock: the members keep answering each other')
  }

  return {
    settle: () => {
      for (const members of components(nodes.filter(up), connected)) {
        const name = members.join()
        if (members.every(node => views.get(node)?.join() === name)) continue
        for (const node of members) views.set(node, members)
        settled(round(members, states, rules))
      }
    },
    gone: node => void views.delete(node),
    emitted: (node, step) => {
      const signals = outputSignals(step)
      if (collected) collected.push(...signals)
      else if (signals.length > 0) waiting.push({ node, signals })
    },
    pass: () => {
      for (const { node, signals } of waiting.splice(0))
        settled(speak(node, { state: undefined, signals }, views.get(node) ?? [], states, rules))
    },
  }
}

function ringOf(members: readonly NodeId[]) {
  return rec({ rep: members[0] as NodeId, seq: 0 })
}

/** Returns the connected components, ordered by their lowest nodes. */
function components(nodes: readonly NodeId[], connected: (a: NodeId, b: NodeId) => boolean): NodeId[][] {
  const left = new Set(nodes)
  return nodes.flatMap(first => {
    if (!left.delete(first)) return []
    const members = [first]
    for (const one of members)
      for (const other of [...left]) if (connected(one, other) && left.delete(other)) members.push(other)
    return [members.sort((a, b) => a - b)]
  })
}
