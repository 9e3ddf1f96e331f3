import type { ResourceEntry } from '../../../../gen/policy/cib.ts'
import { type AgentMetadata, readAgentMetadata } from '../../../formats/cib/agent-metadata.ts'
import { grouped } from '../../../policy/lookup.ts'
import type { Operation } from '../agents/operation.ts'
import type { Executor } from '../agents/run.ts'

/** The parts of an agent's metadata that the resource manager uses. */
interface Metadata {
  /** Whether the agent declares the parameter `settling_stop`. */
  readonly settles: boolean
  /** The action that applies changed parameters: `reload-agent`, or `reload` of OCF 1.0. */
  readonly reload: string
  /** Whether that action applies a change of this parameter. */
  readonly isReloadable: (parameter: string) => boolean
  /** The sets of parameters whose values no two resources may share. */
  readonly uniqueGroups: readonly (readonly string[])[]
}

const timeout = 5_000
const none: Metadata = { settles: false, reload: 'reload-agent', isReloadable: () => false, uniqueGroups: [] }

/** Caches the metadata of each OCF agent. It is requested again if the agent did not run to its end. */
export function agentMetadata(executor: Executor): (operation: Operation) => Promise<Metadata> {
  const answers = new Map<string, Promise<Metadata>>()

  async function ask(operation: Operation, agent: string): Promise<Metadata> {
    const asked = { resource: agent, task: 'meta-data', timeout, meta: new Map() }
    const { status, output = '' } = await executor.run({ ...operation, ...asked })
    if (status !== 0) answers.delete(agent)
    const read = readAgentMetadata(output)
    return read ? metadataFrom(read) : none
  }

  return async operation => {
    if (operation.standard !== 'ocf') return none
    const agent = `ocf:${operation.provider}:${operation.type}`
    const answer = answers.get(agent) ?? ask(operation, agent)
    answers.set(agent, answer)
    return answer
  }
}

/** As in Pacemaker, an agent of OCF 1.0 with the action `reload` reloads every parameter that it does not declare as unique. */
function metadataFrom({ ocfVersion, parameters, actions }: AgentMetadata): Metadata {
  const has = (action: string): boolean => actions.some(one => one.name === action)
  const reloadable = parameters.flatMap(one => (has('reload-agent') && one.reloadable ? one.name : []))
  const isLegacy = has('reload') && reloadable.length === 0 && !(Number.parseFloat(ocfVersion) >= 1.1)
  const groups = parameters.flatMap(({ name, unique, uniqueGroup }) =>
    uniqueGroup !== undefined || unique ? [[uniqueGroup ?? ` ${name}`, name] as const] : [],
  )
  return {
    settles: parameters.some(one => one.name === 'settling_stop'),
    reload: isLegacy ? 'reload' : 'reload-agent',
    isReloadable: name =>
      isLegacy ? !parameters.some(one => one.name === name && one.unique) : reloadable.includes(name),
    uniqueGroups: [...grouped(groups).values()],
  }
}

/** The call that asks for the metadata of a resource's agent. */
export function metadataCallFor({ name, class: standard, provider, type }: ResourceEntry): Operation {
  const call = { resource: name, standard, provider, type, task: 'meta-data', interval: 0, timeout: 0 }
  return { ...call, parameters: new Map(), meta: new Map() }
}
