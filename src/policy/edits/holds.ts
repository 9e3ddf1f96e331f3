// A stop, a maintenance or a ban holds primitives, but is written on a group or clone, or names one. These functions keep its effect when
// a change renames or regroups resources.

import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { documentOf, resolved, resolvedChildren } from '../document.ts'
import { isRestartSet } from '../restart-marks.ts'
import { WrongRequest } from '../wrong-request.ts'
import { authorOf, isOverridden, plainValue, withOverride } from './authorship.ts'
import { type Hold, resourceHolds } from './hold-values.ts'
import { keepingBans } from './kept-bans.ts'
import { asWrittenBy } from './running-state.ts'
import { type Lineage, outermostCovering, type Succession, successionsBetween, withTemplate } from './succession.ts'
import { idOf, membersOf } from './tree.ts'
import { ownValue, type ValueSet, withValue } from './values.ts'

/** A `file` may be older than the commands that operators have given. An `edit` began with the present text. */
export type Origin = 'file' | 'edit'

export interface Restructuring {
  /** Absent for a command, which ends no hold. */
  readonly origin?: Origin
  /** The value that the text itself gives to a meta-attribute of a resource. */
  readonly stated?: (id: string, name: string) => string | undefined
  readonly note?: (text: string) => void
  /** Throws an error about this resource. */
  readonly refuse?: (id: string, message: string) => never
}

/** Adds to `after` what keeps each primitive held as it was in `before`. Refuses if a new primitive may or may not be a held one. */
export function keepingHolds(before: Element, after: Element, given: Restructuring = {}): Element {
  const how = { stated: () => undefined, note: () => undefined, refuse: refuseCommand, ...given }
  const held = [...resourceHolds].reduce((root, [name, hold]) => keepingHold(before, root, name, hold, how), after)
  return keepingBans(before, how.origin === 'file' ? keepingWritten(before, held) : held, how)
}

/** Gives a renamed primitive the values that tools have written on it, unless the file sets them. */
function keepingWritten(before: Element, after: Element): Element {
  let root = after
  for (const { lineage, predecessors, isCertain } of successionsBetween(before, after)) {
    const [[former] = [], ...others] = predecessors
    if (!former || !isCertain || others.length > 0 || idOf(former) === idOf(lineage[0])) continue
    for (const set of former.children)
      for (const pair of set.children) {
        const [author, kind, { name = '', value = '' }] = [authorOf(pair), set.name as ValueSet, pair.attributes]
        if (author && ownValue(lineage[0], kind, name) === undefined)
          root = asWrittenBy(author, root, withValue(root, idOf(lineage[0]), kind, { name, value }))
      }
  }
  return root
}

function refuseCommand(_: string, message: string): never {
  throw new WrongRequest(message)
}

/** The value of a meta-attribute that is in effect for a primitive, and the resource from which it comes. */
interface Setting {
  readonly owner: Element
  readonly value: string
}

function settingsIn(root: Element, name: string): (lineage: Lineage) => Setting | undefined {
  const document = documentOf(root, 0)
  const valueIn = (holder: Element): string | undefined =>
    childrenOf(holder, 'meta_attributes')
      .map(set => resolved(document, set))
      .filter(set => !isRestartSet(set) && !within(set, 'rule'))
      .flatMap(set => resolvedChildren(document, set, 'nvpair'))
      .find(pair => pair.attributes.name === name)?.attributes.value
  return lineage =>
    lineage
      .flatMap(owner => withTemplate(root, owner).map(holder => ({ owner, value: valueIn(holder) })))
      .find((one): one is Setting => one.value !== undefined)
}

type How = Restructuring & Required<Omit<Restructuring, 'origin'>>

function keepingHold(before: Element, after: Element, name: string, hold: Hold, how: How): Element {
  const [was, is] = [settingsIn(before, name), settingsIn(after, name)]
  const strengthOf = (setting: Setting | undefined): number => hold.strengthOf(setting?.value)
  const resourcesIn = (root: Element): Map<string, Element> =>
    new Map(membersOf(within(root, 'configuration', 'resources')).map(one => [idOf(one), one]))
  const [old, now] = [resourcesIn(before), resourcesIn(after)]

  /** Whether the author of the text has meant to end this hold. */
  function isLifted(held: Setting, setting: Setting | undefined): boolean {
    const carrier = idOf(held.owner)
    const isStated = hold.strengthOf(how.stated(carrier, name)) >= strengthOf(held)
    if (how.origin === 'edit' && now.has(carrier) && !isStated) return true
    const id = setting && idOf(setting.owner)
    if (id === undefined || how.stated(id, name) === undefined) return false
    if (how.origin === 'file' && isOverridden(old.get(id), id, name)) return false
    return id === carrier || (isStated && plainValue(old.get(id), name) === undefined)
  }

  const all = successionsBetween(before, after)
  const kept = new Map<Succession, Setting>()
  for (const one of all) {
    const settings = one.predecessors.map(was)
    const held = settings.reduce((a, b) => (strengthOf(b) > strengthOf(a) ? b : a), undefined)
    const setting = is(one.lineage)
    if (!held || strengthOf(setting) >= strengthOf(held) || isLifted(held, setting)) continue
    if (!one.isCertain || settings.some(other => strengthOf(other) < strengthOf(held))) {
      const [id, former] = [idOf(one.lineage[0]), idOf((one.predecessors[settings.indexOf(held)] as Lineage)[0])]
      const remedy = `Give ${id} ${name}=${held.value}, delete ${former} first, or run: ${hold.release(idOf(held.owner))}`
      how.refuse(id, `${id} may be ${former} under another name, and that is ${hold.state}. ${remedy}`)
    }
    kept.set(one, held)
  }

  let root = after
  const set = (id: string, value: string | null): void => {
    root = withValue(root, id, 'meta_attributes', { name, value })
    if (how.origin === 'file' && how.stated(id, name) !== undefined) root = withOverride(root, id, name)
  }
  for (const value of new Set([...kept.values()].map(one => one.value))) {
    const chosen = [...kept].filter(([, held]) => held.value === value)
    // A primitive that is held on its own stays so when its group is enabled.
    const inherited = chosen.flatMap(([one, held]) => (held.owner.name === 'primitive' ? [] : one))
    const alike = all.filter(one => is(one.lineage)?.value === value)
    const covering = outermostCovering(all, new Set([...inherited, ...alike]))
    const done = new Set<string>()
    for (const [one, held] of chosen) {
      const formerly = one.lineage.find(it => idOf(it) === idOf(held.owner))
      const stays = formerly && plainValue(formerly, name) === value
      const target = stays ? formerly : (covering.get(one) ?? one.lineage[0])
      for (const inner of one.lineage.slice(0, one.lineage.indexOf(target))) {
        // The value of a template cannot be removed for one of its users.
        if (plainValue(withTemplate(after, inner)[1], name) !== undefined) set(idOf(inner), value)
        else if (is([inner]) && hold.strengthOf(is([inner])?.value) < strengthOf(held)) set(idOf(inner), null)
      }
      if (done.has(idOf(target))) continue
      done.add(idOf(target))
      if (!stays) set(idOf(target), value)
      how.note(`${idOf(target)} stays ${hold.state}. To end that: ${hold.release(idOf(target))}`)
    }
  }
  return root
}
