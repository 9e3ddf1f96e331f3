import { meaningOf, references, targetsIn } from '../../formats/cib/crm/meaning.ts'
import {
  byKey,
  type CibObject,
  keyOf,
  objectsOf,
  optionSections,
  topology,
  withObjects,
} from '../../formats/cib/crm/objects.ts'
import { type Ids, reconciled } from '../../formats/cib/crm/reconcile.ts'
import { namesIn } from '../../formats/cib/read-cib.ts'
import { descendants } from '../../formats/cib/text/elements.ts'
import { ParseError } from '../../formats/cib/text/words.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { isRestartSet } from '../restart-marks.ts'
import { satelliteIdOf } from '../satellites.ts'
import { isOverridden, overrideId, plainValue, wholeCluster } from './authorship.ts'
import { fitted } from './fit.ts'
import { clusterHolds, resourceHolds } from './hold-values.ts'
import { keepingHolds, type Origin } from './holds.ts'
import { isEmptySet, isSetByCommand, isState, isStatePair, withoutState } from './running-state.ts'
import { idOf, unameOf, withChild, withSection } from './tree.ts'
import { withPair } from './values.ts'

export interface Applied {
  readonly root: Element
  /** The ways in which the result differs from the text. */
  readonly notes: readonly string[]
}

/** What a text may do to the satellites. */
export interface SatelliteRules {
  /** Those of corosync.conf. Without them, an id is taken as it is written. */
  readonly listed?: readonly { readonly node: number; readonly name?: string }[] | undefined
  /** Whether a file that lists nodes deletes the satellites that it lacks. A text from the editor always does. */
  readonly mayDelete?: boolean | undefined
}

interface Context extends Ids {
  readonly satellites: 'kept' | 'kept with a note' | 'deleted'
  readonly origin: Origin
  readonly notes: string[]
}

/** Makes the objects of a text the configuration, and keeps the running state. An object whose meaning stays is not touched. */
export function applied(
  root: Element,
  text: readonly CibObject[],
  origin: Origin,
  { listed, mayDelete }: SatelliteRules = {},
): Applied {
  const old = byKey(objectsOf(root))
  const named = byKey(text)
  const given = text.map(one => withAgentsIds(identified(one, old, named, listed), old))
  const elements = text.flatMap(one => descendants(one.element)).filter(one => !references.includes(one.name))
  // A file without nodes says nothing about them.
  const listsNodes = text.some(one => one.section === 'nodes')
  const satellites = !listsNodes ? 'kept' : origin === 'edit' || mayDelete ? 'deleted' : 'kept with a note'
  const context: Context = {
    satellites,
    origin,
    notes: [],
    targets: targetsIn(given),
    claimed: new Set(elements.map(idOf)),
  }
  const objects = given.flatMap(one => {
    const before = old.get(keyOf(one))
    noteIgnored(one, before, context)
    return isState(one) ? [] : updated(withoutState(one), before?.section === one.section ? before : undefined, context)
  })
  const defined = byKey(objects)
  let previous: CibObject | undefined
  for (const [key, one] of old) {
    const left = defined.has(key) ? undefined : remainderOf(one, defined, context)
    if (left) objects.splice(previous ? objects.indexOf(previous) + 1 : 0, 0, left)
    previous = left ?? defined.get(key) ?? previous
  }
  const held = keepingHolds(root, keepingClusterHolds(root, fitted(withObjects(root, objects), root), context), {
    origin,
    stated: (id, name) => plainValue(named.get(id)?.element, name),
    note: note => void context.notes.push(note),
    refuse: (id, message) => {
      throw new ParseError((named.get(id) as CibObject).element, message)
    },
  })
  // A hold that was put back may have restored an object.
  const settled = objectsOf(held).map(one => {
    const before = old.get(keyOf(one))
    const isSame = before && meaningOf(one.element, context.targets) === meaningOf(before.element, context.targets)
    return isSame && before.section === one.section && one.section !== topology ? before : one
  })
  return { root: fitted(withObjects(root, settled), root), notes: context.notes }
}

/** Keeps `maintenance-mode` and `stop-all-resources` against the value that a file had before a command replaced it. */
function keepingClusterHolds(before: Element, after: Element, { origin, notes }: Context): Element {
  const [old, now] = [before, after].map(root => within(root, 'configuration', 'crm_config'))
  let root = after
  for (const [name, { strengthOf, state, release }] of clusterHolds) {
    const [was, is] = [plainValue(old, name), plainValue(now, name)]
    if (was === is || !isOverridden(old, wholeCluster, name)) continue
    if (origin === 'file' && strengthOf(is) < strengthOf(was)) {
      root = withPair(root, { section: 'crm_config', name, value: was ?? null })
      notes.push(`the cluster stays ${state}. To end that: ${release('')}`)
    } else
      root = withSection(root, 'crm_config', all => all.filter(set => idOf(set) !== overrideId(wholeCluster, name)))
  }
  return root
}

type Objects = ReadonlyMap<string, CibObject>

/** A node takes its id from the cluster, and defaults without a name stand for the cluster's first such set. */
function identified(one: CibObject, old: Objects, named: Objects, listed: SatelliteRules['listed']): CibObject {
  const { section, element } = one
  const withId = (id: string): CibObject => ({
    section,
    element: { ...element, attributes: { ...element.attributes, id } },
  })
  if (section === 'nodes') {
    const known = old.get(keyOf(one))
    if (known) return withId(idOf(known.element))
    if (element.attributes.type === 'remote') return withId(idOfSatellite(element, listed))
    const name = unameOf(element)
    const hint = listed?.some(other => other.name === name) ? `. It is a satellite, so write: node ${name}:remote` : ''
    throw new ParseError(element, `the cluster has no ${keyOf(one)}; its nodes are those of corosync.conf${hint}`)
  }
  if (!optionSections.includes(section) || idOf(element) || element.attributes['id-ref']) return one
  const first = [...old].find(([key, other]) => other.section === section && !named.has(key) && !isState(other))
  return withId(first?.[0] ?? `${section}-options`)
}

function idOfSatellite(element: Element, listed: SatelliteRules['listed']): string {
  const [name, given] = [unameOf(element), idOf(element)]
  const byName = listed?.find(one => one.name?.toLowerCase() === name.toLowerCase())
  const byId = listed?.find(one => String(one.node) === given)
  if (byName && given !== '' && given !== name && byName !== byId)
    throw new ParseError(
      element,
      `in corosync.conf, the satellite ${name} has the nodeid ${byName.node}, and not ${given}`,
    )
  if (byName) return String(byName.node)
  if (byId?.name !== undefined)
    throw new ParseError(
      element,
      `in corosync.conf, the nodeid ${given} belongs to the satellite ${byId.name}, and not to ${name}`,
    )
  if (given !== '') return given
  throw new ParseError(
    element,
    `corosync.conf names no satellite ${name}: add it there and reload, or give its nodeid, as in node 101: ${name}:remote`,
  )
}

/** A text may name a value that an agent has written. With the id and the label of that pair, it counts as running state too. */
function withAgentsIds(one: CibObject, old: Objects): CibObject {
  const before = old.get(keyOf(one))
  const written = (before ? pairsOf(before.element) : []).filter(([set, pair]) => isStatePair(one.section, set, pair))
  if (written.length === 0) return one
  const visit = (set: Element): Element => ({
    ...set,
    children: set.children.map(child => {
      const [, pair] =
        written.find(it => it[0].name === set.name && it[1].attributes.name === child.attributes.name) ?? []
      return pair
        ? { ...child, attributes: { ...child.attributes, id: idOf(pair) }, children: pair.children }
        : visit(child)
    }),
  })
  return { ...one, element: visit(one.element) }
}

function updated({ section, element }: CibObject, old: CibObject | undefined, context: Context): CibObject {
  let made = reconciled(element, old && withoutState(old).element, context)
  if (!old) return { section, element: made }
  const isUnchanged = (from: CibObject): boolean =>
    meaningOf(made, context.targets) === meaningOf(from.element, context.targets)
  if (isUnchanged(withoutState(old))) return old
  const named = new Set(pairsOf(made).map(([set, pair]) => `${set.name} ${pair.attributes.name}`))
  for (const [set, pair] of pairsOf(old.element)) {
    const { name } = pair.attributes
    const isOmitted = context.origin === 'file' && !named.has(`${set.name} ${name}`) && !within(set, 'rule')
    if (isStatePair(section, set, pair)) made = withKept(made, set, pair)
    else if (isOmitted && isSetByCommand(section, set, pair)) {
      made = withKept(made, set, pair)
      context.notes.push(`${keyOf(old)} keeps its ${name}, which the text does not set`)
    }
  }
  // The record of an override lasts until the text's value is in effect again.
  const overrides = [...resourceHolds.keys()]
    .filter(name => plainValue(made, name) === plainValue(old.element, name))
    .map(name => overrideId(idOf(made), name))
  const own = old.element.children.filter(set => isRestartSet(set) || overrides.includes(idOf(set)))
  made = { ...made, children: [...made.children, ...own] }
  return isUnchanged(old) ? old : { section, element: made }
}

function pairsOf(object: Element): (readonly [set: Element, pair: Element])[] {
  const sets = [object, ...object.children].filter(one => !isRestartSet(one))
  return sets.flatMap(set => childrenOf(set, 'nvpair').map(pair => [set, pair] as const))
}

/** Puts a pair back into the successor of its set. */
function withKept(object: Element, set: Element, pair: Element): Element {
  if (object.name === set.name) return withChild(object, undefined, pair)
  const successor = childrenOf(object, set.name).find(one => idOf(one) === idOf(set))
  const rules = [...childrenOf(set, 'rule')]
  // A rule that the text adds must not apply to the pair.
  if (successor && within(successor, 'rule') && rules.length === 0)
    return withChild(object, undefined, { ...set, attributes: {}, children: [pair] })
  return withChild(object, successor, withChild(successor ?? { ...set, children: rules }, undefined, pair))
}

/** What stays of an object that the text does not define. */
function remainderOf(one: CibObject, defined: Objects, context: Context): CibObject | undefined {
  const { section, element } = one
  if (satelliteIdOf(element) !== undefined && context.satellites !== 'kept') {
    if (context.satellites === 'deleted') return undefined
    context.notes.push(`the satellite ${unameOf(element)} stays, although the text lacks it. --allow-delete removes it`)
  }
  if (section === 'nodes' || isEmptySet(one) || (isState(one) && namesIn(element).every(id => defined.has(id))))
    return one
  if (!optionSections.includes(section) || within(element, 'rule')) return undefined
  const others = [...defined.values()].flatMap(other => (other.section === section ? other.element.children : []))
  const children = element.children.filter(
    pair => !others.some(other => other.attributes.name === pair.attributes.name),
  )
  const rest = updated(
    { section, element: { ...element, children: [] } },
    { section, element: { ...element, children } },
    context,
  )
  return within(rest.element, 'nvpair') ? rest : undefined
}

/** The output of crmsh contains running state. It is reported where it differs from the cluster's. */
function noteIgnored(one: CibObject, old: CibObject | undefined, { targets, notes }: Context): void {
  const note = (at: Element, what: string): void =>
    void notes.push(`line ${at.line} does not set ${what}, which is part of the running state`)
  if (isState(one)) {
    if (!old || meaningOf(old.element, targets) !== meaningOf(one.element, targets)) note(one.element, keyOf(one))
    return
  }
  const values = new Map(old && pairsOf(old.element).map(([, { attributes }]) => [attributes.name, attributes.value]))
  for (const [set, pair] of pairsOf(one.element)) {
    const { name = '', value } = pair.attributes
    if (isStatePair(one.section, set, pair) && values.get(name) !== value) note(pair, name)
  }
}
