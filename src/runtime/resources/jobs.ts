import type { Execute, Planned, Run } from '../../../gen/cluster.ts'
import type { Named } from '../../core/machine.ts'
import { key, rec } from '../../core/value.ts'
import { childrenOf, readXml, within } from '../../formats/cib/xml.ts'
import type { Listener } from '../groups/listeners.ts'
import { foundActive, type Operation, undegraded } from './agents/operation.ts'
import type { Executor } from './agents/run.ts'
import { createCalls } from './calls.ts'
import type { Inheritance } from './inherited.ts'
import { instanceOf } from './operations.ts'
import { type Surroundings, seconds } from './surroundings.ts'
import { createThrottle, isUrgent } from './throttle.ts'
import { degradedText, endedText } from './words.ts'

export interface Jobs extends Listener {
  /** Drops the jobs that have not begun. */
  readonly close: () => void
}

/** Runs the jobs of this node, and reports their results to the controller. */
export function jobs({ cluster, here, executor, hear, log, system }: Surroundings, inherited?: Inheritance): Jobs {
  const calls = createCalls(cluster, here)
  const throttle = createThrottle(executor.run, system.clock, system.cores)
  const settles = askingAgents(executor)
  /** Recurring monitors whose last result was degraded: that is logged when it changes. */
  const degraded = new Set<string>()
  /** Probes for what the last daemon left active. */
  const unplanned = new Set<string>()

  async function run({ job, notice }: Run): Promise<void> {
    const old = unplanned.delete(key(job)) ? inherited?.probeOf(job) : undefined
    const { operation, delay } = old ? { operation: old, delay: 0 } : calls.callOf(job, notice)
    inherited?.note(job, operation)
    const { resource, interval } = operation
    const [ended, settling] = await Promise.all([
      throttle.run(operation, delay),
      notice?.planned === 'Local' && settles(operation),
    ])
    const { status, code } = ended
    calls.ended(operation, ended)
    inherited?.note(job, operation, ended)
    const text = endedText(job, ended)
    if (text !== undefined) log('resource', text)
    const monitor = `${resource} ${interval}`
    if (interval > 0 && foundActive(ended) && degraded.has(monitor) !== (undegraded(code) !== code)) {
      if (!degraded.delete(monitor)) degraded.add(monitor)
      log('resource', degradedText(job, ended))
    }
    if (settling) hear(rec({ kind: 'Settles', job }))
    hear(rec({ kind: 'Ended', job, ending: rec({ status, code, at: seconds(system.clock) }) }))
  }

  const hearers: Readonly<Record<string, (signal: Named) => void>> = {
    FirstCib: () => inherited?.announce(),
    Planned: signal => calls.planned(signal as Planned),
    Execute: signal => {
      const { job, action } = signal as Execute
      if (action < 0) unplanned.add(key(job))
      else calls.initiated(job, action)
      if (isUrgent(job.task)) throttle.hurry(instanceOf(job))
    },
    Run: signal => void run(signal as Run),
  }
  return { hears: kind => hearers[kind], close: throttle.close }
}

const metadataTimeout = 5_000

/** Whether an agent's metadata declares the parameter `settling_stop`. Each agent is asked until it has answered once. */
function askingAgents(executor: Executor): (operation: Operation) => Promise<boolean> {
  const answers = new Map<string, Promise<boolean>>()

  async function ask(operation: Operation, agent: string): Promise<boolean> {
    const asked = { resource: agent, task: 'meta-data', timeout: metadataTimeout, meta: new Map() }
    const { status, output = '' } = await executor.run({ ...operation, ...asked })
    if (status !== 0) answers.delete(agent)
    // From the root element on: agents name a document type, which the reader refuses.
    const { root } = readXml(output.slice(Math.max(0, output.indexOf('<resource-agent'))), agent)
    return childrenOf(within(root, 'parameters'), 'parameter').some(one => one.attributes.name === 'settling_stop')
  }

  return async operation => {
    if (operation.standard !== 'ocf') return false
    const agent = `ocf:${operation.provider}:${operation.type}`
    const answer = answers.get(agent) ?? ask(operation, agent)
    answers.set(agent, answer)
    return answer
  }
}
