import { setFlagsFromString } from 'node:v8'
import type { SatellitesExpected } from '../../../gen/cluster/messages.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../core/machine.ts'
import type { Service } from '../../runtime/daemon/service.ts'
import { setHeapPolicy } from '../../runtime/host/heap.ts'

/** V8's interrupt budget: the bytes of bytecode that a function executes before it is considered for optimisation. */
const budgets = { usual: 67_584, idle: 8 * 67_584 } as const
/** Later releases of V8 have no such flag, and print an error. */
const hasBudget = process.versions.node.startsWith('20.')

/**
 * Loads a daemon, and tunes V8 for a mostly idle process. Modules survive every collection, so loading them would grow the young
 * generation by 16 MiB. V8 would also optimise the handling of an idle ring's tokens and pings, which for minutes costs more than it
 * saves.
 */
export async function loadFrugally<T>(load: () => Promise<T>): Promise<T> {
  setBudget(budgets.idle)
  setFlagsFromString('--semi-space-growth-factor=1')
  try {
    return await load()
  } finally {
    setHeapPolicy('usual')
  }
}

/** Restores the usual budget on a node with much traffic or many satellites, where the idle budget costs 25% more CPU per message. */
export function optimiseForTraffic(): Service {
  let deliveries = 0
  const delivered = (): void => void (++deliveries === 1000 && setBudget(budgets.usual))
  // With this many satellites, computing a transition delays the ring.
  const expects = (signal: Named): void =>
    void ((signal as SatellitesExpected).satellites.size >= 50 && setBudget(budgets.usual))
  return {
    handlerFor: kind =>
      kind === 'CpgDeliver' || kind === 'Adopted' ? delivered : kind === tags.SatellitesExpected ? expects : undefined,
  }
}

function setBudget(bytes: number): void {
  if (hasBudget) setFlagsFromString(`--interrupt-budget=${bytes}`)
}
