import type { CommitToken, Join, MergeDetect } from '../../../gen/totem/evs/messages.ts'
import type { Named } from '../../../src/core/machine.ts'
import { same } from '../../../src/core/value.ts'
import { type Hypothesis, type Shadow, started, step } from './shadow.ts'

/** A node starts one number above the ring it had stored, and the ring that it then forms is four above that. */
const fromStored = 5
/** An upper bound on the steps until the token of a single-node ring is held. */
const maxSteps = 200
/** knet may have let through this many of the last messages that arrived while the node was alone. */
const maxEarly = 12

/**
 * knet sends nothing while no link is up, so a starting or isolated node forms a single-node ring that is not captured. Returns its
 * possible states on that ring, if `sent` can be its first packet from there.
 */
export function onOwnRing(shadow: Shadow, before: Hypothesis, sent: Named, arrivalCount: number): Hypothesis[] {
  const seq = ownSeq(shadow, sent)
  if (seq < fromStored || seq <= before.state.stored) return []
  let current = started(shadow, before, seq - fromStored, arrivalCount)
  for (let i = 0; current?.loopback[0] && i < maxSteps; i++) {
    const input = { kind: 'message', message: current.loopback[0].message, from: shadow.self } as const
    current = step(shadow, { ...current, loopback: current.loopback.slice(1) }, input, arrivalCount)
  }
  if (!current) return []
  const alone = { ...current, outgoing: [], uncaptured: 0, ordinalKnown: false }
  const length = Math.min(maxEarly, arrivalCount - before.taken) + 1
  return Array.from({ length }, (_, early) => ({ ...alone, taken: arrivalCount - early }))
}

/** Takes the number of messages that a node sent on its single-node ring from its entry in the next commit token. */
export function withOwnMessages({ self }: Shadow, before: Hypothesis, sent: Named): Hypothesis {
  const { state } = before
  if (sent.kind !== 'CommitToken' || state.members.size !== 1 || state.phase === 'Recovery') return before
  const { members, entries } = sent as unknown as CommitToken
  const mine = [...entries][[...members].indexOf(self)]
  if (!mine || !same(mine.oldRing, state.oldRing) || mine.aru <= state.aru) return before
  const { aru } = mine
  const counts = { aru, high: aru, delivered: aru, released: aru, oldAru: aru, oldHigh: aru }
  return { ...before, ordinalKnown: false, state: { ...state, ...counts } }
}

/** 0 if the packet names no ring that could be the sender's own. */
function ownSeq({ self }: Shadow, sent: Named): number {
  if (sent.kind === 'Join') return (sent as unknown as Join).ringSeq
  if (sent.kind !== 'MergeDetect') return 0
  const { ring } = sent as unknown as MergeDetect
  return ring.rep === self ? ring.seq : 0
}
