import { promoted } from '../../../gen/policy/state.ts'
import { readMs, readRole } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { isTrue } from '../blocks.ts'
import { type Document, documentOf } from '../document.ts'
import { memoised } from '../lookup.ts'
import { type Configured, resourcesOf } from '../resources.ts'
import { satellitesIn } from '../satellites.ts'
import { agentLimitations, type ToolsOf } from './agents.ts'
import { dateLimitations } from './dates.ts'
import { descendants, differs, type Limitation, pairsOf, unsafe } from './limitation.ts'
import { mistakesIn } from './mistakes.ts'
import { withoutRemotes } from './on-ring.ts'
import { optionLimitations } from './options.ts'

/** The upper limit on `start-delay`, because a transition waits for a delayed action. */
export const longestStartDelay = 300_000

/** The features that Muster does not run as Pacemaker does, in source order. Without `toolsOf`, agents are checked by name only. */
export function limitationsOf(given: Element, toolsOf: ToolsOf = () => []): readonly Limitation[] {
  const { root, limitations } = withoutRemotes(given)
  const document = documentOf(root, 0)
  const ofElements: Limitation[] = []
  for (const element of descendants(document.configuration)) ofElements.push(...elementLimitations(element))
  return [
    ...limitations,
    ...mistakesIn(document),
    ...optionLimitations(document),
    ...dateLimitations(document),
    ...satelliteLimitations(document),
    ...resourceLimitations(document, toolsOf),
    ...ofElements,
  ].sort((a, b) => a.at.line - b.at.line || a.at.column - b.at.column)
}

function resourceLimitations(document: Document, toolsOf: ToolsOf): readonly Limitation[] {
  const resources = resourcesOf(document)
  const lineage = (one: Configured | undefined): readonly Element[] =>
    one ? [one.element, ...lineage(resources[one.entry.parent ?? -1])] : []
  const defaults = pairsOf(document, within(document.configuration, 'rsc_defaults'), 'meta_attributes')
  const isPromotable = memoised((holder: Element) => {
    if (holder.name !== 'clone') return holder.name === 'master'
    const own = pairsOf(document, holder, 'meta_attributes').filter(({ name }) => name === 'promotable')
    return (own.length > 0 ? own : defaults).some(({ name, value }) => name === 'promotable' && isTrue(value))
  })
  const scored = scoredIn(document)
  const hasSatellites = satellitesIn(document.configuration).length > 0
  return resources.flatMap(one => {
    const { element, entry } = one
    if (entry.sort !== 'Primitive') return []
    const holders = lineage(one)
    const parameters = holders.flatMap(holder => pairsOf(document, holder, 'instance_attributes'))
    const promotion = {
      promotable: holders.some(isPromotable),
      scored: holders.some(({ attributes }) => scored.has(attributes.id)),
    }
    return [
      ...agentLimitations({ element, parameters, ...promotion }, toolsOf),
      ...(hasSatellites && promotion.promotable && !promotion.scored
        ? [differs(element, `${entry.name} is never promoted on a satellite: agents cannot set promotion scores there`)]
        : []),
      ...parameters
        .filter(({ value }) => value === 'lrm://')
        .map(({ at, name }) =>
          unsafe(at, `${entry.name}: cibsecret (lrm://) is not supported for ${name}`, entry.name),
        ),
    ]
  })
}

/** Resources for which the CIB itself may yield a promotion score. */
function scoredIn({ configuration }: Document): ReadonlySet<string | undefined> {
  const byAttribute = descendants(within(configuration, 'nodes')).flatMap(
    ({ attributes }) => /^master-([^:]+)/.exec(attributes.name ?? '')?.[1] ?? [],
  )
  const byLocation = (within(configuration, 'constraints')?.children ?? [])
    .filter(one => one.name === 'rsc_location')
    .map(one => [one, ...descendants(one)].map(part => part.attributes))
    .filter(parts => parts.some(part => readRole(part.role) === promoted))
    .flatMap(parts => parts.map(part => part.rsc ?? part.id))
  return new Set([...byAttribute, ...byLocation])
}

function elementLimitations(element: Element): readonly Limitation[] {
  const { name = '', value = '', interval = '' } = element.attributes
  switch (element.name) {
    case 'nvpair':
      return ofSetting(element, name, value)
    case 'op':
      return [
        ...settings.flatMap(one =>
          one in element.attributes ? ofSetting(element, one, element.attributes[one] ?? '') : [],
        ),
        ...(!['monitor', 'start', 'stop', 'promote', 'demote'].includes(name) && (readMs(interval) ?? 0) > 0
          ? [differs(element, `the recurring operation ${name} is not run: only monitor recurs`)]
          : []),
      ]
    default:
      return []
  }
}

const settings = ['interval-origin', 'start-delay']

function ofSetting(at: Element, name: string, value: string): readonly Limitation[] {
  if (name === 'interval-origin')
    return [differs(at, 'interval-origin is ignored: intervals count from the start of the resource')]
  if (name === 'start-delay' && (readMs(value) ?? 0) > longestStartDelay)
    return [differs(at, `start-delay is shortened to ${longestStartDelay / 1000} s`)]
  return []
}

/** The features that are unavailable in a CIB with satellites. */
function satelliteLimitations({ configuration }: Document): readonly Limitation[] {
  if (satellitesIn(configuration).length === 0) return []
  const tickets = childrenOf(within(configuration, 'constraints'), 'rsc_ticket').map(at =>
    unsafe(
      at,
      `${at.attributes.id}: tickets are not supported in a CIB with satellites, since a site without quorum cannot stop what runs on them`,
      ...[at, ...descendants(at)].flatMap(
        ({ name, attributes: { id, rsc } }) => (name === 'resource_ref' ? id : rsc) ?? [],
      ),
    ),
  )
  const migrations = descendants(configuration)
    .filter(
      ({ name, attributes }) => name === 'nvpair' && attributes.name === 'allow-migrate' && isTrue(attributes.value),
    )
    .map(at => differs(at, 'allow-migrate has no effect in a CIB with satellites: resources move by stop and start'))
  return [...tickets, ...migrations]
}
