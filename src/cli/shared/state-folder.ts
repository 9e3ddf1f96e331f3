import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { controlPath } from '../../runtime/control/control.ts'

/** Where nodes keep their state unless they are told otherwise. */
const usual = '.muster'

/** The state folder that is meant without `--state`: that of the one node below `.muster`; or what to say. */
export function stateFolder(): { readonly state: string } | { readonly wrong: string } {
  const found = existsSync(usual)
    ? readdirSync(usual)
        .map(name => path.join(usual, name))
        .filter(folder => existsSync(controlPath(folder)))
        .sort()
    : []
  const [state] = found
  if (state !== undefined && found.length === 1) return { state }
  const which = found.length === 0 ? `there is no node in ${usual}` : `found ${found.join(', ')}`
  return { wrong: `${which}: select a node with --state FOLDER` }
}
