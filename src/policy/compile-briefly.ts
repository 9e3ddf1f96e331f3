import { setFlagsFromString } from 'node:v8'

/**
 * For a process that decides and ends. The engine is hundreds of small functions, each hot for a moment: with the usual inlining V8
 * spends as long compiling them as running them, and is done when their stage is over. Nearly all that they make is garbage at once, so
 * the room for young objects may grow early.
 */
export function compileBriefly(): void {
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=100')
  setFlagsFromString('--semi-space-growth-factor=16')
}
