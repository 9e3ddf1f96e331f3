import path from 'node:path'
import { isSuccessfulExit, mayRetry, retryDelay } from '../../../../gen/cluster/fence-devices.ts'
import { readNumber, readTimeout } from '../../../formats/cib/data-types.ts'
import { fenceInput, type Target } from './fence-input.ts'
import { type ActionResult, codes, statuses } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import { type Outcome, pause, type RunControl, runProgram } from './program.ts'
import { resultOf } from './results.ts'
import { isSbdDevice, type SbdSettings } from './sbd.ts'
import { pluginAdapter, shippedAgent } from './shipped.ts'

export interface FenceAgent {
  readonly file: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly maxOutput: number
}

/** In bytes. A hypervisor's `list` takes about 60 for each virtual machine. */
export const maxOutput: number = 16 * 1024 * 1024

/** The folders of Linux-HA's plugins `external/…`. */
export function pluginFolders({ fenceFolders }: AgentPaths): readonly string[] {
  return fenceFolders.flatMap(folder =>
    ['lib', 'lib64'].map(lib => path.join(folder, '..', lib, 'stonith/plugins/external')),
  )
}

/** Runs only plugins, and files whose names begin with `fence_`, since the folders also hold system programs: `stonith:reboot` must not run. */
export function findFenceAgent(
  given: string,
  paths: AgentPaths,
  sbd: SbdSettings = {},
): FenceAgent | { readonly why: string } {
  const type = isSbdDevice(given) ? 'fence_sbd' : given
  // As under Pacemaker. `PCMK_service` turns off the agents' own timeouts, which would end a slow device before `stonith-timeout`.
  const env = { ...paths.environment, ...sbd, PCMK_service: 'pacemaker-fenced' }
  if (type.startsWith('external/')) {
    const plugin = paths.find(pluginFolders(paths), type.slice('external/'.length))
    const [file = '', ...args] = pluginAdapter
    return 'why' in plugin ? plugin : { file, args: [...args, plugin.file], env, maxOutput }
  }
  const found = type.startsWith('fence_')
    ? paths.find(paths.fenceFolders, type)
    : { why: `${paths.fenceFolders[0]}/${type}: fence agents are named fence_…` }
  if ('file' in found) return { file: found.file, args: [], env, maxOutput }
  const [file, ...args] = shippedAgent('stonith', '', type) ?? []
  return file === undefined
    ? found
    : { file, args, maxOutput, env: { ...env, ...(paths.nodes !== undefined && { MUSTER_NODES: paths.nodes }) } }
}

interface FenceAction {
  readonly action: string
  readonly parameters: ReadonlyMap<string, string>
  /** Milliseconds for all attempts together. The device's `pcmk_…_timeout` overrides it. */
  readonly timeout: number
  readonly target?: Target
  /** The parameters in the agent's metadata. */
  readonly declared?: ReadonlySet<string> | undefined
  readonly revoked?: AbortSignal | undefined
}

/** Runs a fence agent, and repeats a failed attempt as far as `mayRetry` allows. */
export async function runFenceAgent(
  agent: FenceAgent,
  request: FenceAction,
  control: RunControl,
): Promise<ActionResult> {
  const { action, parameters, target, declared } = request
  const timeout = readTimeout(parameters.get(`pcmk_${action}_timeout`) ?? '') ?? request.timeout
  const attempts = readNumber(parameters.get(`pcmk_${action}_retries`) ?? '')
  const input = fenceInput(action, parameters, target, declared)
  const began = control.system.clock.now()
  for (let attempt = 1; ; attempt++) {
    if (request.revoked?.aborted) return { status: statuses.done, code: codes.generic, reason: 'it has returned' }
    const outcome = await runProgram({ ...agent, input }, { ...control, until: began + timeout })
    const failed = outcome.kind === 'killed' || (outcome.kind === 'exited' && !isSuccessfulExit(action, outcome.code))
    const elapsed = Math.floor(control.system.clock.now() - began)
    if (!failed || !mayRetry(attempt, attempts, elapsed, Math.floor(timeout)))
      return fenceResult(outcome, action, timeout)
    await pause(retryDelay, control)
    if (control.system.clock.now() >= began + timeout) return fenceResult(outcome, action, timeout)
  }
}

export function fenceResult(outcome: Outcome, task: string, timeout: number): ActionResult {
  return resultOf(outcome, task, timeout, code => (isSuccessfulExit(task, code) ? codes.ok : codes.generic))
}
