import { ask, controlPath } from '../runtime/control/control.ts'
import { asLines, type OutputOptions, printResult } from './shared/output.ts'

/** Makes a running node or ticket member reload its configuration and keys. Exit codes: 0 done, 4 refused or no node answers. */
export async function run({ state, ...output }: OutputOptions & { readonly state: string }): Promise<number> {
  try {
    const { notes = [] } = (await ask(controlPath(state), { do: 'reload' })) as { readonly notes?: readonly string[] }
    printResult(output, { done: true, changed: true, notes }, asLines(notes))
    return 0
  } catch (error) {
    process.stderr.write(`muster reload: ${state}: ${(error as Error).message}\n`)
    return 4
  }
}
