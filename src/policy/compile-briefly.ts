import { setFlagsFromString } from 'node:v8'

/**
 * Tunes V8 for a process that schedules once and exits. The scheduler has hundreds of small functions that are each hot only briefly,
 * so with the default inlining V8 spends as long compiling them as running them. Most of their allocations are short-lived, so the
 * young generation may grow early.
 */
export function compileBriefly(): void {
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=100')
  setFlagsFromString('--semi-space-growth-factor=16')
}
