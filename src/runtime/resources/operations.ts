import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { Job } from '../../../gen/cluster/outcomes.ts'
import { attributesOf } from '../../../gen/policy/unpack/nodes.ts'
import { emptyContext, type RuleContext } from '../../../gen/policy/values.ts'
import { childrenOf } from '../../formats/cib/xml.ts'
import { type Document, resolvedChildren } from '../../policy/document.ts'
import { memoised } from '../../policy/lookup.ts'
import { type Parameterized, parametersIn, textsOf } from '../../policy/parameters.ts'
import { configurationOf } from './configuration.ts'

/** The parameters of a primitive on a node. The map is empty if the primitive is not configured. */
export function parametersOf(cluster: Cluster, host: number, resource: string): ReadonlyMap<string, string> {
  return find(cluster, host, resource)?.parameters ?? new Map()
}

/** The parameters of a primitive and of its start operation. A change of any of them requires a restart. */
export function startParametersOf(cluster: Cluster, host: number, resource: string): ReadonlyMap<string, string> {
  const found = find(cluster, host, resource)
  if (!found) return new Map()
  const { document, about, configured, parameters } = found
  const [operations] = resolvedChildren(document, configured.element, 'operations')
  const start = childrenOf(operations, 'op').find(one => one.attributes.name === 'start')
  return new Map([...parameters, ...textsOf(document, start, 'instance_attributes', about)])
}

interface Found extends Parameterized {
  readonly document: Document
  readonly about: RuleContext
}

type Finder = (resource: string) => Found | undefined

/** Caches a finder for each host, since a CIB change compares all resources and a transition looks up many. */
const finders = new WeakMap<Cluster, (host: number) => Finder>()

function find(cluster: Cluster, host: number, resource: string): Found | undefined {
  const onHost = finders.get(cluster) ?? memoised((at: number) => finderOn(cluster, at))
  finders.set(cluster, onHost)
  return onHost(host)(resource)
}

function finderOn(cluster: Cluster, host: number): Finder {
  const known = configurationOf(cluster)
  const node = cluster.cib.nodes.at(host)
  if (!known || !node) return () => undefined
  const { document, resources } = known
  const attributes = attributesOf(node)
  const about = { ...emptyContext, attributes } as RuleContext
  return resource => {
    const found = parametersIn(document, resources, attributes)(resource)
    return found && { configured: found.configured, parameters: found.parameters, document, about }
  }
}

/** The instance name that agents see: `web`, or `web:1` for a unique clone. */
export function instanceOf({ name, number }: Pick<Job, 'name' | 'number'>): string {
  return number === null ? name : `${name}:${number}`
}
