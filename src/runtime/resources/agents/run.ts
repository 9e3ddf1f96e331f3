import { concealing } from '../../../formats/cib/secrets.ts'
import type { RecordFolder } from '../../host/memory-folder.ts'
import type { Witness } from '../../host/witness.ts'
import { type ActionRequest, cancelled, createActionQueue, within } from './action-queue.ts'
import { agentLog } from './agent-log.ts'
import { baseEnvironment } from './environment.ts'
import { fenceDevices } from './fence-devices.ts'
import type { Orphan } from './in-flight.ts'
import { installedAgents } from './installed.ts'
import { type Agent, whyMissing } from './missing.ts'
import { type CompareCall, observedCall } from './observed.ts'
import { runOcf } from './ocf.ts'
import { type ActionResult, type Fencing, type Operation, statuses } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import type { AgentSystem, RunControl } from './program.ts'
import { notInstalled, printable } from './results.ts'
import { runLsb, runService } from './services.ts'
import { realAgents } from './system.ts'
import { runSystemd } from './systemd.ts'

export interface ExecutorOptions {
  readonly ownUnits?: readonly string[]
  readonly system?: AgentSystem
  readonly witness?: Witness | undefined
  /** For the witness: compares a process with the CIB. */
  readonly compare?: CompareCall | undefined
  /** Folders with `resource.d/PROVIDER/TYPE`, in search order. */
  readonly ocfRoots?: readonly string[]
  /** Folders with `fence_…`. */
  readonly fenceFolders?: readonly string[]
  readonly initFolder?: string
  /** The folder with the state folders of trial nodes, for `fence_muster`. */
  readonly nodes?: string
  /** A folder that records the running actions, for the next incarnation of the node. With `memory`, it is only read. */
  readonly inFlight?: string
  readonly memory?: RecordFolder
  /** The state folder of this node. */
  readonly state?: string | undefined
  /** The folder with Pacemaker's tools for OCF agents. */
  readonly tools?: string | undefined
  /** The PATH of every program that the executor runs. */
  readonly path?: string
  /** Receives warnings, and the standard error of agents. */
  readonly log: (text: string) => void
}

/**
 * Runs resource and fence agents and reports their results, like pacemaker-execd. It makes no decisions. Actions are serialised by
 * `action-queue.ts`, translated by the file for their standard (`ocf`, `systemd`, `services`, `fence-devices`), and run by `program.ts`.
 */
export interface Executor {
  /** Never rejects. */
  readonly run: (operation: Operation) => Promise<ActionResult>
  /** Runs an action for an operator, beside the cluster's own actions of that resource, and returns what the agent printed. */
  readonly runByHand?: (operation: Operation) => Promise<ManualResult>
  /** The target is fenced only if the result has status 0 and code 0. Never rejects. */
  readonly fence: (fencing: Fencing) => Promise<ActionResult>
  /** Why this agent cannot run on this node, if it cannot. */
  readonly whyMissing?: (agent: Agent) => string | undefined
  /** The actions whose end no earlier incarnation has seen. */
  readonly orphans?: readonly Orphan[]
  readonly installed?: () => readonly string[]
  /** Cancels all running and queued actions. Later actions are cancelled at once. */
  readonly close: () => Promise<void>
}

export interface ManualResult extends ActionResult {
  readonly stdout: string
  readonly stderr: string
}

export const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

export function createExecutor(options: ExecutorOptions): Executor {
  const { system = realAgents, witness: observer } = options
  const site = system.siteVariables?.() ?? {}
  const paths: AgentPaths = {
    environment: baseEnvironment(site, options.path ?? systemPath),
    find: system.find,
    ocfRoots: options.ocfRoots ?? ['/usr/lib/ocf'],
    fenceFolders: options.fenceFolders ?? ['/usr/sbin'],
    initFolder: options.initFolder ?? '/etc/init.d',
    path: options.path ?? systemPath,
    ownUnits: options.ownUnits ?? ['muster.service'],
    tools: options.tools,
    state: options.state,
    ...(options.nodes !== undefined && { nodes: options.nodes }),
  }
  const actions = createActionQueue(system)
  const logOutput = agentLog(options.log, system.clock)
  const devices = fenceDevices(paths)
  const inFlight =
    options.inFlight === undefined ? undefined : system.openInFlight(options.inFlight, options.log, options.memory)
  const orphans = inFlight?.orphans ?? []
  for (const { resource, task, left, gone } of orphans.filter(one => one.isRunning)) {
    options.log(`${task} of ${resource} is still running from before the restart: its next action waits for it`)
    void actions.enqueue({ resource, task, interval: 0, timeout: left }, async ({ holds, signal }) => {
      holds(gone)
      await within(system.clock, gone, left, signal)
      return cancelled
    })
  }

  async function work(operation: Operation, control: RunControl): Promise<ActionResult> {
    if (operation.mayBegin && !(await unlessAborted(operation.mayBegin(), control.signal))) return cancelled
    switch (operation.standard) {
      case 'ocf':
        return runOcf(operation, paths, control)
      case 'systemd':
        return runSystemd(operation, paths, control)
      case 'lsb':
        return runLsb(operation, paths, control)
      case 'service':
        return runService(operation, paths, control)
      case 'stonith':
        return devices.run(operation, control)
      default:
        return notInstalled(`resource class '${operation.standard}' is not supported`)
    }
  }

  /** Queues an action, and logs the agent's standard error. */
  async function enqueue(
    request: ActionRequest,
    parameters: Operation['parameters'],
    work: Work,
    target?: string,
  ): Promise<ActionResult> {
    const { resource, task, interval, timeout } = request
    const warn = (line: string) => options.log(`${resource} ${task}: ${line}`)
    let stderr = ''
    const onStderr = (errors: string) => {
      stderr = errors
    }
    const changes = !['monitor', 'meta-data'].includes(task)
    const recorded = inFlight &&
      changes && { record: (program: string) => inFlight.record(program, resource, task, timeout) }
    const conceal = concealing([...parameters, ...Object.entries(site)])
    const witness: RunControl['witness'] =
      observer &&
      ((program, limit) => {
        const configured = options.compare?.({ resource, task, interval, timeout, target }, program)
        const more = { ...(configured && { configured }), ...(target !== undefined && { limit: Math.round(limit) }) }
        return observer.spawned({
          resource,
          task,
          interval,
          timeout,
          ...observedCall(program, task, parameters),
          ...more,
        })
      })
    const ended = await actions.enqueue(request, control =>
      work({ ...control, onStderr, warn, conceal, witness, ...recorded }),
    )
    const succeeded = ended.status === statuses.done && !failures.includes(ended.code)
    logOutput({ resource, task, failed: !succeeded, stderr })
    return ended
  }

  return {
    run: operation => {
      const { resource, task, interval } = operation
      const timeout = boundedTimeout(operation.timeout)
      return enqueue({ resource, task, interval, timeout }, operation.parameters, control =>
        work({ ...operation, timeout }, control),
      )
    },
    runByHand: async operation => {
      const { resource, task, parameters } = operation
      const timeout = boundedTimeout(operation.timeout)
      const conceal = concealing([...parameters, ...Object.entries(site)])
      const printed = { stdout: '', stderr: '' }
      const shown = (text: string): string => text.split('\n').map(printable).join('\n')
      const onStdout = (text: string): void => {
        printed.stdout = shown(conceal(text))
      }
      const onStderr = (text: string): void => {
        printed.stderr = shown(text)
      }
      const request = { resource, queue: `${resource} by hand`, task, interval: 0, timeout }
      const ended = await actions.enqueue(request, control =>
        work({ ...operation, timeout }, { ...control, onStdout, onStderr, conceal }),
      )
      return { ...ended, ...printed }
    },
    // A device fences one node at a time, but does not wait for its own monitor or start, which may hang.
    fence: fencing => {
      const timeout = boundedTimeout(fencing.timeout)
      const { device, action } = fencing
      const request = {
        resource: device.resource,
        queue: `fencing by ${device.resource}`,
        task: action,
        interval: 0,
        timeout,
      }
      return enqueue(
        request,
        device.parameters,
        control => devices.fence({ ...fencing, timeout }, control),
        fencing.target.name,
      )
    },
    orphans,
    whyMissing: agent => whyMissing(agent, paths),
    installed: () => installedAgents(paths),
    close: actions.close,
  }
}

/** A node that has halted gives no answer. */
function unlessAborted(answer: Promise<boolean>, signal: AbortSignal): Promise<boolean> {
  return Promise.race([answer, new Promise<false>(resolve => signal.addEventListener('abort', () => resolve(false)))])
}

type Work = (control: RunControl) => Promise<ActionResult>

/** The exit codes that are failures. Not running, promoted and degraded are valid states. */
const failures: readonly number[] = [1, 2, 3, 4, 5, 6, 9]

/** Applies to an action without a timeout. It is the default of the cluster option `default-action-timeout`. */
const defaultTimeoutMs = 20_000
const maxTimerMs = 2 ** 31 - 1

function boundedTimeout(ms: number): number {
  return ms > 0 ? Math.min(ms, maxTimerMs) : defaultTimeoutMs
}
