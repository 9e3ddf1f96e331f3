import type { Few } from './finding.ts'
import type { Voters } from './model.ts'
import type { ConfLimits, Result } from './search.ts'

/** Of more nodes little can be looked at in a minute. */
export const many = 16
const few = 4

/** Whoever gives a limit wants to know as much as it allows. */
export function isLimited({ maxStates, maxWork, maxSeconds }: Partial<ConfLimits>): boolean {
  return [maxStates, maxWork, maxSeconds].some(one => one !== undefined)
}

export function isManyNodes({ nodes }: Voters, limits: Partial<ConfLimits>): boolean {
  return nodes.length > many && !isLimited(limits)
}

/** An odd number of nodes stays odd. `undefined` where an option speaks of certain nodes, or of a number of votes. */
export function fewOf({ nodes, quorum }: Voters): Voters | undefined {
  const { expectedVotes, autoTieBreakerNode, device } = quorum
  const some = nodes.slice(0, few + (nodes.length % 2))
  const isSpecial = expectedVotes !== undefined || Array.isArray(autoTieBreakerNode) || (device?.votes ?? 1) !== 1
  const isAlike = nodes.every(({ votes }) => votes === nodes[0]?.votes)
  return isAlike && !isSpecial && some.length < nodes.length ? { nodes: some, quorum } : undefined
}

export function toldOfFew({ nodes }: Voters, { explored: { proved, findings } }: Result): Few {
  const grave = findings.filter(one => one.severity !== 'note')
  return { nodes: nodes.length, proved, violated: grave.map(one => one.property) }
}
