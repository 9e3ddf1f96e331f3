import { setFlagsFromString } from 'node:v8'
import type { SearchOptions } from '../explore/search/search.ts'

/** JavaScript kernels are called again every few thousand states, so on-stack replacement comes too late to help them. */
export function compileLate(kernels: SearchOptions['expand']): void {
  setFlagsFromString(kernels === 'javascript' ? '--no-use-osr' : '--use-osr')
}
