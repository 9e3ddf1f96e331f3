import { existsSync } from 'node:fs'
import path from 'node:path'
import { machines as generated } from '../../../gen/index.ts'
import { isForModels } from '../../../src/lang/library.ts'
import { movedModules } from '../../../src/spec-loader/earlier-modules.ts'
import { shippedFolder } from '../../../src/spec-loader/load.ts'

/** Whether a stack contains a user's own machine, that is, one that Muster's daemons do not run. */
export function hasUserMachine(machines: readonly { readonly name: string; readonly module: string }[]): boolean {
  const shipped = (module: string) => !isForModels(module) && existsSync(path.join(shippedFolder(), `${module}.mu`))
  return machines.some(
    ({ name, module }) => !Object.hasOwn(generated, name) || !shipped(movedModules.get(module) ?? module),
  )
}
