import { promoted as promotedRole, type Resource } from '../../../gen/policy/state.ts'
import { readRole } from '../../formats/cib/data-types.ts'
import { printInstant, readInstant } from '../../formats/cib/dates.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import { elementsAt } from '../elements.ts'
import { descendants } from '../support/limitation.ts'
import { WrongRequest } from '../wrong-request.ts'
import { instancesOf } from './instances.ts'
import { freshId, idOf, isClone, lineageOf, membersOf, nodeIn, unameOf, withSection } from './tree.ts'

export interface Placement {
  readonly resource: string
  readonly node?: string | undefined
  /** Restricts the request to the promoted role. */
  readonly promoted?: boolean | undefined
  /** The end of a move or ban, in seconds since 1970. */
  readonly until?: number | undefined
  /** As with `crm_resource`, the moves and bans of other members of a group stay, and so does a preference that a ban makes void. */
  readonly alone?: boolean | undefined
}

/** As `crm_resource --move`: prefers the node, or without one bans the resource from where it is. */
export function moved(root: Element, placement: Placement): Element {
  const resource = constrained(root, placement)
  if (!placement.promoted && isClone(lineageOf(root, resource)[0]) && activeNodes(root, placement).length > 1)
    throw new WrongRequest(
      `${resource} is active on several nodes: move its promoted role (--promoted), or ban it from a node`,
    )
  if (placement.node === undefined) return banned(root, placement)
  const node = unameOf(nodeIn(root, placement.node))
  // The preference from an earlier move of the group, or of another member, would tie with this one.
  const family = placement.alone ? [resource] : familyOf(root, resource)
  const free = withoutConstraints(
    root,
    one =>
      isManual(one) &&
      family.includes(one.attributes.rsc ?? '') &&
      (idOf(one).startsWith('cli-prefer-') || (one.attributes.rsc === resource && nodeOf(one) === node)),
  )
  return withLocation(free, `cli-prefer-${resource}`, { ...placement, resource, node }, 'INFINITY')
}

/** As `crm_resource --ban`. Without a node, the CIB needs its status. */
export function banned(root: Element, placement: Placement): Element {
  const resource = constrained(root, placement)
  const node = placement.node === undefined ? currentNode(root, placement) : unameOf(nodeIn(root, placement.node))
  const id = `cli-ban-${resource}-on-${node}`
  const old = manualConstraints(root).find(one => idOf(one) === id)
  // Narrowing a ban to the promoted role would start the resource there.
  const isWhole = old && readRole(old.attributes.role) !== promotedRole
  if (isWhole && placement.promoted && endOf(old) === undefined) return root
  // A whole ban with a lifetime may end first, so both stay.
  const replaced = isWhole && placement.promoted ? undefined : old
  // A preference for this node would be void for good, and status would show both.
  const isVoid = (one: Element) =>
    !placement.alone &&
    !placement.promoted &&
    placement.until === undefined &&
    idOf(one) === `cli-prefer-${resource}` &&
    nodeOf(one) === node
  const free = withoutConstraints(root, one => one === replaced || isVoid(one))
  return withLocation(free, id, { ...placement, resource, node }, '-INFINITY')
}

/** As `crm_resource --clear`, but also for the members of a group. */
export function cleared(root: Element, placement: Placement): Element {
  const [resource] = lineageOf(root, constrained(root, placement))
  const ids = [resource, ...(placement.alone && !isClone(resource) ? [] : membersOf(resource))].map(idOf)
  const node = placement.node === undefined ? undefined : unameOf(nodeIn(root, placement.node))
  return withoutConstraints(
    root,
    one => isManual(one) && ids.includes(one.attributes.rsc ?? '') && (node === undefined || nodeOf(one) === node),
  )
}

/** As `crm_resource --clear --expired`: removes the moves and bans that have ended, of one resource or node if those are given. */
export function withoutExpired(
  root: Element,
  only: { readonly resource?: string | undefined; readonly node?: string | undefined },
  now: number,
): Element {
  const node = only.node === undefined ? undefined : unameOf(nodeIn(root, only.node))
  const chosen = manualConstraints(root).filter(
    one => (endOf(one) ?? Infinity) <= now && (node === undefined || nodeOf(one) === node),
  )
  const spared = only.resource === undefined ? [] : manualConstraints(cleared(root, { resource: only.resource }))
  return withoutConstraints(root, one => chosen.includes(one) && !spared.includes(one))
}

/** The end of a constraint's lifetime, in seconds since 1970. */
export function endOf(constraint: Element): number | undefined {
  const { operation, end = '' } = within(constraint, 'rule', 'date_expression')?.attributes ?? {}
  return operation === 'lt' ? readInstant(end) : undefined
}

/** The constraints that moves and bans have left. */
export function manualConstraints(root: Element): readonly Element[] {
  return within(root, 'configuration', 'constraints')?.children.filter(isManual) ?? []
}

export function isManual(constraint: Element): boolean {
  return constraint.name === 'rsc_location' && /^cli-(ban|prefer|standby)-/.test(idOf(constraint))
}

/** Describes a constraint left by a move or ban: `may not run on alpha (cli-ban-web-on-alpha)`. `now` is in seconds. */
export function manualEffect(constraint: Element, now = 0): string {
  const { id = '', score = '', role } = { ...within(constraint, 'rule')?.attributes, ...constraint.attributes }
  const end = endOf(constraint)
  const where = `${nodeOf(constraint) ?? 'one node'}${end === undefined ? '' : ` until ${printInstant(end)}${end <= now ? ', which has passed' : ''}`}`
  if (id.startsWith('cli-prefer') && !score.startsWith('-')) return `prefers ${where} (${id})`
  return `may not ${readRole(role) === promotedRole ? 'be promoted' : 'run'} on ${where} (${id})`
}

/** The one node on which the resource is active, or promoted. */
function currentNode(root: Element, placement: Placement): string {
  const [node, ...more] = activeNodes(root, placement)
  if (node !== undefined && more.length === 0) return node
  const role = placement.promoted ? 'promoted' : 'active'
  const is = node === undefined ? `not ${role}` : `${role} on several nodes`
  throw new WrongRequest(`${placement.resource} is ${is}: name a node`)
}

export function activeNodes(root: Element, { resource, promoted }: Placement): readonly string[] {
  const counts = (one: Resource): boolean => !promoted || one.role === promotedRole
  return [...new Set(instancesOf(root, resource).flatMap(one => (counts(one.instance) ? one.nodes : [])))]
}

/** The ids of a resource's outermost parent, and of all resources in it. */
function familyOf(root: Element, resource: string): readonly string[] {
  const top = lineageOf(root, resource).at(-1) as Element
  return [top, ...membersOf(top)].map(idOf)
}

export function withoutConstraints(root: Element, unwanted: (constraint: Element) => boolean): Element {
  return withSection(root, 'constraints', all => all.filter(one => !unwanted(one)))
}

export function withLocation(root: Element, id: string, at: Placement & { node: string }, score: string): Element {
  const role = at.promoted ? promotedName(root) : 'Started'
  const { element } = elementsAt(root)
  const own = { id: freshId(root, id), rsc: at.resource, role }
  const location =
    at.until === undefined
      ? element('rsc_location', { ...own, node: at.node, score })
      : element('rsc_location', own, [lifetimeRule(root, own.id, { ...at, until: at.until }, score)])
  return withSection(root, 'constraints', all => [...all, location])
}

/**
 * The ids are Pacemaker's. The rule repeats the role of its constraint, because the scheduler takes it from there, and would otherwise
 * ban all instances of a clone instead of the promoted one.
 */
function lifetimeRule(
  root: Element,
  id: string,
  at: Placement & { node: string; until: number },
  score: string,
): Element {
  const { element } = elementsAt(root)
  const idFor = (ofBan: string, ofMove: string): string =>
    freshId(root, id.startsWith('cli-prefer-') ? `cli-prefer-${ofMove}-${at.resource}` : `${id}-${ofBan}`)
  const role = at.promoted && { role: promotedName(root) }
  return element('rule', { id: idFor('rule', 'rule'), score, 'boolean-op': 'and', ...role }, [
    element('expression', {
      id: idFor('expr', 'expr'),
      attribute: '#uname',
      operation: 'eq',
      value: at.node,
      type: 'string',
    }),
    element('date_expression', { id: idFor('lifetime', 'lifetime-end'), operation: 'lt', end: printInstant(at.until) }),
  ])
}

/** Schemas before 3.7 know only the old name, and Pacemaker's tools validate what they read. */
export function promotedName({ attributes }: Element): string {
  return /^pacemaker-([0-2]\.\d+|3\.[0-6])$/.test(attributes['validate-with'] ?? '') ? 'Master' : 'Promoted'
}

/** Instances are placed by constraints on their clone. */
function constrained(root: Element, { resource, promoted }: Placement): string {
  const clone = lineageOf(root, resource).find(isClone)
  if (promoted && !instancesOf(root, resource).some(one => one.instance.promotable))
    throw new WrongRequest(`${resource} is not promotable`)
  return clone ? idOf(clone) : resource
}

/** With a lifetime, the node is named in a rule. */
function nodeOf(constraint: Element): string | undefined {
  return constraint.attributes.node ?? descendants(constraint).find(one => one.attributes.value)?.attributes.value
}
