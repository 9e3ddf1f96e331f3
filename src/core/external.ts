import { Breach } from './machine.ts'

/**
 * The implementations of the functions that specs declare `extern`, which work on data that is opaque to the machines. They must be
 * pure and registered before the first step. Calling one that is not registered is a runtime error in the spec.
 */
const provided = new Map<string, (...args: never[]) => unknown>()

/** Registers extern functions by `module.name`. A later registration replaces an earlier one. */
export function provide(functions: Readonly<Record<string, (...args: never[]) => unknown>>): void {
  for (const [name, run] of Object.entries(functions)) provided.set(name, run)
}

export function isProvided(name: string): boolean {
  return providerOf(name) !== undefined
}

/** In a user's project, the library's modules have the prefix `muster/`. */
function providerOf(name: string) {
  return provided.get(name) ?? provided.get(name.replace(/^muster\//, ''))
}

/** The runtime error of an extern function without an implementation. */
export const notProvided = 'this extern function is not implemented here'

/** Calls an extern function. */
export function external<T>(name: string, ...args: readonly unknown[]): T {
  const run = providerOf(name)
  if (!run) throw new Breach(name, notProvided)
  return run(...(args as never[])) as T
}
