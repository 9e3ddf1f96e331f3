import { existsSync } from 'node:fs'
import path from 'node:path'
import { type ActionResult, codes, type Operation } from './operation.ts'
import type { AgentPaths, Found } from './paths.ts'
import { type RunControl, runProgram } from './program.ts'
import { notInstalled, resultOf } from './results.ts'
import { runSystemd } from './systemd.ts'

/** The standard `service` uses the init script of that name if there is one, and otherwise the systemd unit. */
export function runService(operation: Operation, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const script = path.join(paths.initFolder, path.basename(operation.type))
  return path.isAbsolute(operation.type) || existsSync(script)
    ? runLsb(operation, paths, control)
    : runSystemd(operation, paths, control)
}

/** Runs an init script, for which `monitor` is called `status` (LSB 5.0, "Init Script Actions"). */
export async function runLsb(operation: Operation, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const { type, task, timeout } = operation
  const found = findLsb(type, paths)
  if ('why' in found) return notInstalled(found.why)
  const args = [task === 'monitor' ? 'status' : task]
  const outcome = await runProgram({ file: found.file, args, env: paths.environment }, control)
  return resultOf(outcome, task, timeout, task === 'monitor' ? lsbStatus : code => (code <= 7 ? code : codes.generic))
}

/** As in Pacemaker, the type of an init script may be an absolute path. */
export function findLsb(type: string, { find, initFolder }: AgentPaths): Found {
  return path.isAbsolute(type) ? find([path.dirname(type)], path.basename(type)) : find([initFolder], type)
}

/** Maps the exit code of `status` to OCF. A dead service with a stale pid or lock file (1, 2) is not running. */
function lsbStatus(code: number): number {
  if (code === 0) return codes.ok
  if (code <= 3) return codes.notRunning
  if (code === 150) return codes.notInstalled
  return code === 151 ? codes.noPermission : codes.generic
}
