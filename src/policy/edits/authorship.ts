// What a CIB records about the origin of its values, so that an older file does not undo them. Pacemaker's schema has no place for that,
// so it is kept in comments and in empty sets, which a text leaves out.

import { optionSections } from '../../formats/cib/crm/objects.ts'
import { clusterOptions, metaOptions, operationOptions } from '../../formats/cib/option-names.ts'
import { descendants } from '../../formats/cib/text/elements.ts'
import { element } from '../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { clusterHolds, fullHold, type Hold, resourceHolds } from './hold-values.ts'
import { idOf, membersOf, withResources, withSection } from './tree.ts'

/** The caller of `crm_attribute` or `crm_resource`. A `tool` was called outside a resource agent, perhaps by a hook or a cron job. */
export type Author = 'agent' | 'tool'

/** The label is a comment inside the pair. In 0.6.0 it was the end of the pair's id, and such ids stay. */
export function authorOf(pair: Element): Author | undefined {
  const named = pair.children.map(labelIn).find(Boolean)
  return named ?? (/-by-(agent|tool)$/.exec(idOf(pair))?.[1] as Author | undefined)
}

function labelIn({ name, attributes }: Element): Author | undefined {
  return name === '#comment' ? (/^ written by (agent|tool) $/.exec(attributes.text ?? '')?.[1] as Author) : undefined
}

export function withLabel(pair: Element, author: Author | undefined): Element {
  const label = author ? [element('#comment', { text: ` written by ${author} ` })] : []
  return { ...pair, children: [...pair.children.filter(one => !labelIn(one)), ...label] }
}

function withPairs(one: Element, change: (pair: Element) => Element): Element {
  if (one.name === 'nvpair') return change(one)
  if (one.name === 'status') return one
  const children = one.children.map(child => withPairs(child, change))
  return children.every((child, at) => child === one.children[at]) ? one : { ...one, children }
}

/** The CIB as Pacemaker's tools show it. */
export function withoutLabels(root: Element): Element {
  return withPairs(root, pair => (pair.children.some(labelIn) ? withLabel(pair, undefined) : pair))
}

/** Gives pairs their labels back, if a client has read the CIB without them and has written it again. */
export function keepingLabels(before: Element, after: Element): Element {
  const keyOf = (pair: Element): string => `${idOf(pair)} ${pair.attributes.name}`
  const labelled = descendants(before).filter(one => one.children.some(labelIn))
  const authors = new Map(labelled.map(pair => [keyOf(pair), authorOf(pair)]))
  if (authors.size === 0) return after
  return withPairs(after, pair =>
    authors.has(keyOf(pair)) && !authorOf(pair) ? withLabel(pair, authors.get(keyOf(pair))) : pair,
  )
}

/**
 * Labels the pairs that an author has written, except for Pacemaker's own options. Outside an agent that concerns only new utilization,
 * meta-attributes and properties, since parameters and node attributes may as well come from an operator.
 */
export function withAuthor(before: Element, after: Element, author: Author, isKnown: IsKnown): Element {
  if (after === before) return after
  const old = new Map(descendants(before).map(one => [idOf(one), one.attributes.value]))

  function labelled(section: string, set: Element, pair: Element): Element {
    const { name = '', value } = pair.attributes
    const isWritten = author === 'agent' ? old.get(idOf(pair)) !== value : !old.has(idOf(pair))
    const options =
      section === 'op_defaults' ? operationOptions : section === 'crm_config' ? clusterOptions : metaOptions
    // A stop of all resources by their defaults is a hold, which a file removes only if a file has set it.
    const isOption =
      set.name !== 'utilization' && options.has(name) && !(section === 'rsc_defaults' && resourceHolds.has(name))
    const isData = set.name === 'instance_attributes' || section === 'nodes' ? author === 'agent' : !isOption
    return isWritten && isData && authorOf(pair) !== 'agent' && !isKnown(section, set, pair)
      ? withLabel(pair, author)
      : pair
  }
  const visit = (section: string, one: Element): Element => ({
    ...one,
    children: one.children.map(child =>
      child.name === 'nvpair' ? labelled(section, one, child) : visit(section, child),
    ),
  })
  const sections = ['nodes', 'resources', ...optionSections].filter(name => within(after, 'configuration', name))
  return sections.reduce((root, name) => withSection(root, name, all => all.map(one => visit(name, one))), after)
}

/** Whether a pair is recognised without a label. */
type IsKnown = (section: string, set: Element, pair: Element) => boolean

/**
 * A command that holds a resource may replace a configured value such as `target-role=Started`. A file that still has that value must not
 * end the hold, whereas one that has gained it should. An empty set with this id tells the two apart.
 */
export function overrideId(owner: string, name: string): string {
  return `${owner}-overridden-${name}`
}

/** The owner of cluster properties, for `overrideId`. */
export const wholeCluster = 'cluster'

export function isOverridden(holder: Element | undefined, owner: string, name: string): boolean {
  return holder?.children.some(set => idOf(set) === overrideId(owner, name)) === true
}

export function withOverride(root: Element, owner: string | undefined, name: string): Element {
  const added = (children: Element[], kind: string, id: string): Element[] =>
    children.some(one => idOf(one) === id) ? children : [...children, element(kind, { id })]
  if (owner === undefined)
    return withSection(root, 'crm_config', all => added(all, 'cluster_property_set', overrideId(wholeCluster, name)))
  return withResources(root, [owner], one => ({
    ...one,
    children: added(one.children, 'meta_attributes', overrideId(owner, name)),
  }))
}

/** Records each value without a full hold that a command has replaced by a stronger one, or has removed. */
export function withOverridesRecorded(before: Element, after: Element): Element {
  if (after === before) return after
  const replaced = (holds: ReadonlyMap<string, Hold>, old: Element | undefined, now: Element | undefined): string[] =>
    [...holds].flatMap(([name, { strengthOf }]) => {
      const [was, is] = [plainValue(old, name), plainValue(now, name)]
      const isReplaced = is === undefined || strengthOf(is) > strengthOf(was)
      return now && was !== undefined && strengthOf(was) < fullHold && isReplaced ? name : []
    })
  const sectionOf = (root: Element, name: string): Element | undefined => within(root, 'configuration', name)
  const old = new Map(membersOf(sectionOf(before, 'resources')).map(one => [idOf(one), one]))
  let root = after
  for (const name of replaced(clusterHolds, sectionOf(before, 'crm_config'), sectionOf(after, 'crm_config')))
    root = withOverride(root, undefined, name)
  for (const one of membersOf(sectionOf(after, 'resources')))
    for (const name of replaced(resourceHolds, old.get(idOf(one)), one)) root = withOverride(root, idOf(one), name)
  return root
}

/** A meta-attribute of a resource, or a property in `crm_config`, from the sets that have no rule. */
export function plainValue(holder: Element | undefined, name: string): string | undefined {
  const sets = childrenOf(holder, holder?.name === 'crm_config' ? 'cluster_property_set' : 'meta_attributes')
  return sets
    .flatMap(set => (within(set, 'rule') || idOf(set).startsWith('cli-restart-') ? [] : set.children))
    .find(one => one.attributes.name === name)?.attributes.value
}
