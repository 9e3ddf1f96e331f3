import type { Named } from '../../core/machine.ts'
import type { NodeStep } from '../../core/stack.ts'
import type { Listener } from '../groups/listeners.ts'

/** Counts a node's steps, tokens and selected signals for the metrics. */
export interface Tally extends Listener {
  /** Counts a step. Its signals are counted through `Listener`. */
  readonly observe: (step: NodeStep) => void
  readonly counts: () => TallyCounts
}

export interface TallyCounts {
  readonly steps: number
  /** Tokens accepted, one for each rotation. */
  readonly tokens: number
  /** Messages of the ring that were handed to services, in its order. */
  readonly deliveries: number
  /** Rings that were installed. */
  readonly rings: number
  readonly gathers: number
  /** Changes from quorate to not, or back. */
  readonly quorumChanges: number
}

export function createTally(): Tally {
  const counts = { steps: 0, tokens: 0, deliveries: 0, rings: 0, gathers: 0, quorumChanges: 0 }
  let quorate = false
  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    Deliver: () => counts.deliveries++,
    Regular: () => counts.rings++,
    GatherEntered: () => counts.gathers++,
    QuorumChanged: signal => {
      const now = (signal as unknown as { readonly quorate: boolean }).quorate
      if (now !== quorate) counts.quorumChanges++
      quorate = now
    },
  }
  return {
    observe: ({ parts }) => {
      counts.steps++
      const first = parts[0]
      if (first?.input.kind === 'message' && first.input.message.kind === 'Token' && !first.refused) counts.tokens++
    },
    handlerFor: kind => handlers[kind],
    counts: () => ({ ...counts }),
  }
}
