import { readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { memoised } from '../../../policy/lookup.ts'
import type { ToolsOf } from '../../../policy/support/agents.ts'
import { findIn } from './paths.ts'

/** Matches the tools that Muster lacks, and tools that are called by their absolute path under /usr/sbin. */
const tools =
  /\bcrm_(?:ticket|simulate|failcount|standby|shadow)\b|\/usr\/sbin\/(?:crm_\w+|attrd_updater|cibadmin|crmadmin|stonith_admin)\b/g
const maxBytes = 1024 * 1024

/** Searches the text of installed agents, without running them. Calls in the libraries of an agent are not found. */
export function installedTools(root = '/usr/lib/ocf'): ToolsOf {
  const ofProvider = memoised((provider: string) =>
    memoised((type: string) => {
      const found = findIn([path.join(root, 'resource.d')], provider, type)
      return 'file' in found ? [...new Set(codeOf(found.file).match(tools))] : []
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
