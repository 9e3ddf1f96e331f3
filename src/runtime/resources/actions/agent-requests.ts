import type { Handlers } from '../../daemon/service.ts'
import type { Agent } from '../agents/missing.ts'
import type { Executor } from '../agents/run.ts'

/** `xml` is empty if the agent prints no metadata, as a systemd unit or an init script. */
export type MetadataAnswer = { readonly xml: string; readonly missing?: string }

const timeout = 20_000

/** Handles the requests `agents` and `agent-metadata`, with the agents that this node would run. */
export function agentRequests(executor: Executor): Handlers {
  return {
    agents: () => ({ agents: [...(executor.installed?.() ?? [])] }),
    'agent-metadata': agent => metadataOf(agent, executor),
  }
}

async function metadataOf({ standard, provider, type }: Agent, executor: Executor): Promise<MetadataAnswer> {
  const agent = { standard, provider, type }
  const missing = executor.whyMissing?.(agent)
  if (missing !== undefined) return { xml: '', missing }
  if (standard !== 'ocf' && standard !== 'stonith') return { xml: '' }
  const call = { resource: `${standard}:${provider}:${type}`, task: 'meta-data', interval: 0, timeout }
  const { output = '' } = await executor.run({ ...agent, ...call, parameters: new Map(), meta: new Map() })
  return { xml: output }
}
