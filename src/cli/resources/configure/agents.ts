import { type AgentMetadata, type AgentParameter, readAgentMetadata } from '../../../formats/cib/agent-metadata.ts'
import { agentOf } from '../../../formats/cib/text/elements.ts'
import { nearest } from '../../../formats/nearest.ts'
import { WrongRequest } from '../../../policy/wrong-request.ts'
import { stateFolder } from '../../../runtime/control/state-folder.ts'
import type { Request } from '../../../runtime/protocol/request.ts'
import { agentRequests, type MetadataAnswer } from '../../../runtime/resources/actions/agent-requests.ts'
import { whyNoUnit } from '../../../runtime/resources/agents/unit-names.ts'
import { type Ask, type NodeRequest, nodeAt } from '../../shared/live.ts'

/** The cluster gives a fence agent these parameters with each call. */
const suppliedByCluster: readonly string[] = ['action', 'port', 'plug', 'nodename', 'nodeid']

/** The agents that a node has, by their full names. */
export class Agents {
  readonly #node: Ask
  readonly #answers = new Map<string, Promise<MetadataAnswer>>()
  #names: Promise<{ readonly agents: readonly string[] }> | undefined

  constructor(node: Ask) {
    this.#node = node
  }

  /** Unless a node is named, this also works while none runs, with the agents in the usual folders. */
  static at(state: string | undefined): Agents {
    if (state !== undefined) return new Agents(nodeAt(state))
    const found = stateFolder(['node'])
    return new Agents(<T>(request: NodeRequest) =>
      'state' in found ? nodeAt(found.state)<T>(request).catch(() => locally<T>(request)) : locally<T>(request),
    )
  }

  async names(): Promise<readonly string[]> {
    this.#names ??= this.#node({ do: 'agents' })
    return (await this.#names).agents
  }

  /** Completes a name such as `IPaddr2` or `fence_ipmilan`. As in crmsh, the provider heartbeat comes first. */
  async fullNameOf(given: string): Promise<string> {
    if (given.includes(':')) return given
    const found = (await this.names()).filter(one => one.endsWith(`:${given}`))
    const name = found.length === 1 ? found[0] : found.find(one => one.startsWith('ocf:heartbeat:'))
    if (name !== undefined) return name
    throw new WrongRequest(
      found.length > 1 ? `${given} is ambiguous: write ${found.join(' or ')}` : await this.#unknown(given),
    )
  }

  /** Why no resource can have this agent. A template is installed, but only its instances can run. */
  async whyUnusable(name: string): Promise<string | undefined> {
    const unit = /^(?:systemd:|service:(?=.*@))(.*)/.exec(name)?.[1]
    return (unit === undefined ? undefined : whyNoUnit(unit)) ?? this.whyMissing(name)
  }

  async whyMissing(name: string): Promise<string | undefined> {
    const unit = name.replace(/\.service$/, '').replace(/@.*/, '@')
    // Units of other types, such as mounts, are often generated, and so are those of init scripts.
    const isMissing = /^systemd:[^.]*$/.test(unit)
      ? !(await this.names()).some(one => one.replace(/^lsb:/, 'systemd:') === unit)
      : (await this.#answerFor(name)).missing !== undefined
    return isMissing ? this.#unknown(name) : undefined
  }

  async metadataOf(name: string): Promise<AgentMetadata | undefined> {
    const read = readAgentMetadata((await this.#answerFor(name)).xml)
    if (!read || !name.startsWith('stonith:')) return read
    const adjusted = (one: AgentParameter): AgentParameter =>
      suppliedByCluster.includes(one.name) ? { ...one, required: false } : one
    return { ...read, parameters: read.parameters.map(adjusted) }
  }

  async #unknown(name: string): Promise<string> {
    const typeOf = (one: string): string => one.slice(one.lastIndexOf(':') + 1).toLowerCase()
    const names = await this.names()
    const type = nearest(typeOf(name), names.map(typeOf))
    const meant = nearest(name, names) ?? names.find(one => typeOf(one) === type)
    return `the agent ${name} is not installed on this node${meant ? `; did you mean ${meant}?` : ''}`
  }

  #answerFor(name: string): Promise<MetadataAnswer> {
    const { class: standard = '', provider = '', type = '' } = agentOf(name)
    const answer =
      this.#answers.get(name) ?? this.#node<MetadataAnswer>({ do: 'agent-metadata', standard, provider, type })
    this.#answers.set(name, answer)
    return answer
  }
}

async function locally<T>(request: Pick<Request, 'do'>): Promise<T> {
  const executor = (await import('../../../runtime/resources/agents/run.ts')).createExecutor({ log: () => undefined })
  try {
    return (await agentRequests(executor)[request.do]?.(request as never, 0)) as T
  } finally {
    await executor.close()
  }
}
