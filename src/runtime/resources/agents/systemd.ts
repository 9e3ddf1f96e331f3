import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type ActionResult, codes, type Operation, statuses } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import { type Outcome, pause, type RunControl, runProgram } from './program.ts'
import { notInstalled, resultOf, unimplemented } from './results.ts'
import { whyNoUnit } from './unit-names.ts'

/** The exit code of `systemctl` for an unknown unit. */
const noSuchUnit = 5

/**
 * Recovery is the cluster's decision: a unit that systemd restarts hides its failures, and may come back after the cluster has
 * started it elsewhere. The order of stops at a reboot is the cluster's too. So a unit has an override from before its start until it
 * has stopped.
 */
export async function runSystemd(operation: Operation, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const { type, task, timeout } = operation
  const invalid = whyNoUnit(type)
  // A unit that cannot exist is stopped. A failed stop would get the node fenced.
  if (invalid !== undefined) return task === 'stop' ? { status: statuses.done, code: codes.ok } : notInstalled(invalid)
  if (task === 'validate-all') return validated(type, paths, control)
  const override = overrideOf(type, control.system.unitFolder)
  const reload = () => persisting(['daemon-reload'], paths, control)
  if (override && task === 'start' && written(override, type, paths, control)) {
    const outcome = await reload()
    if (outcome.kind !== 'exited') return resultOf(outcome, task, timeout, () => codes.generic)
  }
  const ended = await runUnit(operation, paths, control, override !== undefined && existsSync(override))
  if (override && task === 'stop' && ended.code === codes.ok && removed(override)) await reload()
  return ended
}

function systemctl(args: readonly string[], paths: AgentPaths, control: RunControl): Promise<Outcome> {
  return runProgram({ file: 'systemctl', args, env: { PATH: paths.path, LC_ALL: 'C' } }, control)
}

/** A unit that systemd starts at boot would run beside the instance that the cluster has started. */
async function validated(unit: string, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const outcome = await systemctl(['is-enabled', unit], paths, control)
  if (outcome.kind !== 'exited' || outcome.output.trim() !== 'enabled') return { status: statuses.done, code: codes.ok }
  const reason = `systemd starts ${unit} at boot, so it would run twice. On every node, run: systemctl disable ${unit}`
  return { status: statuses.done, code: codes.notConfigured, reason }
}

/** The errors of a `systemctl` that could not reach systemd, or has lost it. They say nothing about the unit. */
const disconnected =
  /D-Bus connection|connect to (?:\w+ scope )?bus|Connection (?:reset|refused|timed out)|disconnected|not connected|Broken pipe|(?:receive a|No) reply|wait for response|org\.freedesktop\.systemd1/i

/**
 * Repeats a call that has lost its connection, as during `systemctl daemon-reexec`, for as long as the action has time. The job continues
 * meanwhile, and a repeated start or stop joins it.
 */
async function persisting(args: readonly string[], paths: AgentPaths, control: RunControl): Promise<Outcome> {
  for (let ms = 100; ; ms = Math.min(1_000, ms * 2)) {
    const outcome = await systemctl(args, paths, control)
    if (outcome.kind !== 'exited' || outcome.code === 0 || !disconnected.test(outcome.errors)) return outcome
    const isHopeless = /not been booted with systemd/.test(outcome.errors)
    if (isHopeless || control.until - control.system.clock.now() < 2 * ms) return outcome
    await pause(ms, control)
  }
}

function isService(unit: string): boolean {
  return !/\.(?:socket|(?:auto)?mount|timer|path|target|swap|slice|scope|device)$/.test(unit)
}

/** The path of the unit's override. Undefined on machines that do not run systemd. */
function overrideOf(unit: string, unitFolder: string | undefined): string | undefined {
  if (unitFolder === undefined || !existsSync(unitFolder)) return undefined
  return path.join(
    unitFolder,
    isService(unit) ? `${unit.replace(/\.service$/, '')}.service.d` : `${unit}.d`,
    '50-muster.conf',
  )
}

/** A node that is not root may be allowed to start units, but not to override them. */
function written(override: string, unit: string, { ownUnits }: AgentPaths, { warn }: RunControl): boolean {
  try {
    mkdirSync(path.dirname(override), { recursive: true })
    const text = `[Unit]\nBefore=${ownUnits.join(' ')}\n${isService(unit) ? '[Service]\nRestart=no\n' : ''}`
    writeFileSync(override, text, { mode: 0o644 })
    return true
  } catch (error) {
    warn?.(`cannot turn off restarts by systemd, or order the unit's stop: ${(error as Error).message}`)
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
  isOrdered: boolean,
): Promise<ActionResult> {
  const call = (verb: string) => persisting([verb, type], paths, control)
  const ended = (outcome: Outcome) => resultOf(outcome, task, timeout, code => (code === 0 ? codes.ok : codes.generic))

  if (task === 'start' || task === 'stop') {
    const outcome = await (isOrdered ? unblocking(call(task), [task, type], paths, control) : call(task))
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

/**
 * While systemd stops the node, `Before=` makes the unit's job wait for the node, which waits for that job. Such a job is told to ignore
 * the order. Any other keeps systemd's order among the units that depend on each other.
 */
async function unblocking(
  job: Promise<Outcome>,
  args: readonly string[],
  paths: AgentPaths,
  control: RunControl,
): Promise<Outcome> {
  const over = new AbortController()
  void job.then(() => over.abort())
  for (let ms = 250; ; ms = Math.min(2_000, ms * 2)) {
    await pause(ms, { ...control, signal: over.signal })
    if (over.signal.aborted) return job
    const own = await systemctl(['show', '--value', '--property=Job', ...paths.ownUnits], paths, control)
    if (own.kind !== 'exited' || !/^\d+/m.test(own.output) || over.signal.aborted) continue
    await systemctl([...args, '--no-block', '--job-mode=ignore-dependencies'], paths, control)
  }
}

const unknown = { status: statuses.error, code: codes.generic }

function settled(task: string, unit: string, state: string, active: boolean): ActionResult {
  if (active || task === 'stop') return { status: statuses.done, code: codes.ok }
  const code = task === 'start' ? codes.generic : codes.notRunning
  return { status: statuses.done, code, reason: `${unit} is ${state}` }
}
