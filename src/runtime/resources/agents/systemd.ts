import { type DropIn, dropInsOf, removeDropIns, writeDropIns } from './drop-ins.ts'
import { type ActionResult, codes, type Operation, statuses } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import { type Outcome, pause, type RunControl, runProgram } from './program.ts'
import { notInstalled, resultOf, unimplemented } from './results.ts'
import { whyNoUnit } from './unit-names.ts'

/** The exit code of `systemctl` for an unknown unit. */
const noSuchUnit = 5

/**
 * Recovery is the cluster's decision, and so is the order of stops at a reboot. So a unit has drop-ins from before its start until just
 * before its stop. With them, the stop would wait for a node that systemd is stopping, which waits for the stop.
 */
export async function runSystemd(operation: Operation, paths: AgentPaths, control: RunControl): Promise<ActionResult> {
  const { type, task, timeout } = operation
  const invalid = whyNoUnit(type)
  // A unit that cannot exist is stopped. A failed stop would get the node fenced.
  if (invalid !== undefined) return task === 'stop' ? { status: statuses.done, code: codes.ok } : notInstalled(invalid)
  if (task === 'validate-all') return validated(type, paths, control)
  const dropIns = dropInsOf(type, paths.ownUnits, control.system.unitFolder)
  if (dropIns === undefined || (task !== 'start' && task !== 'stop')) return runUnit(operation, paths, control)
  const change = task === 'start' ? writeDropIns : removeDropIns
  change(Object.values(dropIns), control)
  // Even if no file has changed: an earlier incarnation may have ended between the change and the reload.
  const outcome = await reload(paths, control)
  if (outcome.kind !== 'exited') return resultOf(outcome, task, timeout, () => codes.generic)
  const action = runUnit(operation, paths, control)
  return task === 'start' ? unblocked(action, dropIns.order, paths, control) : action
}

function reload(paths: AgentPaths, control: RunControl): Promise<Outcome> {
  return persisting(['daemon-reload'], paths, control)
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

/** After a start or stop, polls `is-active` until the state is stable, since the unit may fail right after a successful command. */
async function runUnit(
  { type, task, timeout }: Operation,
  paths: AgentPaths,
  control: RunControl,
): Promise<ActionResult> {
  const call = (verb: string) => persisting([verb, type], paths, control)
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

/**
 * systemd runs a stop before any start that is ordered against it. So while it stops the node, a start waits for the node, which waits
 * for that start. The unit then loses its order with the node until it has started, and keeps its order with all other units.
 */
async function unblocked(
  start: Promise<ActionResult>,
  order: DropIn,
  paths: AgentPaths,
  control: RunControl,
): Promise<ActionResult> {
  const over = new AbortController()
  const end = (): void => over.abort()
  void start.then(end, end)
  for (let ms = 250; ; ms = Math.min(2_000, ms * 2)) {
    await pause(ms, { ...control, signal: over.signal })
    if (over.signal.aborted) return start
    if ((await isNodeStopping(paths, control)) && !over.signal.aborted) break
  }
  removeDropIns([order], control)
  await reload(paths, control)
  const result = await start
  writeDropIns([order], control)
  await reload(paths, control)
  return result
}

async function isNodeStopping(paths: AgentPaths, control: RunControl): Promise<boolean> {
  const jobs = await systemctl(['list-jobs', '--full', '--no-legend', ...paths.ownUnits], paths, control)
  return jobs.kind === 'exited' && /^ *\d+ +\S+ +(?:stop|restart) /m.test(jobs.output)
}

const unknown = { status: statuses.error, code: codes.generic }

function settled(task: string, unit: string, state: string, active: boolean): ActionResult {
  if (active || task === 'stop') return { status: statuses.done, code: codes.ok }
  const code = task === 'start' ? codes.generic : codes.notRunning
  return { status: statuses.done, code, reason: `${unit} is ${state}` }
}
