// This is separate from `load.ts`, so that a daemon does not load the language's front end.

import type { AnyMachine } from '../core/machine.ts'

/** Loads the named machines from gen/. Those that it lacks are omitted. */
export async function generatedMachines(names: readonly string[]): Promise<Map<string, AnyMachine>> {
  try {
    const { machines } = (await import('../../gen/index.ts')) as {
      machines: Readonly<Record<string, () => Promise<AnyMachine>>>
    }
    const found = await Promise.all(names.map(name => (Object.hasOwn(machines, name) ? machines[name]?.() : undefined)))
    return new Map(found.flatMap(one => (one ? [[one.name, one] as const] : [])))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_MODULE_NOT_FOUND') throw error
    return new Map()
  }
}
