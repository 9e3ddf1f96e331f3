// The checks of a compiled change. Every client passes them: Muster's commands, Pacemaker's tools and agents.

import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { Cluster } from '../../../../gen/cluster/messages.ts'
import type { ResourceEntry } from '../../../../gen/policy/cib.ts'
import { newMaskErrors } from '../../../formats/cib/crm/masks.ts'
import { printVerbatim } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import type { agentMetadata } from '../actions/metadata.ts'
import { printable } from '../agents/results.ts'
import type { Executor } from '../agents/run.ts'
import { unfencingWarnings } from '../fence-coverage.ts'
import { type AbilitiesOf, unassignedDevices, unassignedText } from '../fencing/topology.ts'
import { whyNotRemoved } from '../remote/nodes.ts'
import { deletionWarnings, unfindableInstances } from '../safeguards.ts'
import { lostBanWarnings } from './changes.ts'
import { enabledUnits } from './enabled-units.ts'
import { overlapWarnings } from './overlap-warnings.ts'
import { repeatedValueWarnings } from './unique-values.ts'

/** The settings of a request that decide what the guards refuse. */
export interface Strictness {
  /** Set if the operator replaces the whole CIB. The conflicting CIBs that were preserved then count as resolved. */
  readonly whole?: boolean
  /** Refuses what `--force` would accept, such as an agent that this node lacks. By default that is only a warning. */
  readonly checkAgents?: boolean | undefined
  /** The cluster has run this version before, so what a stored CIB may have is only a warning. */
  readonly restores?: boolean
}

/** A change before it is sent. `before` has the status, and `root` and `result` are the XML of both versions. */
export interface Draft {
  readonly before: Cluster
  readonly after: Cluster
  readonly root: Element
  readonly result: Element
  /** Whether a resource is new, or has new parameters. */
  readonly isChanged: (name: string) => boolean
  readonly request: Strictness
  readonly controller: ControllerState | undefined
  readonly executor: Executor
  readonly abilitiesOf: AbilitiesOf
  readonly metadataOf: ReturnType<typeof agentMetadata>
}

interface Guard {
  /** Finds only what the change adds, so that a stored mistake blocks nothing. */
  readonly find: (draft: Draft) => readonly string[] | Promise<readonly string[]>
  /** Without it, the findings are warnings. */
  readonly refuses?: (request: Strictness) => boolean
  /** Follows a refusal. */
  readonly advice?: string
}

const always = (): boolean => true
const unlessForced = (request: Strictness): boolean => request.checkAgents === true

const guards: readonly Guard[] = [
  { find: ({ root, result, request }) => (request.restores ? [] : newMaskErrors(root, result)), refuses: always },
  { find: ({ before, after }) => [whyNotRemoved(before, after) ?? []].flat(), refuses: always },
  {
    find: missingAgents,
    refuses: unlessForced,
    advice: 'Correct the name or install the agent. If only other nodes need it, use --force',
  },
  { find: ({ before, after, executor }) => enabledUnits(before, after, executor), refuses: always },
  { find: newUnassignedDevices, refuses: always },
  {
    find: draft => unfindableInstances(draft.controller, name => isProbedDifferently(draft, name)),
    refuses: unlessForced,
    advice: 'If the change restores the agent and the parameters with which it was started, use --force',
  },
  { find: ({ before, after }) => overlapWarnings(before, after) },
  { find: ({ controller, after }) => deletionWarnings(controller, after) },
  { find: ({ root, result, request }) => (request.whole ? lostBanWarnings(root, result) : []) },
  { find: ({ before, after, isChanged }) => unfencingWarnings(before, after, isChanged) },
  { find: ({ after, isChanged, metadataOf }) => repeatedValueWarnings(after, isChanged, metadataOf) },
]

export async function passGuards(draft: Draft): Promise<{ readonly warnings: string[] } | { readonly error: string }> {
  const warnings: string[] = []
  for (const { find, refuses, advice } of guards) {
    const found = await find(draft)
    if (found.length > 0 && refuses?.(draft.request)) return { error: found.concat(advice ?? []).join('\n') }
    warnings.push(...found)
  }
  return { warnings }
}

async function newUnassignedDevices({ before, after, root, result, isChanged, abilitiesOf }: Draft): Promise<string[]> {
  const [old, now] = [root, result].map(cib => within(cib, 'configuration', 'fencing-topology')?.children ?? [])
  const hasSameLevels = old?.map(one => printVerbatim(one)).join() === now?.map(one => printVerbatim(one)).join()
  const isSame = ({ class: standard, name, type }: ResourceEntry): boolean =>
    standard !== 'stonith' ||
    (!isChanged(name) && before.cib.resources.items.some(one => one.name === name && one.type === type))
  if (hasSameLevels && before.hosts.size === after.hosts.size && after.cib.resources.items.every(isSame)) return []
  const found = await unassignedDevices(after, abilitiesOf)
  const known = found.length > 0 ? await unassignedDevices(before, abilitiesOf) : []
  return found.filter(one => !known.includes(one)).map(unassignedText)
}

function isProbedDifferently({ before, after, isChanged }: Draft, name: string): boolean {
  const [was, now] = [before, after].map(({ cib }) => cib.resources.items.find(one => one.name === name))
  if (!was || !now) return false
  return isChanged(name) || was.class !== now.class || was.provider !== now.provider || was.type !== now.type
}

const maxNamed = 10

/** Names each primitive that is new or has a new agent, if this node lacks the agent. */
function missingAgents({ before, after, executor: { whyMissing } }: Draft): readonly string[] {
  const old = new Map(before.cib.resources.items.map(one => [one.name, one]))
  const found = after.cib.resources.items.flatMap(({ sort, name, class: standard, provider, type }) => {
    const was = old.get(name)
    if (sort !== 'Primitive' || (was?.class === standard && was.provider === provider && was.type === type)) return []
    const why = whyMissing?.({ standard, provider, type })
    return why === undefined ? [] : printable(`the agent of ${name} is not installed on this node: ${why}`)
  })
  if (found.length === 0) return []
  return [
    ...found.slice(0, maxNamed),
    ...(found.length > maxNamed ? [`the same goes for ${found.length - maxNamed} more resources`] : []),
    'without its agent a resource can neither start nor stop, and a failed stop gets the node fenced',
  ]
}
