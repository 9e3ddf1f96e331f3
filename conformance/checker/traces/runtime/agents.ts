import type { AgentExited, DropCall, RunAgent } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Spawn } from '../../../../src/trace/observations.ts'
import { type Fault, lateSlack, type Moment, type RuleChecker, type Tally } from './rules.ts'

interface Call {
  /** When the spec asked for it, unless that was before the trace begins. */
  readonly time?: number
  readonly processes: Process[]
  /** By when it must have a result, without pauses. */
  deadline: number
}

interface Process extends Spawn {
  code?: number | null
  /** By when it must have been killed, without pauses. */
  readonly killBy: number
  /** It was still alive at a step after that time. */
  isLate?: true
}

/** Pacemaker's execution statuses. They and the exit codes are restated here, so that a fault in the runtime's tables shows. */
const [done, cancelled, timedOut] = [0, 1, 2]
/** The exit codes that say in which state a resource is. The node itself may refuse a call with any other. */
const stateCodes = [0, 7, 8, 190, 191]
/** The runtime asks these of agents by itself. */
export const queries: readonly string[] = ['meta-data', 'validate-all', 'list', 'status']
export const fenceTasks: readonly string[] = ['reboot', 'off', 'on']
/** After its timeout, a call may wait for a process that does not die, and for the agent's metadata. */
const graceMs = 60_000

/** `agentCalled`, `agentResult` and `agentTimeout`, for resource agents. `running` are the jobs in flight where the trace begins. */
export function agentRules(running: readonly Job[], now: Readonly<Moment>, tally: Tally): RuleChecker {
  const calls = new Map<string, Call>(running.map(job => [nameOfJob(job), { processes: [], deadline: Infinity }]))
  const alive = new Map<number, Process>()

  function spawned(spawn: Spawn): Fault | undefined {
    const { standard, task, action, subject, resource } = spawn
    if (queries.includes(task) || (standard === 'stonith' && fenceTasks.includes(task))) return undefined
    const name = nameOf(resource, task, spawn.interval)
    const call = calls.get(name)
    if (!call) return { rule: 'agentCalled', why: `an agent ran for the ${name}, which the spec did not call` }
    const process = { ...spawn, killBy: now.awake + spawn.timeout + lateSlack }
    call.processes.push(process)
    alive.set(spawn.process, process)
    // The parameters of a fence device may override the timeout.
    if (standard !== 'stonith') call.deadline = now.awake + spawn.timeout + graceMs
    if (standard !== 'ocf' && standard !== 'lsb') return undefined
    if (action !== (standard === 'lsb' && task === 'monitor' ? 'status' : task) || (subject ?? resource) !== resource)
      return { rule: 'agentCalled', why: `for the ${name}, the agent was told to ${action} ${subject ?? resource}` }
    // A probe is repeated with the parameters that an earlier daemon recorded.
    if (call.processes.length > (task === 'monitor' && spawn.interval === 0 ? 2 : 1))
      return { rule: 'agentCalled', why: `the agent ran again for the ${name}` }
    return undefined
  }

  function ended({ job, ending: { status, code } }: AgentExited): Fault | undefined {
    const name = nameOfJob(job)
    const call = calls.get(name)
    if (!call) return { rule: 'agentResult', why: `the ${name} has a result, but is not in flight` }
    calls.delete(name)
    if (call.time === undefined) return undefined
    const last = call.processes.at(-1)
    if (last) tally.agents++
    if (status === timedOut && last && last.standard !== 'stonith' && now.time - call.time < last.timeout - 5) {
      const why = `the ${name} timed out after ${Math.round(now.time - call.time)} of ${last.timeout} ms`
      return { rule: 'agentTimeout', why }
    }
    if (status === done && last?.isLate && (last.standard === 'ocf' || last.standard === 'lsb'))
      return { rule: 'agentTimeout', why: `the ${name} outlasted its ${last.timeout} ms, but did not time out` }
    const but = status === done ? contradiction(job, code, call.processes) : falseError(status, last)
    return but
      ? { rule: 'agentResult', why: `the ${name} ended with status ${status} and code ${code}, but ${but}` }
      : undefined
  }

  function overdue(): Fault | undefined {
    for (const [name, call] of calls) {
      if (now.awake <= call.deadline) continue
      call.deadline = Infinity
      return call.processes.at(-1)?.code === undefined
        ? { rule: 'agentTimeout', why: `the agent still runs for the ${name}, long after its timeout` }
        : { rule: 'agentResult', why: `the agent of the ${name} has exited, but the spec got no result` }
    }
    return undefined
  }

  return {
    saw: one => {
      if (one.kind === 'spawn') return spawned(one)
      const process = one.kind === 'exit' && alive.get(one.process)
      if (process && alive.delete(one.process)) process.code = one.code
      return undefined
    },
    took: ({ outside: { input }, signals }) => {
      const fault =
        input.kind === 'signal' && input.signal.kind === tags.AgentExited
          ? ended(input.signal as AgentExited)
          : overdue()
      for (const process of alive.values()) if (now.awake > process.killBy) process.isLate = true
      for (const signal of signals) {
        if (signal.kind === tags.RunAgent)
          calls.set(nameOfJob((signal as RunAgent).job), { time: now.time, processes: [], deadline: Infinity })
        if (signal.kind === 'DropCall') calls.delete(nameOfJob((signal as DropCall).job))
      }
      return fault
    },
    open: () =>
      [...calls]
        .filter(([, { time = Infinity }]) => now.time - time > 5000)
        .map(([name, { time = 0, processes }]) => {
          const last = processes.at(-1)
          const agent = last ? (last.code === undefined ? 'still runs' : 'has exited') : 'has not started'
          return `the ${name} has no result after ${Math.round((now.time - time) / 1000)} s, and its agent ${agent}`
        }),
  }
}

export function nameOf(resource: string, task: string, interval: number): string {
  return `${task} of ${resource}${interval > 0 ? ` (every ${interval} ms)` : ''}`
}

export function nameOfJob({ name, number, task, interval }: Job): string {
  return nameOf(number === null ? name : `${name}:${number}`, task === 'settle' ? 'stop' : task, interval)
}

/** What speaks against an agent's having returned this code. */
function contradiction(
  { task, interval, class: standard, type }: Job,
  code: number,
  processes: readonly Process[],
): string | undefined {
  const last = processes.at(-1)
  if (!last) {
    const isRecordOnly = task === 'expect' || (standard === 'stonith' && task !== 'start' && interval === 0)
    // systemd refuses every call for a template or an invalid name, so such a unit is stopped without one.
    const isNoUnit =
      /^(?:systemd|service)$/.test(standard) && /^[^@]*@(?:\.\w+)?$|^[-@]|^\.\w+$|[^\w:.@\\-]|.{248}/.test(type)
    return stateCodes.includes(code) && !isRecordOnly && !(isNoUnit && task === 'stop')
      ? 'its agent never ran'
      : undefined
  }
  if (last.standard === 'systemd') return unitContradiction(last.task, code, processes)
  if (last.code === undefined) return 'its process had not exited'
  if (last.code === null) return 'its process was killed'
  return ocfCodeOf(last, last.code) === code ? undefined : `its process exited with ${last.code}`
}

function ocfCodeOf({ standard, action }: Process, exit: number): number {
  if (standard === 'stonith') return exit === 0 ? 0 : 1
  if (standard === 'ocf') return exit <= 9 || stateCodes.includes(exit) ? exit : 1
  if (action !== 'status') return exit <= 7 ? exit : 1
  return { 0: 0, 1: 7, 2: 7, 3: 7, 150: 5, 151: 4 }[exit] ?? 1
}

/** A unit's state is in the output of `systemctl`, which is not recorded. Its exit code says whether the unit is active. */
function unitContradiction(task: string, code: number, processes: readonly Process[]): string | undefined {
  if (!stateCodes.includes(code)) return undefined
  if (task !== 'monitor' && !processes.some(one => one.action === task && (one.code === 0 || one.code === 5)))
    return `no systemctl ${task} succeeded`
  const isActive = processes.findLast(one => one.action === 'is-active')?.code === 0
  return isActive === (code === 0 && task !== 'stop') ? undefined : `the unit was ${isActive ? 'active' : 'not active'}`
}

/** A timeout or a cancellation may coincide with an exit. A process that could not be executed exits with 126 or 127. */
function falseError(status: number, last: Process | undefined): string | undefined {
  if (status === timedOut || status === cancelled || last?.standard !== 'ocf') return undefined
  return typeof last.code === 'number' && last.code < 126 ? `its process exited with ${last.code}` : undefined
}
