import { existsSync } from 'node:fs'
import path from 'node:path'
import { type ActionResult, codes, type Operation, undegraded } from './operation.ts'
import type { AgentPaths, Found } from './paths.ts'
import { ownIdentity } from './process-identity.ts'
import { type RunControl, runProgram } from './program.ts'
import { notInstalled, reasonPrefix, resultOf } from './results.ts'
import { mainProgram, shippedAgent } from './shipped.ts'

/** The OCF_ROOT from which agents load their shell library, unless their own root has `lib/heartbeat`. */
const defaultRoot = '/usr/lib/ocf'

export function findOcf(provider: string, type: string, paths: AgentPaths): Found {
  const roots = paths.ocfRoots.map(root => path.join(root, 'resource.d'))
  return paths.find(roots, provider, type)
}

/** Runs `resource.d/PROVIDER/TYPE TASK`. All other input is passed in environment variables. */
export async function runOcf(operation: Operation, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const { provider, type, task, timeout } = operation
  const found = findOcf(provider, type, paths)
  const builtIn = shippedAgent('ocf', provider, type)
  const program = 'file' in found ? [found.file] : builtIn
  if (program === undefined) return notInstalled('why' in found ? found.why : '')
  const [file = '', ...args] = program
  const root = 'file' in found ? path.dirname(found.root) : defaultRoot
  const env = {
    ...paths.environment,
    ...ocfEnvironment(operation, existsSync(path.join(root, 'lib/heartbeat')) ? root : defaultRoot),
    ...(paths.tools && { HA_SBIN_DIR: paths.tools, PATH: `${paths.tools}:${paths.path}` }),
    // A link or a copy of one of Muster's agents, as pcs needs it, hides the built-in one.
    ...((builtIn !== undefined || type === 'TicketMember') && {
      MUSTER_LIFE: ownIdentity(),
      MUSTER_MAIN: mainProgram,
      MUSTER_NODE: process.execPath,
      MUSTER_STATE: paths.state ?? '',
    }),
  }
  return resultOf(
    await runProgram({ file, args: [...args, operation.action ?? task], env }, control),
    task,
    timeout,
    ocfCode,
  )
}

/** The variables that describe a call to an OCF agent. Agents are stateless, so every call gets all parameters. */
export function ocfEnvironment(operation: Operation, root: string): Record<string, string> {
  const { resource, provider, type, interval, timeout, parameters, meta } = operation
  const env: Record<string, string> = {}
  for (const [name, value] of parameters) env[name === 'OCF_CHECK_LEVEL' ? name : `OCF_RESKEY_${name}`] = value
  const known = [...meta, ['interval', String(interval)], ['timeout', String(timeout)]] as const
  for (const [name, value] of known) env[`OCF_RESKEY_CRM_meta_${name.replaceAll('-', '_')}`] = value
  return {
    ...env,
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
