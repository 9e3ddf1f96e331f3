import { type CibObject, optionSections, topology } from '../../formats/cib/crm/objects.ts'
import { namesIn } from '../../formats/cib/read-cib.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { isSetByCommand, shownObjects } from './running-state.ts'

const contents: ReadonlyMap<string, string> = new Map([
  ['constraints', 'constraints'],
  [topology, 'fencing levels'],
  ['alerts', 'alerts'],
  ['acls', 'ACLs'],
  ['crm_config', 'properties'],
  ['rsc_defaults', 'resource defaults'],
  ['op_defaults', 'operation defaults'],
])

/** The kinds of statements of which a change leaves none, as a file does that was cut off. `deleted` lists the resources that it deletes. */
export function emptiedSections(before: Element, after: Element, deleted: readonly string[]): string[] {
  const [old, now] = [shownObjects(before), shownObjects(after)]
  const counts = ({ section, element }: CibObject): boolean => {
    if (section === 'constraints') return !namesIn(element).some(id => deleted.includes(id))
    if (section === topology)
      return element.children.some(level => !level.attributes.devices?.split(',').some(id => deleted.includes(id)))
    // The options that commands have set stay, even if the file has none.
    return !optionSections.includes(section) || element.children.some(pair => !isSetByCommand(section, element, pair))
  }
  const hasAny = (all: readonly CibObject[], name: string): boolean =>
    all.some(one => one.section === name && counts(one))
  return [...contents].flatMap(([name, text]) => (hasAny(old, name) && !hasAny(now, name) ? text : []))
}
