import type { Node } from '../../core/stack.ts'

interface Timeouts {
  readonly token: number
  readonly consensus: number
}

function timeoutsOf({ stack, contexts }: Node): Timeouts | undefined {
  return contexts[stack.machines.findIndex(one => one.name === 'Evs')]?.config as Timeouts | undefined
}

/** The time that a request may take on a stable ring, in milliseconds. */
export const stableRingMs = 15_000

/** The time that it may take if members save or plan slowly. */
export const slowMembersMs = 180_000

/** The loss of a node takes the token timeout to detect, and the consensus timeout to agree on. */
export function ringChangeMs(node: Node): number {
  const totem = timeoutsOf(node)
  return totem ? totem.token + totem.consensus : 0
}

/** How long a request waits for the ring, in milliseconds. Another node may be lost while the ring changes. */
export function patienceOf(node: Node): number {
  return stableRingMs + 2 * ringChangeMs(node)
}
