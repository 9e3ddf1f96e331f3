import { cleanUpResources } from '../../../gen/survival/faults.ts'
import { shellWord } from '../../core/shell.ts'
import { setOf } from '../../core/value.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { type Edit, withSection } from '../../policy/edits/tree.ts'
import { overridden } from '../../policy/edits/values.ts'
import { elementsAt } from '../../policy/elements.ts'
import { reconfigured, type Scope } from './search/scope.ts'

/** A small change of a CIB: its description, and a function that applies it to a search scope. */
export interface Change {
  readonly text: string
  /** The ids of the affected elements. */
  readonly ids: readonly string[]
  /** The meta-attribute of a resource that it sets, if any. */
  readonly sets?: string
  readonly apply: (scope: Scope) => Scope
}

/** A change that affects only the configuration, not the status. */
export interface CibEdit extends Change {
  readonly edit: Edit
}

function editSection(
  text: string,
  ids: readonly string[],
  section: string,
  edit: (children: Element[], root: Element) => Element[],
): CibEdit {
  const whole: Edit = root => withSection(root, section, all => edit(all, root))
  return { text, ids, edit: whole, apply: scope => reconfigured(scope, whole(scope.root)) }
}

export function removeConstraints(ids: readonly string[], text = `remove ${ids.join(' and ')}`): Change {
  return editSection(text, ids, 'constraints', all => all.filter(one => !ids.includes(one.attributes.id ?? '')))
}

export function amendConstraint(id: string, attributes: Element['attributes']): CibEdit {
  const text = `set ${Object.entries(attributes)
    .map(pair => pair.join('='))
    .join(' ')} in ${id}`
  return editSection(text, [id], 'constraints', all =>
    all.map(one => (one.attributes.id === id ? { ...one, attributes: { ...one.attributes, ...attributes } } : one)),
  )
}

export function addConstraint(text: string, name: string, attributes: Element['attributes']): Change {
  return editSection(text, [], 'constraints', (all, root) => [
    ...all,
    elementsAt(root).element(name, { id: text, ...attributes }),
  ])
}

/** Sets a meta-attribute of a resource, and removes the existing values from it and its members. */
export function setMeta(id: string, name: string, value: string): CibEdit {
  const edit = editSection(`set ${name}=${value} for ${id}`, [id], 'resources', all =>
    all.map(one => (one.attributes.id === id ? { ...one, children: overridden(one.children, one, name, value) } : one)),
  )
  return { ...edit, sets: name }
}

export function setResourceDefault(name: string, value: string): CibEdit {
  return editSection(`set ${name}=${value} in the resource defaults`, [], 'rsc_defaults', (all, root) =>
    overridden(all, root, name, value),
  )
}

export function cleanUp(name: string): Change {
  const text = `repair ${name}, then run pcs resource cleanup ${shellWord(name)} (or crm resource cleanup)`
  return { text, ids: [], apply: scope => ({ ...scope, start: cleanUpResources(scope.start, setOf([name])) }) }
}
