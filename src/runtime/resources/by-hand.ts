import { fallsBackOnStatus, mayReach, queriesOf } from '../../../gen/cluster/fence-levels.ts'
import type { NodeEntry } from '../../../gen/policy/cib.ts'
import { List, rec } from '../../core/value.ts'
import { featureSet } from '../../policy/graph/attributes.ts'
import { codes, statuses } from './agents/operation.ts'
import type { ManualResult } from './agents/run.ts'
import type { ResourceContext } from './context.ts'
import { readingMetadata } from './fencing/fencing.ts'
import { topologyOf } from './fencing/topology.ts'
import { parametersOf } from './operations.ts'

/** Calls of agents on this node that an operator asks for. The controller does not learn their results. */
export interface ByHand {
  readonly run: (action: ManualAction) => Promise<ManualResult>
  /** The fence devices that can fence this node. Devices without a static list of hosts are asked. */
  readonly devicesFor: (node: string) => Promise<readonly string[]>
  /** Whether the agent of any fence device is installed. */
  readonly hasFenceAgent: () => boolean
}

interface ManualAction {
  /** The id of a primitive. */
  readonly resource: string
  readonly task: string
  /** In milliseconds. */
  readonly timeout?: number | undefined
  readonly interval?: number
  readonly checkLevel?: string | undefined
  readonly meta?: ReadonlyMap<string, string>
}

const defaultTimeoutMs = 20_000

export function byHand({ cluster, here, executor, log }: ResourceContext): ByHand {
  const abilitiesOf = readingMetadata(executor)
  const entryOf = (resource: string) => cluster().cib.resources.items.find(one => one.name === resource)

  async function run(action: ManualAction): Promise<ManualResult> {
    const { resource, task, timeout = defaultTimeoutMs, interval = 0, checkLevel, meta = new Map() } = action
    const entry = entryOf(resource)
    if (!entry || !executor.runByHand) throw new Error(`${resource} cannot be run by hand on this node`)
    const { class: standard, provider, type } = entry
    const parameters = new Map(parametersOf(cluster(), here(), resource)).set('crm_feature_set', featureSet)
    if (checkLevel) parameters.set('OCF_CHECK_LEVEL', checkLevel)
    if (task !== 'monitor' && task !== 'list') log('resource', `the operator runs ${task} of ${resource} by hand`)
    return executor.runByHand({ resource, standard, provider, type, task, interval, timeout, parameters, meta })
  }

  async function devicesFor(name: string): Promise<readonly string[]> {
    const { cib, hosts } = cluster()
    const at = cib.nodes.items.findIndex(one => one.name === name)
    // A device may list a host that the cluster does not know.
    const entry = rec({ ...cib.nodes.at(at < 0 ? here() : at), name }) as NodeEntry
    const target = { name, id: hosts.keys[hosts.values.indexOf(at)] ?? 0 }
    const { devices } = await topologyOf(cluster(), here(), entry, abilitiesOf)
    const able: string[] = []
    for (const one of devices.items.filter(mayReach)) {
      const query = queriesOf(List.of(one)).at(0)?.action as 'list' | 'status' | undefined
      const parameters = parametersOf(cluster(), here(), one.name)
      const device = { resource: one.name, type: entryOf(one.name)?.type ?? '', parameters }
      const ask = (action: 'list' | 'status') => executor.fence({ device, action, target, timeout: defaultTimeoutMs })
      let answer = query && (await ask(query))
      if (answer?.inconclusive && fallsBackOnStatus(one)) answer = await ask('status')
      if (!answer || (answer.status === statuses.done && answer.code === codes.ok)) able.push(one.name)
    }
    return able
  }

  const hasFenceAgent = (): boolean =>
    cluster().cib.resources.items.some(
      one => one.class === 'stonith' && !executor.whyMissing?.({ ...one, standard: one.class }),
    )

  return { run, devicesFor, hasFenceAgent }
}
