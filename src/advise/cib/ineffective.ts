import { promoted } from '../../../gen/policy/state.ts'
import { readRole, readScore } from '../../formats/cib/data-types.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { nearest } from '../../formats/nearest.ts'
import { isClone, isPromotable, outermost } from './configured.ts'
import { type CibFinding, finding } from './finding.ts'
import { edgesOf } from './graph.ts'
import { devicesIn, fencingLevels } from './search/site.ts'
import type { Subject } from './subject.ts'

/** Constraints and fencing levels that can have no effect, whatever happens. */
export function ineffectiveFindings(subject: Subject): readonly CibFinding[] {
  return [
    ...subject.constraints.flatMap(one => [
      ...withoutRole(one, subject),
      ...withoutNode(one, subject),
      ...empty(one, subject),
    ]),
    ...fencingLevels(subject.document).flatMap(one => [...withoutNode(one, subject), ...withoutDevice(one, subject)]),
    ...repeated(subject),
    ...subject.constraints.flatMap(one => withinGroup(one, subject)),
  ]
}

function noEffect({ attributes: { id }, line }: Element, why: string, remedy: string): CibFinding {
  return finding('warning', 'effective', [line], `${id} has no effect: ${why}.`, remedy)
}

/** Only instances of promotable clones ever have the role Promoted. */
function withoutRole(element: Element, { resources }: Subject): CibFinding[] {
  const { attributes: a, children } = element
  const isPromotedRole = (role: string | undefined) => readRole(role) === promoted
  const changes = (action: string | undefined) => action === 'promote' || action === 'demote'
  const needPromotion = [
    isPromotedRole(a['rsc-role'] ?? a.role ?? (children.length === 1 ? children[0]?.attributes.role : undefined)) &&
      a.rsc,
    isPromotedRole(a['with-rsc-role']) && a['with-rsc'],
    changes(a['first-action']) && a.first,
    changes(a['then-action'] ?? a['first-action']) && a.then,
  ]
  return needPromotion.flatMap(id => {
    const one = resources.get(id || '')
    if (!one || isPromotable(outermost(one))) return []
    if (element.name === 'rsc_order' && id === a.then && a['then-action'] === undefined)
      return noEffect(
        element,
        `${a['first-action']} also applies to ${id}, which has no action of its own and is not promotable`,
        `use start or stop as the action of ${id}`,
      )
    const plain = element.name === 'rsc_order' ? `use start or stop as the action of ${id}` : `remove the role of ${id}`
    const remedy = isClone(outermost(one)) ? `set promotable=true for ${outermost(one).id}, or ${plain}` : plain
    return noEffect(element, `it refers to the Promoted role of ${id}, which is not promotable`, remedy)
  })
}

function withoutNode(element: Element, { input }: Subject): CibFinding[] {
  const [only, more] = element.children.flatMap(rule => rule.children.map(one => one.attributes))
  const compared =
    !more && only?.attribute === '#uname' && only.operation === 'eq' && !only['value-source'] ? only.value : undefined
  const node = element.attributes.node ?? element.attributes.target ?? compared
  const names = input.nodes.map(one => one.name)
  if (node === undefined || names.length === 0 || names.some(one => one.toLowerCase() === node.toLowerCase())) return []
  return [noEffect(element, `there is no node ${node}`, corrected(node, names))]
}

function withoutDevice(level: Element, { resources }: Subject): CibFinding[] {
  return devicesIn(level)
    .filter(name => !resources.has(name) && name !== 'watchdog')
    .map(name => noEffect(level, `there is no device ${name}`, corrected(name, resources.keys())))
}

function corrected(name: string, known: Iterable<string>): string {
  const meant = nearest(name, known)
  return meant === undefined ? 'correct the name, or remove it' : `write ${meant} if that was meant, or remove it`
}

function empty(element: Element, { locations }: Subject): CibFinding[] {
  const { name, attributes: a, children } = element
  if (a['rsc-pattern'] !== undefined && !locations.some(one => one.name === a.id))
    return [noEffect(element, `no resource matches ${a['rsc-pattern']}`, 'correct the pattern')]
  if (name !== 'rsc_colocation' || children.length > 0) return []
  if (a.rsc === a['with-rsc'])
    return [noEffect(element, `it colocates ${a.rsc} with itself`, 'name the other resource')]
  return (readScore(a.score ?? '') ?? 0) === 0
    ? [noEffect(element, 'its score is 0', 'give it a score, or remove it')]
    : []
}

/** Finds duplicate constraints. Those with finite scores are skipped, because their scores add up. */
function repeated({ constraints }: Subject): CibFinding[] {
  const absolute = constraints.filter(one => one.children.length === 0 && !/^[+-]?\d/.test(one.attributes.score ?? ''))
  const signature = ({ attributes }: Element) =>
    Object.entries({ ...attributes, id: '' })
      .sort()
      .join()
  return [...edgesOf(absolute.map(one => [signature(one), one] as const)).values()].flatMap(([first, ...duplicates]) =>
    duplicates.map(one => ({
      ...noEffect(one, `it duplicates ${first?.attributes.id}`, 'remove it'),
      severity: 'note' as const,
    })),
  )
}

/** Members of a group already run together, and start in their order. */
function withinGroup(element: Element, subject: Subject): CibFinding[] {
  const { attributes: a } = element
  const [first = '', next = ''] = element.name === 'rsc_order' ? [a.first, a.then] : [a['with-rsc'], a.rsc]
  const group = subject.resources.get(first)?.parent
  if (
    !group ||
    group !== subject.resources.get(next)?.parent ||
    group.meta.has('ordered') ||
    group.meta.has('collocated')
  )
    return []
  const starts = [a['first-action'], a['then-action']].every(one => (one ?? 'start') === 'start')
  if (!starts || a.score?.startsWith('-') || subject.place(first) >= subject.place(next)) return []
  return [{ ...noEffect(element, `group ${group.id} already implies it`, 'remove it'), severity: 'note' }]
}
