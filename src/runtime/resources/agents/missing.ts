import { findFenceAgent } from './fence-agent.ts'
import { findOcf } from './ocf.ts'
import type { Operation } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import { findLsb } from './services.ts'
import { shippedAgent } from './shipped.ts'
import { whyNoUnit } from './unit-names.ts'

export type Agent = Pick<Operation, 'standard' | 'provider' | 'type'>

/** Explains why an agent cannot run on this node. Of a systemd unit, only the name is checked. */
export function whyMissing({ standard, provider, type }: Agent, paths: AgentPaths): string | undefined {
  if (shippedAgent(standard, provider, type)) return undefined
  const why = (found: object): string | undefined => ('why' in found ? String(found.why) : undefined)
  if (standard === 'ocf') return why(findOcf(provider, type, paths))
  if (standard === 'lsb') return why(findLsb(type, paths))
  if (standard === 'systemd' || (standard === 'service' && 'why' in findLsb(type, paths) && !type.startsWith('/')))
    return whyNoUnit(type)
  return standard === 'stonith' ? why(findFenceAgent(type, paths)) : undefined
}
