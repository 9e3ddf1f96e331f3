import { type Act, type Deed, type Drift, type Fault, linkOf, type Mishap, type Sending } from '../fault.ts'
import type { Sim } from '../sim.ts'

/** Time passes up to `until`, or up to the instant by which the nodes have taken so many more steps. */
export interface Wait {
  readonly kind: 'wait'
  readonly until: number
  readonly steps?: number
}

/** Where the faults of one run come from. Without any, every message takes the same short time. */
export interface FaultSource {
  readonly drifts: readonly Drift[]
  readonly deeds: (sim: Sim) => Iterable<Deed | Wait>
  readonly mishap: (sending: Sending) => Mishap | undefined
}

/** These faults and no others. */
export function scripted(faults: readonly Fault[]): FaultSource {
  const drifts: Drift[] = []
  const acts: Act[] = []
  const mishaps = new Map<string, Mishap[]>()
  for (const fault of faults) {
    if (fault.kind === 'drift') drifts.push(fault)
    else if (!('message' in fault)) acts.push(fault)
    else if (!mishaps.get(linkOf(fault))?.push(fault)) mishaps.set(linkOf(fault), [fault])
  }
  return {
    drifts,
    deeds: () => acts.flatMap(act => [{ kind: 'wait', until: act.at } as const, act]),
    mishap: sending => {
      const waiting = mishaps.get(linkOf(sending))
      const next = waiting?.[0]
      if (!next || next.at > sending.at || (next.at === sending.at && next.nth > sending.nth)) return undefined
      waiting.shift()
      return { ...next, ...sending }
    },
  }
}
