import { readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { memoised } from '../../../policy/lookup.ts'
import type { ToolsOf } from '../../../policy/support/agents.ts'
import { findIn } from './paths.ts'
import { isWrapper } from './tool-folder.ts'

/** Matches the tools that Muster lacks, and tools that are called by their absolute path under /usr/sbin. */
const tools =
  /\bcrm_(?:ticket|failcount|standby|shadow)\b|\/usr\/sbin\/(?:crm_\w+|attrd_updater|cibadmin|crmadmin|stonith_admin)\b/g
const maxBytes = 1024 * 1024

/** Calls that the text of an agent does not show. Most come from hooks, which the kernel or a database starts without the agent's PATH. */
const hiddenCalls: ReadonlyMap<string, string> = new Map([
  ['drbd', '/usr/sbin/cibadmin'],
  ['storage-mon', '/usr/sbin/attrd_updater'],
  ...['rabbitmq-server-ha', 'SAPHana', 'SAPHanaController', 'SAPHanaTopology'].map(
    type => [type, '/usr/sbin/crm_attribute'] as const,
  ),
])

/** Searches the text of installed agents, without running them. Calls in the libraries of an agent are not found. */
export function installedTools(root = '/usr/lib/ocf', reachesNode = isWrapper): ToolsOf {
  const ofProvider = memoised((provider: string) =>
    memoised((type: string) => {
      const found = findIn([path.join(root, 'resource.d')], provider, type)
      const code = `${'file' in found ? codeOf(found.file) : ''} ${hiddenCalls.get(type) ?? ''}`
      return [...new Set(code.match(tools))].filter(tool => !(tool.startsWith('/') && reachesNode(tool)))
    }),
  )
  return (provider, type) => ofProvider(provider)(type)
}

/** The text of an agent without its comments and descriptions. */
function codeOf(file: string): string {
  try {
    return statSync(file).size > maxBytes ? '' : readFileSync(file, 'latin1').replace(/^[ \t]*#.*|<longdesc[^<]*/gm, '')
  } catch {
    return ''
  }
}
