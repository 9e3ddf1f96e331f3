import { readAgentMetadata } from '../../formats/cib/agent-metadata.ts'
import type { Operation } from './agents/operation.ts'
import type { Executor } from './agents/run.ts'

/** The parts of an agent's metadata that the resource manager uses. */
interface Metadata {
  /** Whether the agent declares the parameter `settling_stop`. */
  readonly settles: boolean
  /** Parameters that its action `reload-agent` applies. */
  readonly reloadable: ReadonlySet<string>
}

const timeout = 5_000
const none: Metadata = { settles: false, reloadable: new Set() }

/** Caches the metadata of each OCF agent. It is requested again if the agent did not run to its end. */
export function agentMetadata(executor: Executor): (operation: Operation) => Promise<Metadata> {
  const answers = new Map<string, Promise<Metadata>>()

  async function ask(operation: Operation, agent: string): Promise<Metadata> {
    const asked = { resource: agent, task: 'meta-data', timeout, meta: new Map() }
    const { status, output = '' } = await executor.run({ ...operation, ...asked })
    if (status !== 0) answers.delete(agent)
    const { parameters = [], actions = [] } = readAgentMetadata(output) ?? {}
    const reloads = actions.some(one => one.name === 'reload-agent')
    return {
      settles: parameters.some(one => one.name === 'settling_stop'),
      reloadable: new Set(parameters.flatMap(one => (reloads && one.reloadable ? one.name : []))),
    }
  }

  return async operation => {
    if (operation.standard !== 'ocf') return none
    const agent = `ocf:${operation.provider}:${operation.type}`
    const answer = answers.get(agent) ?? ask(operation, agent)
    answers.set(agent, answer)
    return answer
  }
}
