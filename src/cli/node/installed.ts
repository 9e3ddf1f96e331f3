import { existsSync } from 'node:fs'
import path from 'node:path'
import { systemFolders } from '../../runtime/control/state-folder.ts'
import { packageRoot } from '../../specs/project.ts'
import type { NodeOptions } from './options.ts'

const firstCib = '/etc/muster/cib.xml'

/** Without `--config` a node is the one that is installed on this machine, and runs resources. */
export function withDefaults({ config, ...given }: Partial<NodeOptions>): NodeOptions {
  if (config !== undefined) return { config, ...given }
  const cib = existsSync(firstCib) ? firstCib : path.join(packageRoot(), 'src/install/empty-cib.xml')
  return { config: '/etc/corosync/corosync.conf', state: systemFolders.node, cib, ...given }
}
