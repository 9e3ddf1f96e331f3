import { existsSync, rmSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { controlPath } from '../runtime/control/control.ts'
import { systemFolders } from '../runtime/control/state-folder.ts'
import { runNow } from '../runtime/host/file-work.ts'
import { realFiles } from '../runtime/host/files.ts'
import {
  byDpkg,
  byRenaming,
  installWrappers,
  originalOf,
  removeWrappers,
  wrappedTools,
} from '../runtime/pacemaker-tools/installation.ts'
import { pacemakersCib } from '../runtime/pacemaker-tools/queries.ts'
import { hasStandIn, installStandIn, removeStandIn, standInUnit } from '../runtime/pacemaker-tools/stand-in-unit.ts'
import { isWrapper } from '../runtime/resources/agents/tool-folder.ts'
import { checkpointLink, checkpointOf } from '../runtime/resources/cib/checkpoints.ts'
import { cibIn, nodeAt } from './shared/live.ts'
import { asLines, type OutputOptions, printResult } from './shared/output.ts'
import { refuse } from './shared/refuse.ts'

interface ToolsOptions extends OutputOptions {
  readonly folder: string
  readonly state?: string
}

const systemFolder = '/usr/sbin'

/** Prints the state of each tool in the folder. */
export function list(options: ToolsOptions): Promise<number> {
  return listAfter(options, () => {})
}

export async function install(options: ToolsOptions): Promise<number> {
  const { state = systemFolders.node } = options
  const code = await listAfter(options, async (folder, diverter) => {
    installWrappers(folder, path.resolve(controlPath(state)), diverter)
    if (folder === systemFolder) await prepareShells(state)
  })
  if (code === 0 && !existsSync(path.join(options.folder, 'crm_diff')))
    process.stderr.write("muster: warning: pcs and crmsh also need crm_diff, from Pacemaker's command-line tools\n")
  return code
}

export function remove(options: ToolsOptions): Promise<number> {
  const { state = systemFolders.node } = options
  return listAfter(options, (folder, diverter) => {
    removeWrappers(folder, diverter)
    if (folder !== systemFolder) return
    removeStandIn()
    rmSync(path.join(state, checkpointLink), { force: true })
  })
}

async function listAfter(
  options: ToolsOptions,
  change: (folder: string, diverter: typeof byDpkg) => Promise<void> | void,
): Promise<number> {
  const folder = path.resolve(options.folder)
  if (!existsSync(folder)) return refuse(`there is no folder ${folder}`)
  const isSystem = folder === systemFolder
  const isPackaged = isSystem && existsSync('/usr/bin/dpkg-divert') && existsSync('/var/lib/dpkg/status')
  const files = wrappedTools.map(tool => path.join(folder, tool))
  const found = () => ({
    tools: files.map(file => ({ file, state: stateOf(file) })),
    standIn: isSystem && hasStandIn(),
  })
  const before = found()
  try {
    await change(folder, isPackaged ? byDpkg : byRenaming)
  } catch (error) {
    return refuse(`cannot change ${folder}: ${(error as Error).message.trim()}`)
  }
  const now = found()
  const width = Math.max(...files.map(file => file.length))
  const lines = [
    ...now.tools.map(({ file, state }) => `${file.padEnd(width)}  ${state}`),
    ...(now.standIn ? [`${standInUnit} is a stand-in, for crmsh`] : []),
  ]
  printResult(options, { changed: !isDeepStrictEqual(before, now), ...now }, asLines(lines))
  return 0
}

/** Supplies what pcs and crmsh need besides the tools. Unless a node runs the resources here, Pacemaker may still do that. */
async function prepareShells(state: string): Promise<void> {
  const [hasPcs, hasCrmsh] = ['pcs', 'crm'].map(name => existsSync(`/usr/sbin/${name}`))
  const cib = await nodeAt(state)<{ readonly xml: string }>({ do: 'cib' }).catch(() => undefined)
  if (cib && hasPcs) {
    const link = path.join(state, checkpointLink)
    rmSync(link, { force: true })
    symlinkSync(path.dirname(pacemakersCib), link)
    runNow(
      realFiles,
      checkpointOf(realFiles, state, () => cibIn(cib.xml)),
    )
  }
  if (hasCrmsh && !(cib ? installStandIn() : hasStandIn()))
    process.stderr.write(
      'muster: warning: for crmsh 5, run this command again once muster.service runs the resources\n',
    )
}

function stateOf(file: string): string {
  if (!isWrapper(file)) return existsSync(file) ? 'not wrapped' : 'not installed'
  return existsSync(originalOf(file)) ? `wrapped; the original is ${originalOf(file)}` : 'wrapped; there is no original'
}
