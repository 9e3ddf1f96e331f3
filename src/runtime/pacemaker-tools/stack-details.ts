import { element, printVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, readVerbatim } from '../../formats/cib/xml.ts'
import { withPair } from '../../policy/edits/values.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'

/**
 * Adds what Pacemaker's controller writes about itself to a live CIB, since Pacemaker's crm_mon takes the stack, the version and the
 * feature set of each node from there. Only copies get them: tools would otherwise write them back into the configuration.
 */
export function withStackDetails(cib: string): string {
  const { root } = readVerbatim(cib, 'CIB')
  if (!root) return cib
  const value = root.attributes.crm_feature_set ?? ''
  function withFeatureSets(one: Element, parent?: Element): Element {
    if (one.name === 'configuration' || one.name === 'lrm') return one
    if (parent?.name !== 'transient_attributes')
      return { ...one, children: one.children.map(child => withFeatureSets(child, one)) }
    const pair = element('nvpair', { id: `${one.attributes.id}-.feature-set`, name: '#feature-set', value })
    return { ...one, children: [...one.children, pair] }
  }
  const properties = { 'cluster-infrastructure': 'corosync', 'dc-version': `${pacemakerVersion}-muster` }
  return printVerbatim(
    Object.entries(properties).reduce(
      (made, [name, value]) => withPair(made, { section: 'crm_config', name, value }),
      withFeatureSets(root),
    ),
  )
}
