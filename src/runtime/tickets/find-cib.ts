import { accessSync, constants, existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import path from 'node:path'
import { realSystem } from '../daemon/system.ts'
import { isWrapper, originalOf } from '../resources/tools/installation.ts'
import type { Cib } from './cib.ts'
import { commandCib } from './command-cib.ts'
import { nodeCib } from './node-cib.ts'
import { type PacemakerOptions, pacemakerCib } from './pacemaker-cib.ts'

/** What `--cib` names at the time of each call: a command, or else the state folder of a node, which need not exist yet. */
export function findCib(target: string, options: PacemakerOptions): () => Cib {
  const node = nodeCib(target, realSystem)
  let pacemaker: Cib | undefined
  return () => {
    const found = statSync(target, { throwIfNoEntry: false })
    const command = found?.isDirectory() ? undefined : target.includes('/') ? found && target : findCommand(target)
    if (command === undefined) return node
    const socket = nodeBehind(command)
    if (socket !== undefined) return nodeCib(path.dirname(socket), realSystem, socket)
    const beside = (name: string): boolean => isExecutable(path.join(path.dirname(command), name))
    if (path.basename(command) !== 'crm_ticket' || !['cibadmin', 'crmadmin'].every(beside))
      return commandCib(command, options.name)
    pacemaker ??= pacemakerCib(path.resolve(command), options)
    return pacemaker
  }
}

/**
 * After `muster tools --install`, `crm_ticket` is a wrapper that cannot write a lease. This is the socket of its node, unless that node
 * is not running and the wrapper hands calls to Pacemaker's own program.
 */
function nodeBehind(command: string): string | undefined {
  const file = realpathSync(command)
  if (process.env.CIB_file || !isWrapper(file)) return undefined
  const socket = /wrapper\.js' '((?:[^']|'\\'')*)' /.exec(readFileSync(file, 'utf8'))?.[1]?.replaceAll("'\\''", "'")
  return socket !== undefined && (existsSync(socket) || !existsSync(originalOf(file))) ? socket : undefined
}

/** In `PATH`. */
export function findCommand(name: string): string | undefined {
  return (process.env.PATH ?? '')
    .split(path.delimiter)
    .map(folder => path.join(folder, name))
    .find(isExecutable)
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK)
    return statSync(file).isFile()
  } catch {
    return false
  }
}
