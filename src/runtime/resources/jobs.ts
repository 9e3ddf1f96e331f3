import type { Run } from '../../../gen/cluster.ts'
import { rec } from '../../core/value.ts'
import { childrenOf, readXml, within } from '../../formats/cib/xml.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Ended, Operation } from './agents/operation.ts'
import type { Executor } from './agents/run.ts'
import { cancelled, endsMonitors } from './agents/turns.ts'
import { limited } from './limited.ts'
import { type Surroundings, seconds } from './surroundings.ts'
import { endedText } from './words.ts'

/** Runs the agents that the controller names, and tells it how that ended. */
export function jobs({ cluster, here, operations, executor, hear, log, system }: Surroundings): Listener {
  const throttled = throttling(executor, system.cores)
  const settles = askingAgents(executor)
  /** A stop undoes what was started, also when the CIB says something else by now, or nothing any more. */
  const runsWith = new Map<string, ReadonlyMap<string, string>>()

  async function run({ job, notice }: Run): Promise<void> {
    const operation = operations.operationOf(cluster(), here(), job, notice)
    const { resource, task, parameters } = operation
    if (task === 'start') runsWith.set(resource, parameters)
    const undone = task === 'stop' ? (runsWith.get(resource) ?? parameters) : parameters
    const [ended, settling] = await Promise.all([
      throttled({ ...operation, parameters: undone }),
      notice?.planned === 'Local' && settles(operation),
    ])
    const { status, code } = ended
    if (task === 'monitor' && status === 0 && code === 0) runsWith.set(resource, parameters)
    const text = endedText(job, ended)
    if (text !== undefined) log('resource', text)
    if (settling) hear(rec({ kind: 'Settles', job }))
    hear(rec({ kind: 'Ended', job, ending: rec({ status, code, at: seconds(system.clock) }) }))
  }

  return { hears: kind => (kind === 'Run' ? signal => void run(signal as Run) : undefined) }
}

/**
 * As Pacemaker's `node-action-limit`: a node that starts a hundred agents at once loses its token. Recurring monitors have places
 * of their own, or those that hang would keep out the stops that end them.
 */
function throttling(executor: Executor, cores: number): Executor['run'] {
  const [once, recurring] = [limited(2 * cores), limited(2 * cores)]
  /** By resource, what cancels a monitor that has no place yet. */
  const waiting = new Map<string, () => void>()
  return operation => {
    const { resource, task, interval } = operation
    if (endsMonitors(task)) {
      waiting.get(resource)?.()
      waiting.delete(resource)
    }
    if (interval === 0) return once(() => executor.run(operation))
    return new Promise<Ended>(resolve => {
      const cancel = () => resolve(cancelled)
      waiting.set(resource, cancel)
      void recurring(async () => {
        if (waiting.get(resource) !== cancel) return
        waiting.delete(resource)
        resolve(await executor.run(operation))
      })
    })
  }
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
