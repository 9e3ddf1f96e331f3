import { readBounds, readDate, readInstant } from '../../formats/cib/dates.ts'
import { childrenOf, type Element } from '../../formats/cib/xml.ts'
import { dependsOnDate, withDatedParameters } from '../calendar.ts'
import { type Document, resolved, resolvedChildren } from '../document.ts'
import { resourcesOf } from '../resources.ts'
import { satellitesIn } from '../satellites.ts'
import { descendants, differs, type Limitation, unsafe } from './limitation.ts'

/** The date rules that would not follow the clock, or not mean what they say. */
export function dateLimitations(document: Document): readonly Limitation[] {
  const all = descendants(document.configuration)
  const expressions = all.filter(one => one.name === 'date_expression')
  if (expressions.length === 0) return []
  const compared = all.flatMap(({ attributes: a }) =>
    ['param', 'meta'].includes(a['value-source'] ?? '') ? [a.value] : [],
  )
  const onSatellites = satellitesIn(document.configuration).length > 0
  return [
    ...expressions.flatMap(ofExpression),
    ...all
      .filter(one => one.name === 'lifetime' && dependsOnDate(document, one))
      .map(at =>
        unsafe(at, '<lifetime> is not supported: put its date expression into a rule of a location constraint'),
      ),
    ...all.flatMap(holder => frozenValues(document, holder, new Set(compared))),
    ...(onSatellites ? withDatedParameters(document, resourcesOf(document)) : []).map(({ element, entry }) =>
      unsafe(element, `${entry.name}: parameters cannot depend on the date in a CIB with satellites`),
    ),
  ]
}

function ofExpression(at: Element): readonly Limitation[] {
  const dates = [at.attributes.start, at.attributes.end].filter(one => one !== undefined)
  const invalid = dates.find(one => readInstant(one) === undefined)
  if (invalid !== undefined) return [unsafe(at, `${invalid} is not a date of ISO 8601, such as 2031-05-07 18:30`)]
  if (!readDate(at)) return [differs(at, 'this date expression lacks its start or end, and never holds')]
  return childrenOf(at, 'date_spec').flatMap(spec =>
    Object.entries(spec.attributes).flatMap(([name, value]) => {
      if (name === 'moon') return [unsafe(spec, 'the phase of the moon is not supported')]
      return name === 'id' || readBounds(value) ? [] : [unsafe(spec, `${name}="${value}" is not a number or a range`)]
    }),
  )
}

/** The values that are read once, when the CIB is compiled or stored. `compared` are the names that a `value-source` refers to. */
function frozenValues(document: Document, holder: Element, compared: ReadonlySet<string | undefined>): Limitation[] {
  const isFrozen = (name: string): boolean =>
    holder.name === 'crm_config'
      ? /^enable-acl$|-watchdog-timeout$/.test(name)
      : holder.name === 'node'
        ? /^(master-|#health)/.test(name)
        : compared.has(name)
  return holder.children
    .filter(one => /^(cluster_property_set|(instance|meta)_attributes)$/.test(one.name))
    .map(set => resolved(document, set))
    .filter(set => dependsOnDate(document, set))
    .flatMap(set => resolvedChildren(document, set, 'nvpair'))
    .filter(({ attributes }) => isFrozen(attributes.name ?? ''))
    .map(at => unsafe(at, `${at.attributes.name} cannot depend on the date`))
}
