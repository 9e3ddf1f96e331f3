import { agentActionOf, isQuery } from '../../../../gen/cluster/fence-devices.ts'
import type { CallFenceAgent, FenceAgentResult } from '../../../../gen/cluster/fencer.ts'
import type { AgentExited, Execute, Planned, RunAgent } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named } from '../../../../src/core/machine.ts'
import type { Observation, Spawn } from '../../../../src/trace/observations.ts'
import { fenceTasks, nameOf, nameOfJob, queries } from './agents.ts'
import { type Fault, lateSlack, type Moment, type Omissions, type RuleChecker } from './rules.ts'

interface Fencing {
  readonly call: CallFenceAgent
  readonly time: number
  /** Since when nothing but its delay has held it up, without pauses. It is infinite if other calls may have. */
  free: number
  hasBegun?: true
}

/** The spec has other timeouts for these than Pacemaker's rules give the agent. */
const hasOwnTimeout = ({ task, interval }: Job): boolean =>
  /^migrate_/.test(task) || (task === 'monitor' && interval === 0)
const earlySlack = 5
/** The execution statuses above this one are errors. */
const cancelled = 1
const maxTimerMs = 2 ** 31 - 1
const maxRemembered = 1024

/**
 * `agentInput` and `agentDelay`, and the configured part of `agentTimeout`. The timeouts are those of the replay. The parameters may be
 * secret, so the node itself has compared them: see `Configured`.
 */
export function configuredCallRules(now: Readonly<Moment>, { uncompared, unstarted }: Omissions): RuleChecker {
  const jobs = new Map<string, { readonly job: Job; readonly time: number; hasBegun?: true }>()
  /** The recurring operations that were ordered under the CIB of the latest plan. Others follow the changes of their timeout. */
  const current = new Set<string>()
  const names = new Map<number, string>()
  let fencings: Fencing[] = []
  let source: string | undefined

  function spawned(spawn: Spawn): Fault | undefined {
    const { resource, task, interval, standard, action, configured, subject } = spawn
    const isFencing = standard === 'stonith' && fenceTasks.includes(task)
    const name = isFencing ? `${task} of ${subject ?? 'a node'} by ${resource}` : nameOf(resource, task, interval)
    if (names.set(spawn.process, name).size > maxRemembered) names.delete(names.keys().next().value as number)
    if (action === 'metadata' || (queries.includes(task) && !configured)) return undefined
    if (!configured) uncompared.add(resource)
    if (configured?.deviations.length)
      return {
        rule: 'agentInput',
        why: `for the ${name}, the agent did not get ${configured.deviations.join(', ')} as configured`,
      }
    return isFencing ? fencingFault(spawn, name) : jobFault(spawn, name)
  }

  function jobFault({ standard, timeout, time = Infinity, configured }: Spawn, name: string): Fault | undefined {
    const call = jobs.get(name)
    if (!call) return undefined
    const { job } = call
    call.hasBegun = true
    const [least = 0] = configured?.delay ?? []
    if (time - call.time < least - earlySlack) return early(name, time - call.time, least)
    // The stop of an orphan has no operations, and a device may have a timeout of its own.
    const isPlain = job.interval > 0 ? current.has(name) : job.task !== 'stop' || configured !== undefined
    if (!isPlain || standard === 'stonith' || hasOwnTimeout(job)) return undefined
    return Math.min(job.timeout, maxTimerMs) === timeout ? undefined : otherTimeout(name, timeout, job.timeout)
  }

  function fencingFault(spawn: Spawn, name: string): Fault | undefined {
    const { resource, task, subject, configured, limit = 0, time = now.time } = spawn
    const own = fencings.filter(({ call }) => call.device === resource && (subject ?? call.name) === call.name)
    const [fencing] = own
    if (!fencing || own.length > 1 || fencing.hasBegun || agentActionOf(fencing.call.action) !== task) return undefined
    fencing.hasBegun = true
    const timeout = configured?.timeout === 0 ? fencing.call.timeout : configured?.timeout
    const paused = now.time - now.awake - (fencing.time - fencing.free)
    const isShort = limit < (timeout ?? 0) - lateSlack - paused
    if (timeout && timeout < maxTimerMs && (limit > timeout + earlySlack || (isShort && fencing.free < Infinity)))
      return otherTimeout(name, limit, timeout)
    const [least = 0, most = Infinity] = task === 'on' || fencing.call.undelayed ? [0, 0] : (configured?.delay ?? [])
    if (time - fencing.time < least - earlySlack) return early(name, time - fencing.time, least)
    const waited = time - (now.time - now.awake) - fencing.free
    if (waited <= most + 2 * lateSlack) return undefined
    return {
      rule: 'agentDelay',
      why: `the ${name} began after ${Math.round(waited)} ms, but its delay is at most ${most} ms`,
    }
  }

  function saw(one: Observation): Fault | undefined {
    if (one.kind === 'survivors') {
      const name = names.get(one.process) ?? 'call of an agent'
      return { rule: 'agentTimeout', why: `after the timeout of the ${name}, ${one.count} of its processes still ran` }
    }
    // A call waits for the processes of earlier ones, which may have begun before the trace.
    if (one.kind === 'exit' && (names.get(one.process)?.includes(' by ') ?? true))
      for (const waiting of fencings) waiting.free = Math.max(waiting.free, now.awake)
    return one.kind === 'spawn' ? spawned(one) : undefined
  }

  function jobEnded({ job, ending }: AgentExited): void {
    const call = jobs.get(nameOfJob(job))
    jobs.delete(nameOfJob(job))
    if (call && !call.hasBegun && ending.status > cancelled) unstarted.add(job.name)
  }

  function hear(signal: Named): void {
    if (signal.kind === tags.RunAgent)
      jobs.set(nameOfJob((signal as RunAgent).job), { job: (signal as RunAgent).job, time: now.time })
    if (signal.kind === 'Execute' && (signal as Execute).job.interval > 0)
      current.add(nameOfJob((signal as Execute).job))
    if (signal.kind === 'Planned' && (signal as Planned).cluster.source !== source) {
      source = (signal as Planned).cluster.source
      current.clear()
    }
    if (signal.kind !== tags.CallFenceAgent) return
    const call = signal as CallFenceAgent
    // A device takes one call at a time, and one may have begun before the trace.
    const isFree = source !== undefined && !fencings.some(one => one.call.device === call.device)
    fencings.push({ call, time: now.time, free: isFree ? now.awake : Infinity })
  }

  return {
    saw,
    took: ({ outside: { input }, signals }) => {
      const shot =
        input.kind === 'signal' && input.signal.kind === tags.FenceAgentResult
          ? (input.signal as FenceAgentResult)
          : undefined
      const ended = shot && fencings.find(({ call }) => call.device === shot.device && call.node === shot.node)
      const isLone = !fencings.some(one => one !== ended && one.call.device === shot?.device)
      if (ended && !ended.hasBegun && isLone && !isQuery(ended.call.action)) unstarted.add(ended.call.device)
      if (input.kind === 'signal' && input.signal.kind === tags.AgentExited) jobEnded(input.signal as AgentExited)
      if (ended) fencings = fencings.filter(one => one !== ended)
      for (const signal of signals) hear(signal)
      return undefined
    },
  }
}

function early(name: string, waited: number, delay: number): Fault {
  return { rule: 'agentDelay', why: `the ${name} began after ${Math.max(0, Math.round(waited))} of ${delay} ms` }
}

function otherTimeout(name: string, found: number, configured: number): Fault {
  return { rule: 'agentTimeout', why: `the ${name} got a timeout of ${found} ms, but ${configured} ms are configured` }
}
