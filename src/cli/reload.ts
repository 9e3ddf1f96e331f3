import { ask, controlPath } from '../runtime/control/control.ts'

/** Makes a running node reload its corosync.conf and keys. Exit codes: 0 done, 4 refused or no node answers. */
export async function run({ state }: { readonly state: string }): Promise<number> {
  try {
    await ask(controlPath(state), { do: 'reload' })
    return 0
  } catch (error) {
    process.stderr.write(`muster reload: ${state}: ${(error as Error).message}\n`)
    return 4
  }
}
