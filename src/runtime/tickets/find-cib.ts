import { accessSync, constants, existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { systemFolders } from '../control/state-folder.ts'
import { realSystem } from '../daemon/system.ts'
import type { Cib } from './cib.ts'
import { commandCib } from './command-cib.ts'
import { nodeCib } from './node-cib.ts'
import { type PacemakerOptions, pacemakerCib } from './pacemaker-cib.ts'

interface FindOptions extends PacemakerOptions {
  /** Returns the control socket of a Muster node if the command is Muster's own `crm_ticket`. */
  readonly nodeBehind?: (command: string) => string | undefined
}

/**
 * The target of a member that names none: the installed Muster node if it has ever run, and otherwise Pacemaker's tool. If there is
 * neither, the member waits for that node.
 */
export function installedTarget(): string {
  const hasNode = existsSync(path.join(systemFolders.node, 'tools'))
  return (hasNode ? undefined : findCommand('crm_ticket')) ?? systemFolders.node
}

/** Resolves the target of tickets at each call: it names a command, or else the state folder of a node, which need not exist yet. */
export function findCib(targetOf: () => string, options: FindOptions): () => Cib {
  let pacemaker: Cib | undefined
  return () => {
    const target = targetOf()
    const found = statSync(target, { throwIfNoEntry: false })
    const command = found?.isDirectory() ? undefined : target.includes('/') ? found && target : findCommand(target)
    if (command === undefined) return nodeCib(target, realSystem)
    const socket = options.nodeBehind?.(command)
    if (socket !== undefined) return nodeCib(path.dirname(socket), realSystem, socket)
    const beside = (name: string): boolean => isExecutable(path.join(path.dirname(command), name))
    if (path.basename(command) !== 'crm_ticket' || !['cibadmin', 'crmadmin'].every(beside))
      return commandCib(command, options.name)
    pacemaker ??= pacemakerCib(path.resolve(command), options)
    return pacemaker
  }
}

/** Searches `PATH`. */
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
