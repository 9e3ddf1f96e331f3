import type { Diagnostic } from '../../core/diagnostic.ts'
import { findingsIn } from './read-cib.ts'
import { isElement } from './verbatim.ts'
import { type Element, within } from './xml.ts'

/** The elements whose id is only a label. That of a resource, a node, a tag or an alert has a meaning, and cannot be made up. */
const labelled: ReadonlySet<string> = new Set([
  ...['nvpair', 'cluster_property_set', 'instance_attributes', 'meta_attributes', 'utilization', 'op'],
  ...['rule', 'expression', 'date_expression', 'date_spec', 'duration', 'rsc_expression', 'op_expression'],
  ...['rsc_location', 'rsc_colocation', 'rsc_order', 'rsc_ticket', 'resource_set', 'fencing-level', 'recipient'],
])
const maxWarnings = 10
const maxStemLength = 100

/**
 * Writes the missing ids into the text of a CIB, of which `root` is the tree. The ids depend only on the text, so all nodes supply the
 * same. No line is added, and the warnings refer to the given text.
 */
export function withMissingIds(
  root: Element,
  text: string,
  file: string,
): { readonly text: string; readonly warnings: readonly Diagnostic[] } {
  const finding = findingsIn(text, file)
  const warnings: Diagnostic[] = []
  let [result, copied] = ['', 0]
  const configuration = within(root, 'configuration')
  const ids = configuration && missingIds(configuration)
  if (!configuration || !ids?.size) return { text, warnings }
  for (const [element, end] of endsOfNames(configuration, text)) {
    const id = ids.get(element)
    if (id === undefined) continue
    result += `${text.slice(copied, end)} id="${id}"`
    copied = end
    if (warnings.length < maxWarnings)
      warnings.push(finding(element, 'warning', 'CB014', `<${element.name}> has no id, and is given ${id}`))
  }
  return { text: result + text.slice(copied), warnings }
}

/** Pairs the elements with the offsets after the names in their start tags. Their lines and columns are not exact enough for an edit. */
function* endsOfNames(configuration: Element, text: string): Generator<readonly [Element, number]> {
  const pending = [configuration]
  for (const { 0: markup, 1: name, index } of text.matchAll(/<(?:!--.*?-->|!\[CDATA\[.*?]]>|\?.*?\?>|([^\s/>]+))/gs)) {
    const element = pending.at(-1)
    if (!element) return
    if (name !== element.name) continue
    yield [element, index + markup.length]
    pending.pop()
    for (const child of element.children.filter(isElement).reverse()) pending.push(child)
  }
}

/** Names each element after its nearest ancestor with an id, as pcs does, with a number if that name is taken. */
function missingIds(configuration: Element): ReadonlyMap<Element, string> {
  const supplied = new Map<Element, string>()
  const taken = new Set<string | undefined>()
  const counts = new Map<string, number>()
  function collect({ attributes, children }: Element): void {
    taken.add(attributes.id).add(attributes['id-ref'])
    children.forEach(collect)
  }
  function unique(wanted: string): string {
    const stem = wanted
      .slice(0, maxStemLength)
      .replace(/[^\w.-]/g, '_')
      .replace(/^[\d.-]/, '_$&')
    let [id, count] = [stem, counts.get(stem) ?? 1]
    while (taken.has(id)) id = `${stem}-${++count}`
    counts.set(stem, count)
    taken.add(id)
    return id
  }
  function visit(element: Element, owner: string): void {
    const { name, attributes, children } = element
    if (labelled.has(name) && attributes.id === undefined && attributes['id-ref'] === undefined)
      supplied.set(element, unique(`${owner}-${attributes.name ?? name}`))
    for (const child of children) visit(child, attributes.id ?? supplied.get(element) ?? owner)
  }
  const sections = configuration.children.filter(isElement)
  sections.forEach(collect)
  for (const section of sections) visit(section, section.name)
  return supplied
}
