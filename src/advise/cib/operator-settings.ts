/* The settings of a CIB that `src/docs/guarantees.md` leaves to the operator. They are legitimate, so they fail no check, but its verdict names them. */
import { readBoolean } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { descendants } from '../../policy/support/limitation.ts'

/** One sentence for each setting with which a resource may run twice. */
export function operatorSettings(root: Element): readonly string[] {
  const configuration = within(root, 'configuration')
  const section = (name: string): Element | undefined => within(configuration, name)
  const isOff = (name: string): boolean =>
    valuesIn(section('crm_config'), 'cluster_property_set', name).some(value => readBoolean(value) === false)
  const resources = descendants(section('resources')).filter(one => resourceElements.includes(one.name))
  return [
    ...(isOff('startup-fencing')
      ? ['startup-fencing=false: a node that is absent at a start must run no resources']
      : []),
    ...(isOff('enable-startup-probes')
      ? ['enable-startup-probes=false: no resource may be active when its node joins']
      : []),
    ...requirements('rsc_defaults', section('rsc_defaults')),
    // A fence device requires only quorum by default.
    ...resources.filter(one => one.attributes.class !== 'stonith').flatMap(one => requirements(idOf(one), one)),
    ...childrenOf(section('constraints'), 'rsc_location').flatMap(discovery),
    ...(ignoresFailure(section('op_defaults')) ? [`on-fail=ignore in op_defaults: ${ignoredFailure}`] : []),
    ...resources.flatMap(ignoredStops),
  ]
}

const resourceElements = ['primitive', 'template', 'group', 'clone', 'master']
const ignoredFailure = 'a stop or demotion that fails counts as done'
const idOf = (element: Element): string => element.attributes.id ?? element.name

function valuesIn(holder: Element | undefined, sets: string, name: string): readonly string[] {
  return childrenOf(holder, sets)
    .flatMap(set => childrenOf(set, 'nvpair'))
    .flatMap(({ attributes }) => (attributes.name === name ? (attributes.value?.toLowerCase() ?? []) : []))
}

function requirements(where: string, holder: Element | undefined): readonly string[] {
  return valuesIn(holder, 'meta_attributes', 'requires')
    .filter(value => value === 'quorum' || value === 'nothing')
    .map(value => `requires=${value} in ${where}: a recovery does not wait until the lost node is fenced`)
}

function discovery(constraint: Element): readonly string[] {
  const value = constraint.attributes['resource-discovery']?.toLowerCase()
  return value === 'never' || value === 'exclusive'
    ? [`resource-discovery=${value} in ${idOf(constraint)}: the resource must not be active where it is not probed`]
    : []
}

function ignoresFailure(holder: Element | undefined): boolean {
  return (
    holder?.attributes['on-fail']?.toLowerCase() === 'ignore' ||
    valuesIn(holder, 'meta_attributes', 'on-fail').includes('ignore')
  )
}

function ignoredStops(resource: Element): readonly string[] {
  return childrenOf(within(resource, 'operations'), 'op')
    .filter(op => ['stop', 'demote'].includes(op.attributes.name ?? '') && ignoresFailure(op))
    .map(op => `on-fail=ignore in the ${op.attributes.name} of ${idOf(resource)}: ${ignoredFailure}`)
}
