import { setFlagsFromString } from 'node:v8'

/** Eight times the usual: what a function must have run before V8 optimises it, in bytes of its code. */
const budget = 540_672
/** Later releases of V8 have no such flag, and print an error. */
const hasBudget = process.versions.node.startsWith('20.')

/**
 * Loads a daemon, and sets V8 up for a process that is mostly idle. Modules survive every collection, so V8 would answer their loading
 * with 16 MiB more for young objects. And it would optimise the handling of an idle ring's tokens and pings, which for minutes costs
 * more than it saves; what is really busy reaches the larger budget within milliseconds.
 */
export async function loadFrugally<T>(load: () => Promise<T>): Promise<T> {
  if (hasBudget) setFlagsFromString(`--interrupt-budget=${budget}`)
  setFlagsFromString('--semi-space-growth-factor=1')
  try {
    return await load()
  } finally {
    setFlagsFromString('--semi-space-growth-factor=2')
  }
}
