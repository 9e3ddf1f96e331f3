import { existsSync } from 'node:fs'
import path from 'node:path'
import { endedOf, notInstalled, reasonPrefix } from './ended.ts'
import { thisLife } from './process-identity.ts'
import { codes, type Ended, type Operation, undegraded } from './operation.ts'
import type { Found, Places } from './paths.ts'
import { type Leash, runProgram } from './program.ts'
import { mainProgram, shippedAgent } from './shipped.ts'

/** The OCF_ROOT from which agents load their shell library, unless their own root has `lib/heartbeat`. */
const usualRoot = '/usr/lib/ocf'

export function findOcf(provider: string, type: string, places: Places): Found {
  const roots = places.ocfRoots.map(root => path.join(root, 'resource.d'))
  return places.find(roots, provider, type)
}

/** Runs `resource.d/PROVIDER/TYPE TASK`. All other input is passed in environment variables. */
export async function runOcf(operation: Operation, places: Places, leash: Leash): Promise<Ended> {
  const { provider, type, task, timeout } = operation
  const found = findOcf(provider, type, places)
  const own = shippedAgent('ocf', provider, type)
  const program = 'file' in found ? [found.file] : own
  if (program === undefined) return notInstalled('why' in found ? found.why : '')
  const [file = '', ...args] = program
  const root = 'file' in found ? path.dirname(found.root) : usualRoot
  const env = {
    ...ocfEnvironment(operation, places.path, existsSync(path.join(root, 'lib/heartbeat')) ? root : usualRoot),
    ...(places.tools && { HA_SBIN_DIR: places.tools, PATH: `${places.tools}:${places.path}` }),
    // A link or a copy of one of Muster's agents, as pcs needs it, hides the built-in one.
    ...((own !== undefined || type === 'TicketMember') && {
      MUSTER_LIFE: thisLife(),
      MUSTER_MAIN: mainProgram,
      MUSTER_NODE: process.execPath,
      MUSTER_STATE: places.state ?? '',
    }),
  }
  return endedOf(await runProgram({ file, args: [...args, task], env }, leash), task, timeout, ocfCode)
}

/** The environment of an OCF agent. Agents are stateless, so every call gets all parameters. */
export function ocfEnvironment(operation: Operation, searched: string, root: string): Record<string, string> {
  const { resource, provider, type, interval, timeout, parameters, meta } = operation
  const told: Record<string, string> = { PATH: searched, LC_ALL: 'C' }
  for (const [name, value] of parameters) told[name === 'OCF_CHECK_LEVEL' ? name : `OCF_RESKEY_${name}`] = value
  const known = [...meta, ['interval', String(interval)], ['timeout', String(timeout)]] as const
  for (const [name, value] of known) told[`OCF_RESKEY_CRM_meta_${name.replaceAll('-', '_')}`] = value
  return {
    ...told,
    OCF_ROOT: root,
    OCF_RA_VERSION_MAJOR: '1',
    OCF_RA_VERSION_MINOR: '1',
    OCF_RESOURCE_INSTANCE: resource,
    OCF_RESOURCE_TYPE: type,
    OCF_RESOURCE_PROVIDER: provider,
    OCF_OUTPUT_FORMAT: 'text',
    HA_cluster_type: 'corosync',
    HA_quorum_type: 'corosync',
    OCF_EXIT_REASON_PREFIX: reasonPrefix,
  }
}

/** Maps exit codes that OCF does not define to the generic error. */
function ocfCode(code: number): number {
  return undegraded(code) <= 9 ? code : codes.generic
}
