import type { SampleResult } from './finding.ts'
import type { Voters } from './model.ts'
import type { ConfLimits, Result } from './search.ts'

/** With more nodes, a minute of search covers little. */
export const manyNodes = 16
const sampleSize = 4

/** Whether the user set a limit, which then replaces the default budgets. */
export function isLimited({ maxStates, maxWork, maxSeconds }: Partial<ConfLimits>): boolean {
  return [maxStates, maxWork, maxSeconds].some(one => one !== undefined)
}

export function isManyNodes({ nodes }: Voters, limits: Partial<ConfLimits>): boolean {
  return nodes.length > manyNodes && !isLimited(limits)
}

/**
 * A cluster of four or five nodes with the same options and parity. Returns `undefined` if that is no smaller, if votes are unequal,
 * or if an option names particular nodes or a number of votes.
 */
export function sampleOf({ nodes, quorum }: Voters): Voters | undefined {
  const { expectedVotes, autoTieBreakerNode, device } = quorum
  const some = nodes.slice(0, sampleSize + (nodes.length % 2))
  const isSpecial = expectedVotes !== undefined || Array.isArray(autoTieBreakerNode) || (device?.votes ?? 1) !== 1
  const hasEqualVotes = nodes.every(({ votes }) => votes === nodes[0]?.votes)
  return hasEqualVotes && !isSpecial && some.length < nodes.length ? { nodes: some, quorum } : undefined
}

export function sampleResult({ nodes }: Voters, { explored: { proved, findings } }: Result): SampleResult {
  const grave = findings.filter(one => one.severity !== 'note')
  return { nodes: nodes.length, proved, violated: grave.map(one => one.property) }
}
