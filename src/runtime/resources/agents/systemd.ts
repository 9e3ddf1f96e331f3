import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type ActionResult, codes, type Operation, statuses } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import { type Outcome, pause, type RunControl, runProgram } from './program.ts'
import { notInstalled, resultOf, unimplemented } from './results.ts'

/** The exit code of `systemctl` for an unknown unit. */
const noSuchUnit = 5

/**
 * Recovery is the cluster's decision: a unit that systemd restarts hides its failures, and may come back after the cluster has
 * started it elsewhere. So a service has an override from before its start until it has stopped.
 */
export async function runSystemd(operation: Operation, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const { type, task, timeout } = operation
  if (!/^[\w:.@\\][\w:.@\\-]*$/.test(type)) return notInstalled(`'${type}' is not a valid systemd unit name`)
  const override = overrideOf(type, control.system.unitFolder)
  const reload = () => systemctl(['daemon-reload'], paths, control)
  if (override && task === 'start' && written(override, control)) {
    const outcome = await reload()
    if (outcome.kind !== 'exited') return resultOf(outcome, task, timeout, () => codes.generic)
  }
  const ended = await runUnit(operation, paths, control)
  if (override && task === 'stop' && ended.code === codes.ok && removed(override)) await reload()
  return ended
}

function systemctl(args: readonly string[], paths: AgentPaths, control: RunControl): Promise<Outcome> {
  return runProgram({ file: 'systemctl', args, env: { PATH: paths.path, LC_ALL: 'C' } }, control)
}

/** The path of the unit's override. Undefined for units that are not services, and on machines that do not run systemd. */
function overrideOf(unit: string, unitFolder: string | undefined): string | undefined {
  if (/\.(?:socket|(?:auto)?mount|timer|path|target|swap|slice|scope|device)$/.test(unit)) return undefined
  if (unitFolder === undefined || !existsSync(unitFolder)) return undefined
  return path.join(unitFolder, `${unit.replace(/\.service$/, '')}.service.d`, '50-muster.conf')
}

/** A node that is not root may be allowed to start units, but not to override them. */
function written(override: string, { warn }: RunControl): boolean {
  try {
    mkdirSync(path.dirname(override), { recursive: true })
    writeFileSync(override, '[Service]\nRestart=no\n', { mode: 0o644 })
    return true
  } catch (error) {
    warn?.(`cannot turn off restarts by systemd: ${(error as Error).message}`)
    return false
  }
}

/** A failure is not an error: a leftover override must not fail the stop and get the node fenced. */
function removed(override: string): boolean {
  try {
    rmSync(override)
    return true
  } catch {
    return false
  }
}

/** After a start or stop, polls `is-active` until the state is stable, since the unit may fail right after a successful command. */
async function runUnit(
  { type, task, timeout }: Operation,
  paths: AgentPaths,
  control: RunControl,
): Promise<ActionResult> {
  const call = (verb: string) => systemctl([verb, type], paths, control)
  const ended = (outcome: Outcome) => resultOf(outcome, task, timeout, code => (code === 0 ? codes.ok : codes.generic))

  if (task === 'start' || task === 'stop') {
    const outcome = await call(task)
    if (outcome.kind === 'exited' && outcome.code === noSuchUnit)
      return task === 'stop'
        ? { status: statuses.done, code: codes.ok }
        : notInstalled(`there is no systemd unit ${type}`)
    if (outcome.kind !== 'exited' || outcome.code !== 0) return ended(outcome)
  } else if (task !== 'monitor') return unimplemented('systemd', task)

  for (let ms = 50; ; ms = Math.min(2_000, ms * 2)) {
    const outcome = await call('is-active')
    const state = outcome.kind === 'exited' ? outcome.output.trim() : ''
    // systemctl prints no state if systemd is not running, so the state of the unit is unknown.
    if (state === '') return { ...ended(outcome), ...(outcome.kind === 'exited' && unknown) }
    const active = ['active', 'reloading', 'refreshing'].includes(state)
    const changing = ['activating', 'deactivating', 'maintenance'].includes(state)
    if (!changing && !(task === 'stop' && active)) return settled(task, type, state, active)
    await pause(Math.min(ms, control.until - control.system.clock.now()), control)
  }
}

const unknown = { status: statuses.error, code: codes.generic }

function settled(task: string, unit: string, state: string, active: boolean): ActionResult {
  if (active || task === 'stop') return { status: statuses.done, code: codes.ok }
  const code = task === 'start' ? codes.generic : codes.notRunning
  return { status: statuses.done, code, reason: `${unit} is ${state}` }
}
