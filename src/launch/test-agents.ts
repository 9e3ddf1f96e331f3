import { readBoolean } from '../formats/cib/data-types.ts'
import { element } from '../formats/cib/verbatim.ts'
import { childrenOf, type Element } from '../formats/cib/xml.ts'

/** The parameters that say which node a device fences, and when. */
const targeting = /^pcmk_(host_list|host_map|delay_base|delay_max|action_limit)$/
/** These run a program of the site, or may name one for an orphan. */
const omitted = ['alert', 'node_state']

/**
 * Puts `ocf:muster:Trial` and `fence_muster` in the place of a CIB's other agents, and removes its alerts and its status, so that a trial
 * calls no program of the site. Ids, operations, meta-attributes and constraints stay. Returns the ids of the replaced resources too.
 */
export function withTestAgents(cib: Element): { readonly root: Element; readonly replaced: readonly string[] } {
  const replaced: string[] = []
  const templates = new Map<string | undefined, Element>()
  const collect = (one: Element): void => {
    if (one.name === 'template') templates.set(one.attributes.id, one)
    else one.children.forEach(collect)
  }
  collect(cib)

  function rewritten(one: Element, isPromotable: boolean): Element {
    if (one.name !== 'primitive' && one.name !== 'template') {
      const children = one.children.filter(child => !omitted.includes(child.name))
      return { ...one, children: children.map(child => rewritten(child, isPromotable || promotes(one))) }
    }
    const { attributes } = (one.attributes.template !== undefined && templates.get(one.attributes.template)) || one
    if (isTestAgent(attributes)) return one
    if (one.name === 'primitive') replaced.push(one.attributes.id ?? '')
    return substitute(one, attributes.class === 'stonith', isPromotable)
  }
  return { root: rewritten(cib, false), replaced }
}

function isTestAgent({ class: standard, provider, type }: Element['attributes']): boolean {
  return standard === 'stonith'
    ? type === 'fence_muster' || type === 'null'
    : standard === 'ocf' && provider === 'muster' && type === 'Trial'
}

function promotes(one: Element): boolean {
  const pairs = childrenOf(one, 'meta_attributes').flatMap(set => set.children)
  const isOn = ({ attributes }: Element) => attributes.name === 'promotable' && readBoolean(attributes.value ?? '')
  return one.name === 'master' || (one.name === 'clone' && pairs.some(isOn))
}

function substitute(resource: Element, isDevice: boolean, isPromotable: boolean): Element {
  const { provider: _, ...attributes } = resource.attributes
  const agent = isDevice ? { type: 'fence_muster' } : { class: 'ocf', provider: 'muster', type: 'Trial' }
  const id = `${attributes.id}-trial`
  const score = element('nvpair', { id: `${id}-score`, name: 'promotion_score', value: '100' })
  const { children } = withoutParameters(resource, isDevice)
  return {
    ...resource,
    attributes: attributes.template === undefined ? { ...attributes, ...agent } : attributes,
    children: isPromotable ? [...children, element('instance_attributes', { id }, [score])] : children,
  }
}

/** A parameter of the site's agent may be a secret, or have a name that makes a test agent write to the site's files. */
function withoutParameters(one: Element, isDevice: boolean): Element {
  const isKept = ({ name, attributes }: Element) =>
    one.name !== 'instance_attributes' || name !== 'nvpair' || (isDevice && targeting.test(attributes.name ?? ''))
  return { ...one, children: one.children.filter(isKept).map(child => withoutParameters(child, isDevice)) }
}
