import { readBoolean } from './data-types.ts'
import { childrenOf, type Element, readVerbatim, within } from './xml.ts'

/** The description that a resource or fence agent prints of itself (OCF resource agent API 1.1, "Meta-data"). */
export interface AgentMetadata {
  /** The version of the API that the agent follows. It is empty if the agent names none. */
  readonly ocfVersion: string
  readonly summary: string
  readonly description: string
  readonly parameters: readonly AgentParameter[]
  /** Each has a `name`, and may suggest a `timeout`, an `interval`, a `role` and a `depth`. */
  readonly actions: readonly Element['attributes'][]
}

export interface AgentParameter {
  readonly name: string
  readonly description: string
  readonly required: boolean
  readonly deprecated: boolean
  readonly reloadable: boolean
  /** As in OCF 1.0: no two resources may have the same value, and a change of it needs a restart. */
  readonly unique: boolean
  /** No two resources may have the same values for all parameters of this group. */
  readonly uniqueGroup: string | undefined
  readonly default: string | undefined
  /** The earlier name of this parameter, which still works. */
  readonly obsoletes: string | undefined
}

/** Returns undefined unless the output contains well-formed metadata. */
export function readAgentMetadata(output: string): AgentMetadata | undefined {
  // Skip to the root element: agents declare a DOCTYPE, which the XML reader rejects.
  const { root } = readVerbatim(output.slice(Math.max(0, output.indexOf('<resource-agent'))), '')
  if (root?.name !== 'resource-agent') return undefined
  return {
    ocfVersion: textOf(root, 'version'),
    summary: textOf(root, 'shortdesc') || (root.attributes.shortdesc ?? ''),
    description: textOf(root, 'longdesc'),
    parameters: childrenOf(within(root, 'parameters'), 'parameter').map(parameterOf),
    actions: childrenOf(within(root, 'actions'), 'action').map(one => one.attributes),
  }
}

function parameterOf(one: Element): AgentParameter {
  const isSet = (name: string): boolean => readBoolean(one.attributes[name] ?? '') === true
  return {
    name: one.attributes.name ?? '',
    description: textOf(one, 'longdesc') || textOf(one, 'shortdesc'),
    required: isSet('required'),
    deprecated: isSet('deprecated') || within(one, 'deprecated') !== undefined,
    reloadable: isSet('reloadable'),
    unique: isSet('unique'),
    uniqueGroup: one.attributes['unique-group'] || undefined,
    default: within(one, 'content')?.attributes.default || undefined,
    obsoletes: one.attributes.obsoletes,
  }
}

function textOf(parent: Element, name: string): string {
  const parts = childrenOf(within(parent, name), '#text').map(one => one.attributes.text)
  return parts.join('').trim()
}
