import type { QuorumView } from '../../lab/members.ts'
import type { Ring } from '../../lab/ring.ts'

/** The result of one attempt to reproduce a finding: whether it was reproduced, and a description of the observation. */
export interface Attempt {
  readonly shown: boolean
  readonly said: string
}

/** A behaviour of corosync that the models predict, and a way to reproduce it on real nodes. */
export interface Finding {
  readonly name: string
  /** Whether every attempt must reproduce it. Other findings depend on how fast rings form. */
  readonly always: boolean
  readonly play: (token: number) => Promise<Attempt>
}

/** Starts these nodes, runs `play`, and closes the ring in any case. */
export async function on<T>(ring: Ring, nodes: readonly number[], play: () => Promise<T>): Promise<T> {
  try {
    for (const node of nodes) ring.of(node).start()
    return await play()
  } finally {
    await ring.close()
  }
}

/** Formats each node's quorum (`+` or `-`), total votes and expected votes. */
export function votesOf(seen: ReadonlyMap<number, QuorumView>): string {
  const all = [...seen].sort(([a], [b]) => a - b)
  return all.map(([node, one]) => `${node}${one.quorate ? '+' : '-'} ${one.total} of ${one.expected}`).join(', ')
}
