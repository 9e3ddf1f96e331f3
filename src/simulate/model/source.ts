import {
  type Action,
  type Drift,
  type Fault,
  linkOf,
  type MessageFault,
  type TimedAction,
  type Transmission,
} from '../fault.ts'
import type { Sim } from '../sim.ts'

/** Advances time to `until`, or to the instant by which the nodes have taken `steps` more steps. */
export interface Wait {
  readonly kind: 'wait'
  readonly until: number
  readonly steps?: number
}

/** Supplies the faults of one run. Without faults, every message has the same short latency. */
export interface FaultSource {
  readonly drifts: readonly Drift[]
  readonly actions: (sim: Sim) => Iterable<Action | Wait>
  readonly messageFault: (transmission: Transmission) => MessageFault | undefined
}

/** Replays exactly these faults. */
export function scriptedFaults(faults: readonly Fault[]): FaultSource {
  const drifts: Drift[] = []
  const acts: TimedAction[] = []
  const messageFaults = new Map<string, MessageFault[]>()
  for (const fault of faults) {
    if (fault.kind === 'drift') drifts.push(fault)
    else if (!('message' in fault)) acts.push(fault)
    else if (!messageFaults.get(linkOf(fault))?.push(fault)) messageFaults.set(linkOf(fault), [fault])
  }
  return {
    drifts,
    actions: () => acts.flatMap(act => [{ kind: 'wait', until: act.at } as const, act]),
    messageFault: transmission => {
      const waiting = messageFaults.get(linkOf(transmission))
      const next = waiting?.[0]
      if (!next || next.at > transmission.at || (next.at === transmission.at && next.nth > transmission.nth))
        return undefined
      waiting.shift()
      return { ...next, ...transmission }
    },
  }
}
