import { ask, controlPath } from '../runtime/control/control.ts'

/** Makes a running node or ticket member reload its configuration and keys. Exit codes: 0 done, 4 refused or no node answers. */
export async function run({ state }: { readonly state: string }): Promise<number> {
  try {
    const { notes = [] } = (await ask(controlPath(state), { do: 'reload' })) as { readonly notes?: readonly string[] }
    for (const note of notes) process.stdout.write(`${note}\n`)
    return 0
  } catch (error) {
    process.stderr.write(`muster reload: ${state}: ${(error as Error).message}\n`)
    return 4
  }
}
