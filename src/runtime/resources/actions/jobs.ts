import { foundActive, repeatsAsRecorded } from '../../../../gen/cluster/agent-calls.ts'
import { isUrgent, isWithdrawable } from '../../../../gen/cluster/agent-order.ts'
import type {
  BeginCall,
  CompareParameters,
  DropCall,
  Execute,
  ForgetOrphan,
  Planned,
  RunAgent,
} from '../../../../gen/cluster/messages.ts'
import { cancelsMonitors, failed, isAdoptingProbe, isProbe, type Job } from '../../../../gen/cluster/outcomes.ts'
import { parameterChange } from '../../../../gen/cluster/reload.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named } from '../../../core/machine.ts'
import { key, rec, setOf } from '../../../core/value.ts'
import { tryToReport } from '../../daemon/reporting.ts'
import { combineListeners, type Listener } from '../../groups/listeners.ts'
import { dated } from '../../host/readings.ts'
import { type ActionResult, codes, type Operation, statuses, undegraded } from '../agents/operation.ts'
import { type ResourceContext, seconds } from '../context.ts'
import { degradedText, resultText, severityOfResult } from '../log/log-texts.ts'
import { instanceOf } from '../operations.ts'
import type { Inheritance } from '../records/inherited.ts'
import { type AgentCalls, createCalls } from './calls.ts'
import { agentMetadata } from './metadata.ts'
import { orphanReports } from './orphans.ts'
import { createThrottle } from './throttle.ts'

interface Jobs extends Listener {
  /** Drops the jobs that have not begun. */
  readonly close: () => void
}

/** Limits the exit reason that every member stores. The local log has the full text. */
const maxReasonLength = 256

/** The result of `expect`, which records its call and runs no agent. */
const recordedOnly: ActionResult = { status: statuses.done, code: codes.ok }

/** Runs the jobs of a ring node, and reports their results to the controller. */
export function jobs(context: ResourceContext, inherited?: Inheritance): Jobs {
  const { cluster, here } = context
  const calls = createCalls(cluster, here)
  const runner = jobRunner(context, calls, inherited)

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    FirstCib: () => inherited?.announce(),
    Planned: signal => calls.planned(signal as Planned),
    Execute: signal => {
      const { job, action } = signal as Execute
      if (action >= 0) calls.initiated(job, action)
    },
  }
  return { ...combineListeners([{ handlerFor: kind => signalHandlers[kind] }, runner]), close: runner.close }
}

/** Runs the jobs of the machine `Executor`. Unless a stop `canSettle`, an agent that expects settling stops gets no notice of a local start. */
export function jobRunner(
  { executor, sendSignal, log, system }: Omit<ResourceContext, 'cluster' | 'here'>,
  calls: AgentCalls,
  inherited: Inheritance | undefined,
): Jobs {
  const throttle = createThrottle(executor.run, system.clock, system.cores)
  const orphans = orphanReports({ executor, sendSignal, log })
  const metadataOf = agentMetadata(executor)
  /** Recurring monitors whose last result was degraded. Only changes of that state are logged. */
  const degraded = new Set<string>()
  /** By instance and interval: the exit codes of the recurring monitors whose last result was a failure. */
  const failing = new Map<string, Map<number, number>>()
  /** Probes outside any transition: of resources that the previous daemon left active, after a cleanup, or for a migration. */
  const unplanned = new Set<string>()

  /** By job: passes the executor's decision to a start or promotion that has not begun. */
  const undecided = new Map<string, (begins: boolean) => void>()

  async function compare({ job }: CompareParameters): Promise<void> {
    const drift = calls.driftOf(job)
    const metadata = await (drift?.names.length ? metadataOf(drift.running) : undefined)
    const change = drift
      ? parameterChange(
          setOf(drift.names),
          drift.ofStart,
          setOf(drift.names.filter(name => metadata?.isReloadable(name))),
        )
      : 'Restarting'
    sendSignal(rec({ kind: 'ParametersCompared', job, change }))
  }

  /** A monitor that keeps failing in the same way is logged once, and again when it recovers. */
  function logResult(job: Job, result: ActionResult): void {
    const [text, instance] = [resultText(job, result), instanceOf(job)]
    const failures = failing.get(instance) ?? new Map<number, number>()
    const before = failures.get(job.interval)
    if (cancelsMonitors(job)) failures.clear()
    else if (text === undefined) failures.delete(job.interval)
    else if (job.interval > 0) failures.set(job.interval, result.code)
    if (failures.size > 0) failing.set(instance, failures)
    else failing.delete(instance)
    if (text !== undefined && before !== result.code) log('resource', text, severityOfResult(job, result))
    if (text === undefined && before !== undefined && result.status === statuses.done)
      log('resource', `the monitor of ${job.name} succeeds again`)
  }

  /** An operator has reported that the resource has failed. */
  async function reportFailure({ job }: RunAgent): Promise<void> {
    const result = { status: statuses.done, code: codes.generic, reason: 'reported by an operator' }
    tryToReport(log, () => log('resource', resultText(job, result) ?? '', 'warning'))
    sendSignal(
      dated(system.clock, now => rec({ kind: tags.AgentExited, job, ending: rec({ ...result, at: seconds(now) }) })),
    )
  }

  async function run({ job, notice }: RunAgent): Promise<void> {
    const old = unplanned.delete(key(job)) ? inherited?.probeOf(job) : undefined
    if (old && isAdoptingProbe(job)) {
      const { operation } = calls.callOf(job, notice)
      const configured = { ...old, parameters: operation.parameters }
      const ended = await throttle.run(configured, 0)
      if (!repeatsAsRecorded(job, ended.status, ended.code)) return report(job, configured, ended)
    }
    const { operation, delay } = old ? { operation: old, delay: 0 } : calls.callOf(job, notice)
    inherited?.note(job, operation)
    const action = job.task === 'reload-agent' ? { action: (await metadataOf(operation)).reload } : undefined
    const [ended, settling] = await Promise.all([
      job.task === 'expect' ? recordedOnly : throttle.run({ ...operation, ...action }, delay),
      notice?.planned === 'Local' && metadataOf(operation).then(one => one.settles),
    ])
    if (settling) sendSignal(rec({ kind: tags.SettlingRequested, job }))
    report(job, operation, ended)
  }

  /** The agent begins only with the executor's consent. A call that the executor drops has no result. */
  async function runWithdrawable({ job, notice }: RunAgent): Promise<void> {
    const { operation, delay } = calls.callOf(job, notice)
    let isDropped = false
    const decided = new Promise<boolean>(resolve =>
      undecided.set(key(job), begins => {
        isDropped = !begins
        if (begins) inherited?.note(job, operation)
        resolve(begins)
      }),
    )
    function mayBegin(): Promise<boolean> {
      // After a stall, the timer of a lease may be overdue. It fires before a new one.
      system.clock.after(1, () => isDropped || sendSignal(rec({ kind: 'CallDue', job })))
      return decided
    }
    const ended = await throttle.run({ ...operation, mayBegin }, delay)
    if (isDropped) return
    undecided.delete(key(job))
    report(job, operation, ended)
  }

  function drop({ job }: DropCall): void {
    undecided.get(key(job))?.(false)
    undecided.delete(key(job))
    throttle.cancel(instanceOf(job), job.task)
    tryToReport(log, () => log('resource', `${job.task} of ${job.name} is withdrawn before its agent has begun`))
  }

  /** Records and logs the result of an agent call, and passes it to the executor. */
  function report(job: Job, operation: Operation, ended: ActionResult): void {
    const { resource, interval } = operation
    const { status, code } = ended
    // The stop that follows a failed orphan needs the recorded parameters, even if the probe has found nothing.
    const isInDoubt = isProbe(job) && code === codes.notRunning && orphans.hasFailed(resource)
    const recorded = isInDoubt ? { ...ended, code: codes.generic } : ended
    calls.ended(operation, recorded)
    inherited?.note(job, operation, recorded)
    const monitor = `${resource} ${interval}`
    tryToReport(log, () => logResult(job, ended))
    if (interval > 0 && foundActive(status, code) && degraded.has(monitor) !== (undegraded(code) !== code)) {
      if (!degraded.delete(monitor)) degraded.add(monitor)
      tryToReport(log, () => log('resource', degradedText(job, ended), 'warning'))
    }
    const ending = rec({ status, code, at: seconds(system.clock), reason: '' })
    if (failed(job, ending) && status !== statuses.cancelled) calls.failed(operation)
    const reason = failed(job, ending) ? (ended.reason ?? '').slice(0, maxReasonLength) : ''
    const exited = (at: number): Named => rec({ kind: tags.AgentExited, job, ending: rec({ ...ending, at, reason }) })
    // Only the time of a failure decides anything, namely when it expires.
    sendSignal(failed(job, ending) ? dated(system.clock, now => exited(seconds(now))) : exited(ending.at))
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    Execute: signal => {
      const { job, action } = signal as Execute
      if (action < 0 && job.task === 'monitor') unplanned.add(key(job))
      if (isUrgent(job.task)) throttle.expedite(instanceOf(job))
    },
    [tags.RunAgent]: signal => {
      const { task } = (signal as RunAgent).job
      orphans.begin()
      void (task === 'asyncmon' ? reportFailure : isWithdrawable(task) ? runWithdrawable : run)(signal as RunAgent)
    },
    BeginCall: signal => undecided.get(key((signal as BeginCall).job))?.(true),
    ForgetOrphan: signal => orphans.forget((signal as ForgetOrphan).instance),
    DropCall: signal => drop(signal as DropCall),
    CompareParameters: signal => void compare(signal as CompareParameters),
  }
  return { handlerFor: kind => signalHandlers[kind], close: throttle.close }
}
