import { element, printVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, readVerbatim } from '../../formats/cib/xml.ts'
import { withPair } from '../../policy/edits/values.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import { select } from './xpath.ts'

const stack = { 'cluster-infrastructure': 'corosync', 'dc-version': `${pacemakerVersion}-muster` }

/**
 * The properties that Pacemaker's controller writes by itself. A query for one of them finds it here unless the CIB has it. They are in
 * no export, since tools would write them back. `have-watchdog` has the default with which the scheduler works.
 */
export function ownProperties(clusterName: string): Readonly<Record<string, string>> {
  return { ...stack, ...(clusterName && { 'cluster-name': clusterName }), 'have-watchdog': 'false' }
}

/** Adds those of `properties` that the CIB lacks, as Pacemaker would store them. */
export function withProperties(root: Element, properties: Readonly<Record<string, string>>): Element {
  const stored = new Set(select(root, '/cib/configuration/crm_config//nvpair').map(one => one.attributes.name))
  return Object.entries(properties).reduce(
    (made, [name, value]) =>
      stored.has(name) ? made : withPair(made, { section: 'crm_config', set: 'cib-bootstrap-options', name, value }),
    root,
  )
}

/**
 * Adds what Pacemaker's controller writes about itself to a copy of a live CIB, since Pacemaker's crm_mon takes the stack, the version
 * and the feature set of each node from there.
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
  return printVerbatim(
    Object.entries(stack).reduce(
      (made, [name, value]) => withPair(made, { section: 'crm_config', name, value }),
      withFeatureSets(root),
    ),
  )
}
