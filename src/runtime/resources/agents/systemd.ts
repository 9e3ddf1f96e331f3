import { endedOf, notInstalled, unimplemented } from './ended.ts'
import { codes, type Ended, type Operation, statuses } from './operation.ts'
import { pause } from './pause.ts'
import type { Places } from './places.ts'
import { type Leash, type Outcome, runProgram } from './program.ts'

/** What `systemctl` exits with where it knows no such unit. */
const noSuchUnit = 5

/** After a start or stop the unit is asked for its state: only that tells whether it stayed so. */
export async function runSystemd(operation: Operation, places: Places, leash: Leash): Promise<Ended> {
  const { type, task, timeout } = operation
  if (!/^[\w:.@\\][\w:.@\\-]*$/.test(type)) return notInstalled(`'${type}' is no name of a systemd unit`)
  const call = (verb: string) =>
    runProgram({ file: 'systemctl', args: [verb, type], env: { PATH: places.path, LC_ALL: 'C' } }, leash)
  const ended = (outcome: Outcome) => endedOf(outcome, task, timeout, code => (code === 0 ? codes.ok : codes.generic))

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
    // Where systemd does not run, nobody knows.
    if (state === '') return { ...ended(outcome), ...(outcome.kind === 'exited' && unknown) }
    const active = ['active', 'reloading', 'refreshing'].includes(state)
    const changing = ['activating', 'deactivating', 'maintenance'].includes(state)
    if (!changing && !(task === 'stop' && active)) return settled(task, type, state, active)
    await pause(Math.min(ms, leash.until - leash.system.clock.now()), leash)
  }
}

const unknown = { status: statuses.error, code: codes.generic }

function settled(task: string, unit: string, state: string, active: boolean): Ended {
  if (active || task === 'stop') return { status: statuses.done, code: codes.ok }
  const code = task === 'start' ? codes.generic : codes.notRunning
  return { status: statuses.done, code, reason: `${unit} is ${state}` }
}
