// The commands of cibadmin, as pure functions from an exported CIB to the changed CIB.

import { applyPatchset } from '../../formats/cib/patchset.ts'
import { element, isElement, updating } from '../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { exit, ToolError } from './exit.ts'
import { select } from './xpath.ts'

/** `scope` is the path of a section. An `xpath` overrides it. */
export interface Selection {
  readonly scope: string
  readonly xpath: string | undefined
}

/** A whole CIB must not be older than the current one. With a scope, only that section of the input is used. */
export function replaced(root: Element, given: Element, selection: Selection): Element {
  const { scope, xpath } = selection
  if (xpath !== undefined) return substituted(root, [found(root, given, selection)], given)
  if (given.name !== 'cib' && scope.endsWith(`/${given.name}`)) return withSection(root, scope, () => given)
  if (given.name !== 'cib') return substituted(root, [found(root, given, selection)], given)
  if (scope === '/cib') return notOlder(given, root)
  const [section] = select(given, scope)
  if (!section) throw new ToolError(exit.noSuchObject, `the input has no ${scope}`)
  return withSection(root, scope, () => section)
}

export function created(root: Element, given: Element, { scope, xpath }: Selection): Element {
  if (xpath !== undefined || !scope.startsWith('/cib/configuration/'))
    throw new ToolError(exit.usage, '--create needs a section of the configuration as --scope')
  return withSection(root, scope, section => {
    const added = given.name === section.name ? given.children : [given]
    const twin = added.find(one => isElement(one) && section.children.some(old => isSame(old, one)))
    if (twin) throw new ToolError(exit.exists, `${nameOf(twin)} exists already`)
    return { ...section, children: [...section.children, ...added] }
  })
}

/** Adds and overwrites attributes and children, and removes none. */
export function modified(root: Element, given: Element, selection: Selection): Element {
  function merged(old: Element, update: Element): Element {
    if (Object.entries(update.attributes).some(isIncrement))
      throw new ToolError(exit.unimplemented, 'value++ and value+=N are not supported')
    const children = [...old.children]
    for (const child of update.children) {
      const at = isElement(child) ? children.findIndex(one => isSame(one, child)) : -1
      if (at < 0) children.push(child)
      else children[at] = merged(children[at] as Element, child)
    }
    return { ...old, attributes: { ...old.attributes, ...update.attributes }, children }
  }
  const old = found(root, given, selection)
  return substituted(root, [old], merged(old, given))
}

/** Pacemaker evaluates a value that begins with the name of its attribute, as in `epoch="epoch++"`. */
function isIncrement([name, value]: readonly [string, string]): boolean {
  return value.startsWith(`${name}++`) || value.startsWith(`${name}+=`)
}

/** Deletes the first match. It is no error if there is none. */
export function deleted(root: Element, given: Element, selection: Selection): Element {
  // A whole section stands for its children.
  const isSection = selection.xpath === undefined && selection.scope.endsWith(`/${given.name}`) && given.name !== 'cib'
  return (isSection ? given.children.filter(isElement) : [given]).reduce(
    (rest, one) => without(rest, matches(rest, one, selection).slice(0, 1)),
    root,
  )
}

export function deletedAll(root: Element, xpath: string): Element {
  return without(root, matches(root, element(''), { scope: '/cib', xpath }))
}

/** Refuses a deletion that Pacemaker would make in the status section. `root` has that section. */
export function refuseDeletionInStatus(root: Element, given: Element, selection: Selection, isOfAll: boolean): void {
  const found = matches(root, given, selection)
  const status = new Set(select(root, '/cib/status//*'))
  if ((isOfAll ? found : found.slice(0, 1)).some(one => status.has(one) || one.name === 'status'))
    refuseStatus('status')
}

/** Without an XPath, a match must have all attributes of `given`. */
function matches(root: Element, given: Element, { scope, xpath }: Selection): readonly Element[] {
  refuseStatus(xpath ?? scope)
  const fits = ({ name, attributes }: Element): boolean =>
    name === given.name && Object.entries(given.attributes).every(([key, value]) => attributes[key] === value)
  return xpath === undefined ? select(root, `${scope}//*`).filter(fits) : select(root, xpath)
}

function without(root: Element, gone: readonly Element[]): Element {
  if (gone.includes(root)) throw new ToolError(exit.usage, 'the root cannot be deleted')
  return gone.length === 0 ? root : substituted(root, gone, undefined)
}

/** Leaves only the nodes, without their attributes. */
export function erased(root: Element): Element {
  const nodes = childrenOf(within(root, 'configuration', 'nodes'), 'node').map(one => ({ ...one, children: [] }))
  const sections = [element('crm_config'), element('nodes', {}, nodes), element('resources'), element('constraints')]
  const attributes = { ...root.attributes, admin_epoch: String(Number(root.attributes.admin_epoch ?? 0) + 1) }
  return { ...root, attributes, children: [element('configuration', {}, sections)] }
}

/** `--modify --allow-create`. */
export function modifiedOrCreated(root: Element, given: Element, selection: Selection): Element {
  const { scope, xpath } = selection
  const isThere =
    xpath !== undefined || [...select(root, scope), ...select(root, `${scope}//*`)].some(one => isSame(one, given))
  if (isThere) return modified(root, given, selection)
  refuseStatus(scope)
  return created(root, given, selection)
}

/** Only relabels the CIB, since each schema of Pacemaker 2 is a superset of the previous one. */
export function upgraded(root: Element): Element {
  const schema = root.attributes['validate-with'] ?? ''
  if (/^pacemaker-3\.[0-8]$/.test(schema))
    return { ...root, attributes: { ...root.attributes, 'validate-with': 'pacemaker-3.9' } }
  if (!/^pacemaker-[0-2]\./.test(schema)) return root
  throw new ToolError(
    exit.unimplemented,
    `${schema} cannot be upgraded here: upgrade a copy, and replace the CIB by it`,
  )
}

/**
 * Extracts the changes of transient standby from a patch: crmsh sets standby until the next reboot by patching the status section. It
 * computes patches from two reads of the CIB, so any other status change in them is accidental.
 */
export function standbyChanges(
  read: () => Element,
  patch: Element,
): readonly { readonly node: string; readonly value: string | null }[] {
  const children = patch.children.filter(one =>
    /^\/cib\/status\/.*\/transient_attributes/.test(one.attributes.path ?? ''),
  )
  if (children.length === 0) return []
  const before = read()
  const after = applyPatchset(before, { ...patch, children })
  if ('error' in after) throw new ToolError(exit.error, after.error)
  const states = (root: Element) => childrenOf(within(root, 'status'), 'node_state')
  const standbyIn = (state: Element | undefined) =>
    (state && select(state, "//nvpair[@name='standby']")[0]?.attributes.value) ?? null
  return states(after.root).flatMap((state, at) => {
    const value = standbyIn(state)
    return value === standbyIn(states(before)[at]) ? [] : [{ node: state.attributes.uname ?? '', value }]
  })
}

function notOlder(given: Element, root: Element): Element {
  const versionOf = ({ attributes }: Element) => [Number(attributes.admin_epoch ?? 0), Number(attributes.epoch ?? 0)]
  const [[admin = 0, epoch = 0], [ownAdmin = 0, ownEpoch = 0]] = [versionOf(given), versionOf(root)]
  if (admin > ownAdmin || (admin === ownAdmin && epoch >= ownEpoch)) return given
  throw new ToolError(
    exit.old,
    `stale version: the input has ${admin}.${epoch}, and the CIB has ${ownAdmin}.${ownEpoch}`,
  )
}

function found(root: Element, given: Element, { scope, xpath }: Selection): Element {
  refuseStatus(xpath ?? scope)
  const candidates =
    xpath === undefined ? [...select(root, scope), ...select(root, `${scope}//*`)] : select(root, xpath)
  const old = candidates.find(one => xpath !== undefined || isSame(one, given))
  if (!old) throw new ToolError(exit.noSuchObject, `there is no ${xpath ?? nameOf(given)}`)
  refuseStatus(old.name)
  return old
}

function refuseStatus(path: string): void {
  if (/(?:^|\/)(?:status|node_state|lrm\w*|transient_attributes)(?:$|[/[])/.test(path))
    throw new ToolError(
      exit.unimplemented,
      'the status section cannot be written: use crm_attribute, crm_resource or crm_ticket',
    )
}

function withSection(root: Element, scope: string, change: (section: Element) => Element): Element {
  refuseStatus(scope)
  if (!sections.test(scope)) throw new ToolError(exit.usage, `a CIB has no section ${scope}`)
  return updating(root, scope.split('/').slice(2), change)
}

const sections =
  /^\/cib\/configuration(?:\/(?:crm_config|nodes|resources|constraints|(?:rsc|op)_defaults|acls|fencing-topology|tags|alerts))?$/

function substituted(root: Element, all: readonly Element[], now: Element | undefined): Element {
  const old = new Set(all)
  function visit(one: Element): Element[] {
    if (old.has(one)) return now ? [now] : []
    const children = one.children.flatMap(visit)
    const same = children.length === one.children.length && children.every((child, at) => child === one.children[at])
    return [same ? one : { ...one, children }]
  }
  return visit(root)[0] as Element
}

function isSame(old: Element, { name, attributes: { id } }: Element): boolean {
  return old.name === name && (id === undefined || old.attributes.id === id)
}

function nameOf({ name, attributes }: Element): string {
  return `${name} ${attributes.id ?? ''}`.trim()
}
