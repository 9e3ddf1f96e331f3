import { readMs, readNumber } from '../../../formats/cib/readings.ts'
import { endedOf } from './ended.ts'
import { fenceInput, type Target } from './fence-input.ts'
import { codes, type Ended } from './operation.ts'
import { pause } from './pause.ts'
import type { Places } from './paths.ts'
import { type Leash, type Outcome, runProgram } from './program.ts'
import { shippedAgent } from './shipped.ts'

export interface FenceAgent {
  readonly file: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
}

/** Accepts only names that begin with `fence_`, since the folders also hold system programs: `stonith:reboot` must not run. */
export function findFenceAgent(type: string, places: Places): FenceAgent | { readonly why: string } {
  const env = { PATH: places.path, LC_ALL: 'C' }
  const found = places.find(places.fenceFolders, type)
  if (!type.startsWith('fence_')) return { why: `${places.fenceFolders[0]}/${type}: fence agents are named fence_…` }
  if ('file' in found) return { file: found.file, args: [], env }
  const [file, ...args] = shippedAgent('stonith', '', type) ?? []
  return file === undefined
    ? found
    : { file, args, env: { ...env, ...(places.nodes !== undefined && { MUSTER_NODES: places.nodes }) } }
}

export interface FenceAction {
  readonly action: string
  readonly parameters: ReadonlyMap<string, string>
  /** Milliseconds for all attempts together. The device's `pcmk_…_timeout` overrides it. */
  readonly timeout: number
  readonly target?: Target
  /** The agent's argument that names the target. */
  readonly argument?: string
}

const usualTries = 2
const betweenTries = 1_000

/** Runs a fence agent. After a failure it retries, up to `pcmk_…_retries` attempts, while over 30% of the timeout is left. */
export async function runFenceAgent(agent: FenceAgent, asked: FenceAction, leash: Leash): Promise<Ended> {
  const { action, parameters, target, argument } = asked
  const timeout = readMs(parameters.get(`pcmk_${action}_timeout`) ?? '') ?? asked.timeout
  const tries = readNumber(parameters.get(`pcmk_${action}_retries`) ?? '') ?? usualTries
  const input = fenceInput(action, parameters, target, argument)
  const began = leash.system.clock.now()
  for (let tried = 1; ; tried++) {
    const outcome = await runProgram({ ...agent, input }, { ...leash, until: began + timeout })
    const failed = outcome.kind === 'killed' || (outcome.kind === 'exited' && !succeeded(action, outcome.code))
    if (!failed || tried >= tries || leash.system.clock.now() - began >= 0.7 * timeout)
      return fenceEnded(outcome, action, timeout)
    await pause(betweenTries, leash)
  }
}

/** `status` exits with 2 for a plug that is off. */
function succeeded(action: string, code: number): boolean {
  return code === 0 || (action === 'status' && code === 2)
}

export function fenceEnded(outcome: Outcome, task: string, timeout: number): Ended {
  return endedOf(outcome, task, timeout, code => (succeeded(task, code) ? codes.ok : codes.generic))
}
