import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { earlierSatelliteFolders } from '../earlier/folders.ts'
import { controlPath } from './control.ts'

/** The state folders of installed daemons, as in their systemd units. */
export const systemFolders = { node: '/var/lib/muster', ticket: '/var/lib/muster-ticket' } as const
export type DaemonKind = keyof typeof systemFolders

/** Where a daemon with `--config` and without `--state` keeps its state. */
const local = '.muster'

/** The existing folders of an installed daemon of this kind. A satellite has those of a node, or one of an earlier release. */
export function installedFolders(kind: DaemonKind): readonly string[] {
  return [systemFolders[kind], ...(kind === 'node' ? earlierSatelliteFolders() : [])].filter(one => existsSync(one))
}

/**
 * Finds the state folder for a command without `--state`: that of the only daemon below `.muster`, or else that of the first installed
 * daemon of these kinds. Otherwise returns an error message.
 */
export function stateFolder(kinds: readonly DaemonKind[]): { readonly state: string } | { readonly wrong: string } {
  const found = (existsSync(local) ? readdirSync(local) : [])
    .map(name => path.join(local, name))
    .filter(folder => existsSync(controlPath(folder)))
    .sort()
  const installed = kinds.map(kind => systemFolders[kind])
  // A folder counts without its socket too, so that a user without access to it gets a permission error.
  const present = kinds.flatMap(installedFolders)
  const state = found[0] ?? present.find(folder => existsSync(controlPath(folder))) ?? present[0]
  if (state !== undefined && found.length <= 1) return { state }
  const which =
    found.length > 1 ? `found ${found.join(', ')}` : `there is no node in ${[local, ...installed].join(' or ')}`
  return { wrong: `${which}: select a node with --state FOLDER` }
}
