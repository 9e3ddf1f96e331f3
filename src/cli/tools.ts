import { existsSync } from 'node:fs'
import path from 'node:path'
import { controlPath } from '../runtime/control/control.ts'
import { systemFolders } from '../runtime/control/state-folder.ts'
import {
  byDpkg,
  byRenaming,
  installWrappers,
  originalOf,
  removeWrappers,
  wrappedTools,
} from '../runtime/pacemaker-tools/installation.ts'
import { isWrapper } from '../runtime/resources/agents/tool-folder.ts'
import { refuse } from './shared/refuse.ts'

interface ToolsOptions {
  readonly install?: boolean
  readonly remove?: boolean
  readonly folder: string
  readonly state?: string
}

/** Installs or removes the wrappers, and lists the state of each tool in the folder. */
export async function run({
  install,
  remove,
  folder: given,
  state = systemFolders.node,
}: ToolsOptions): Promise<number> {
  const folder = path.resolve(given)
  if (!existsSync(folder)) return refuse(`there is no folder ${folder}`)
  const isPackaged = folder === '/usr/sbin' && existsSync('/usr/bin/dpkg-divert') && existsSync('/var/lib/dpkg/status')
  const diverter = isPackaged ? byDpkg : byRenaming
  try {
    if (install) installWrappers(folder, path.resolve(controlPath(state)), diverter)
    if (remove) removeWrappers(folder, diverter)
  } catch (error) {
    return refuse(`cannot change ${folder}: ${(error as Error).message.trim()}`)
  }
  const files = wrappedTools.map(tool => path.join(folder, tool))
  const width = Math.max(...files.map(file => file.length))
  for (const file of files) process.stdout.write(`${file.padEnd(width)}  ${stateOf(file)}\n`)
  if (install && !existsSync(path.join(folder, 'crm_diff')))
    process.stderr.write("muster: warning: pcs and crmsh also need crm_diff, from Pacemaker's command-line tools\n")
  return 0
}

function stateOf(file: string): string {
  if (!isWrapper(file)) return existsSync(file) ? 'not wrapped' : 'not installed'
  return existsSync(originalOf(file)) ? `wrapped; the original is ${originalOf(file)}` : 'wrapped; there is no original'
}
