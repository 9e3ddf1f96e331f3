import { setFlagsFromString } from 'node:v8'
import type { Expecting } from '../../../gen/cluster.ts'
import type { Named } from '../../core/machine.ts'
import type { Service } from '../../runtime/daemon/service.ts'
import { setHeapPolicy } from '../../runtime/host/garbage.ts'

/** What a function must have run before V8 optimises it, in bytes of its code. */
const budgets = { usual: 67_584, idle: 8 * 67_584 } as const
/** Later releases of V8 have no such flag, and print an error. */
const hasBudget = process.versions.node.startsWith('20.')

/**
 * Loads a daemon, and sets V8 up for a process that is mostly idle. Modules survive every collection, so V8 would answer their loading
 * with 16 MiB more for young objects. And it would optimise the handling of an idle ring's tokens and pings, which for minutes costs
 * more than it saves.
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

/** A node that carries the traffic of applications or binds many satellites is not idle: there the larger budget costs a quarter more CPU a message. */
export function optimiseForTraffic(): Service {
  let deliveries = 0
  const delivered = (): void => void (++deliveries === 1000 && setBudget(budgets.usual))
  // Their transitions hold up the ring.
  const expects = (signal: Named): void =>
    void ((signal as Expecting).satellites.size >= 50 && setBudget(budgets.usual))
  return {
    hears: kind =>
      kind === 'CpgDeliver' || kind === 'Adopted' ? delivered : kind === 'Expecting' ? expects : undefined,
  }
}

function setBudget(bytes: number): void {
  if (hasBudget) setFlagsFromString(`--interrupt-budget=${bytes}`)
}
