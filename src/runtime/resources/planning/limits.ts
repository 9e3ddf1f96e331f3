import { longestPlan } from '../../../../gen/cluster/planner/workload.ts'
import type { EvsConfig } from '../../../../gen/totem/evs.ts'
import type { Node } from '../../../core/stack.ts'

/** Times for one plan, in milliseconds. */
export interface PlanLimits {
  /** It may hold up the token for this long. If every member does so in turn, half of the token timeout remains. */
  readonly inline: number
  /** A change of the CIB gets a warning beyond this time. */
  readonly warned: number
  readonly refused: number
}

const maxInlineMs = 500

export function planLimitsOf({ stack: { machines }, contexts }: Node): PlanLimits {
  const evs = contexts[machines.findIndex(one => one.name === 'Evs')]?.config
  const { token, consensus, peers } = evs as Required<EvsConfig>
  const hasWatchdog = machines.some(one => one.name === 'Watchdog')
  return {
    inline: Math.min(maxInlineMs, token / (2 * peers.size)),
    warned: token,
    refused: longestPlan(token, consensus, hasWatchdog),
  }
}
