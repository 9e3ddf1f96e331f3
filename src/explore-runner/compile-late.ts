import { setFlagsFromString } from 'node:v8'
import type { SearchOptions } from '../explore/search/search.ts'

/** The bytes of bytecode that a function executes before V8 optimises it: eight times the default. */
const budget = 540_672
/** Later releases of V8 reject this flag with an error message. They count calls, and have a cheaper intermediate compiler. */
const hasBudget = process.versions.node.startsWith('20.')

/**
 * Delays V8's optimising compiler. A search runs each reducer a few thousand times, and optimising the reducers costs more CPU time
 * than the whole search. Kernels are WebAssembly, or reach any budget within milliseconds. JavaScript kernels are called again every
 * few thousand states, so on-stack replacement (`--use-osr`) comes too late to help them.
 */
export function compileLate(kernels: SearchOptions['expand']): void {
  if (hasBudget) setFlagsFromString(`--interrupt-budget=${budget}`)
  setFlagsFromString(kernels === 'javascript' ? '--no-use-osr' : '--use-osr')
}
