import { accessSync, constants, statSync } from 'node:fs'
import path from 'node:path'
import { realSystem } from '../daemon/system.ts'
import type { Cib } from './cib.ts'
import { commandCib } from './command-cib.ts'
import { nodeCib } from './node-cib.ts'
import { type PacemakerOptions, pacemakerCib } from './pacemaker-cib.ts'

interface FindOptions extends PacemakerOptions {
  /** Returns the control socket of a Muster node if the command is Muster's own `crm_ticket`. */
  readonly nodeBehind?: (command: string) => string | undefined
}

/** Resolves the target of tickets at each call: it names a command, or else the state folder of a node, which need not exist yet. */
export function findCib(target: string, options: FindOptions): () => Cib {
  const node = nodeCib(target, realSystem)
  let pacemaker: Cib | undefined
  return () => {
    const found = statSync(target, { throwIfNoEntry: false })
    const command = found?.isDirectory() ? undefined : target.includes('/') ? found && target : findCommand(target)
    if (command === undefined) return node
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
