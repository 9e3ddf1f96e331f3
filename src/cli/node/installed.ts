import { existsSync } from 'node:fs'
import path from 'node:path'
import { shellWord } from '../../core/shell.ts'
import { systemFolders } from '../../runtime/control/state-folder.ts'
import { packageRoot } from '../../spec-loader/project.ts'
import type { NodeOptions } from './options.ts'

const firstCib = '/etc/muster/cib.xml'

/**
 * Without `--config`, the node uses the paths of the installation and runs resources. With `--corosync-ipc`, Pacemaker usually runs them,
 * so a CIB left behind by a takeover must not start a second resource manager.
 */
export function withDefaults({ config, ...given }: Partial<NodeOptions>): NodeOptions | { readonly wrong: string } {
  if (config !== undefined) return { config, ...given }
  const options = { config: '/etc/corosync/corosync.conf', state: systemFolders.node, ...given }
  if (!given.corosyncIpc || given.cib !== undefined)
    return { cib: existsSync(firstCib) ? firstCib : path.join(packageRoot(), 'src/install/empty-cib.xml'), ...options }
  if (!existsSync(path.join(options.state, 'current-cib.xml'))) return options
  const remedy = `add --cib ${shellWord(options.state)}/current-cib.xml to go on, or remove the folder if Pacemaker runs them now`
  return {
    wrong: `--corosync-ipc runs no resources by default, but the node in ${options.state} has run some: ${remedy}`,
  }
}
