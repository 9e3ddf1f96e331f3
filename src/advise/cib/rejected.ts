// The settings for which crm_verify reports an error. Those with an invalid value are in `ignored.ts`.

import { nodeHistoryOf } from '../../../gen/cluster/outcomes.ts'
import { promoted, unpromoted } from '../../../gen/policy/state.ts'
import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { readBoolean, readMs, readRole } from '../../formats/cib/data-types.ts'
import { readInstant } from '../../formats/cib/dates.ts'
import { namesIn } from '../../formats/cib/read-cib.ts'
import { schemaErrors } from '../../formats/cib/schema/validate.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import type { Document } from '../../policy/document.ts'
import { descendants } from '../../policy/support/limitation.ts'
import {
  type ConfiguredResource,
  configuredResources,
  isPromotable,
  isTrue,
  operationsOf,
  outermost,
} from './configured.ts'
import { type CibFinding, finding } from './finding.ts'
import type { Subject } from './subject.ts'

function rejected({ line }: { readonly line: number }, why: string, remedy: string): CibFinding {
  return finding('error', 'valid', [line], `Pacemaker rejects this setting: ${why}.`, remedy)
}

/** Finds the resources that Pacemaker ignores as a whole, so that no prediction would be true. */
export function ignoredResources(document: Document): readonly CibFinding[] {
  return [...configuredResources(document).values()].flatMap(one => {
    const { id, element, parent } = one
    if (element.name !== 'primitive') return []
    const top = outermost(one)
    const ignored = (why: string, remedy: string) =>
      finding('error', 'valid', [element.line], `Pacemaker ignores ${top.id}: ${why}.`, remedy)
    const { template } = element.attributes
    const agent = template === undefined ? element : document.byId(template)
    if (template !== undefined && agent?.name !== 'template')
      return ignored(`there is no template ${template}`, 'define it, or name an agent')
    const { class: standard = 'ocf' } = agent?.attributes ?? {}
    if (standard !== 'ocf' && hasRoles(top))
      return ignored(
        `${id} is a ${standard} resource, which cannot be promoted`,
        'use an OCF agent that supports promotion, or a plain clone',
      )
    const network = childrenOf(parent?.element, 'network')[0]?.attributes
    return parent?.element.name === 'bundle' && !network?.['ip-range-start'] && !network?.['control-port']
      ? ignored(`it cannot reach ${id} in the container`, 'set ip-range-start or control-port in its network')
      : []
  })
}

function hasRoles(top: ConfiguredResource): boolean {
  const { name, children } = top.element
  if (name === 'bundle') return children.some(({ attributes: a }) => Number(a['promoted-max'] ?? a.masters) > 0)
  return (name === 'clone' || name === 'master') && isPromotable(top)
}

/** Validates XML against the schema, unless it turns that off. */
export function schemaFindings(root: Element): readonly CibFinding[] {
  const schema = root.attributes['validate-with']
  if (schema === 'none') return []
  // A file that names no schema is written for Muster's nodes, which supply these.
  const missing = [
    ...['admin_epoch', 'epoch', 'num_updates'].flatMap(name => (name in root.attributes ? [] : `<cib> has no ${name}`)),
    ...['crm_config', 'nodes', 'resources', 'constraints'].flatMap(name =>
      within(root, 'configuration', name) ? [] : `<configuration> has no <${name}>`,
    ),
  ].flatMap(message => (schema === undefined ? [] : { at: root, message }))
  return [...missing, ...schemaErrors(root)].map(({ at, message }) =>
    finding('error', 'valid', [at.line], `The CIB violates Pacemaker's schema: ${message.replace(/(?<!\?)$/, '.')}`),
  )
}

/** Finds the settings that Pacemaker ignores or resets with an error. The cluster still runs. */
export function rejectedFindings(subject: Subject): readonly CibFinding[] {
  const { document, resources, options, input } = subject
  const { fencing } = optionsOf(input.cib)
  const policy = options.get('no-quorum-policy')
  return [
    ...(policy && !fencing && /^(?:suicide|fence)$/i.test(policy.value)
      ? [needsFencing(policy, `no-quorum-policy=${policy.value}`)]
      : []),
    ...[...resources.values()].flatMap(one => [...ofMeta(one), ...ofOperations(one, document, fencing)]),
    ...subject.constraints.flatMap(one => ofConstraint(one, document, fencing) ?? []),
    ...descendants(document.configuration).flatMap(one => ofElement(one, document) ?? []),
    ...unequalClones(subject),
    ...onCloneMembers(subject),
  ]
}

function needsFencing(at: { readonly line: number }, setting: string): CibFinding {
  return rejected(at, `${setting} acts as stop, because fencing is disabled`, 'enable fencing, or choose another value')
}

function ofMeta(one: ConfiguredResource): CibFinding[] {
  const { id, meta, element } = one
  const [role, perNode] = [meta.get('target-role'), meta.get('clone-node-max')]
  const found: CibFinding[] = []
  if (role && [promoted, unpromoted].includes(readRole(role.value)) && !hasRoles(outermost(one)))
    found.push(rejected(role, `${id} has target-role=${role.value}, but is not promotable`, 'write Started'))
  const isAnonymous = /^(?:clone|master)$/.test(element.name) && !isTrue(one, 'globally-unique')
  // Pacemaker 3 makes such a clone unique by default.
  if (perNode && Number(perNode.value) > 1 && isAnonymous)
    found.push(
      rejected(
        perNode,
        `${id} is an anonymous clone${meta.has('globally-unique') ? '' : ' before Pacemaker 3'}, which has one instance on a node`,
        'set globally-unique=true, or remove clone-node-max',
      ),
    )
  return found
}

function ofOperations(resource: ConfiguredResource, document: Document, fencing: boolean): CibFinding[] {
  // An operation of the resource overrides that of its template.
  const own = new Set(descendants(resource.element))
  const seen = new Set<string>()
  return operationsOf(document, resource).flatMap(op => {
    const { name = '', interval = '0', role, 'on-fail': onFail, 'interval-origin': origin } = op.attributes
    const ms = readMs(interval) ?? 0
    const what = `the ${name} of ${resource.id}`
    const key = `${name} ${ms} ${own.has(op)}`
    if (ms > 0 && seen.has(key))
      return rejected(op, `${what} occurs twice with the interval ${interval}`, 'give each its own interval')
    seen.add(key)
    if (ms > 0 && /^(?:start|stop|promote|demote|reload-agent|migrate_to|migrate_from)$/.test(name))
      return rejected(op, `${what} cannot recur`, 'set its interval to 0')
    if (onFail === 'fence' && !fencing) return needsFencing(op, `on-fail=fence of ${what}`)
    const mayDemote = name === 'promote' || (name === 'monitor' && ms > 0 && readRole(role) === promoted)
    if ((onFail === 'demote' && !mayDemote) || (name === 'stop' && (onFail === 'stop' || onFail === 'standby')))
      return rejected(op, `on-fail=${onFail} is not allowed for ${what}`, 'remove it')
    return origin === undefined || /^T?\d\d:\d\d/.test(origin) ? [] : (invalidDate(op, origin) ?? [])
  })
}

function invalidDate(at: Element, date: string | undefined): CibFinding | undefined {
  return date && readInstant(date) === undefined
    ? rejected(at, `${date} is not a date of ISO 8601`, 'write it as in 2031-05-07 18:30')
    : undefined
}

function ofConstraint(one: Element, document: Document, fencing: boolean): CibFinding | undefined {
  const { id, influence, kind, rsc, 'with-rsc': primary, 'rsc-pattern': pattern, 'loss-policy': loss } = one.attributes
  if (loss === 'fence' && !fencing) return needsFencing(one, `loss-policy=fence of ${id}`)
  if (influence !== undefined && readBoolean(influence) === null)
    return rejected(one, `${id} has influence=${influence}`, 'write true or false')
  if (kind !== undefined && !/^(?:mandatory|optional|serialize)$/i.test(kind))
    return rejected(one, `${id} has kind=${kind}`, 'write Mandatory, Optional or Serialize')
  if ([rsc, primary].every(name => /^(?:tag|template)$/.test(document.byId(name ?? '')?.name ?? '')))
    return rejected(one, `${id} colocates two tags or templates`, 'use resource sets')
  return pattern === undefined || isPattern(pattern)
    ? undefined
    : rejected(one, `the rsc-pattern of ${id} is not a regular expression`, 'correct it')
}

function isPattern(text: string): boolean {
  try {
    return Boolean(new RegExp(text))
  } catch {
    return false
  }
}

function ofElement(one: Element, document: Document): CibFinding | undefined {
  const { name, attributes: a } = one
  const target = document.byId(a['id-ref'] ?? '')
  if (target && target.name !== name) return rejected(one, `the id-ref ${a['id-ref']} names no ${name}`, 'correct it')
  if (name === 'rule' && a.role !== undefined && !readRole(a.role))
    return rejected(one, `${a.role} is not a role`, 'write Started, Promoted or Unpromoted')
  if (name === 'expression' && a.value === undefined && !a.operation?.endsWith('defined'))
    return rejected(one, `${a.id} compares ${a.attribute} with no value`, 'add one')
  return name === 'date_expression' ? (invalidDate(one, a.start) ?? invalidDate(one, a.end)) : undefined
}

function unequalClones(subject: Subject): CibFinding[] {
  return subject.colocations.flatMap(one => {
    const [primary, dependent] = subject.ends(one).map(top => subject.resources.get(top))
    if (primary?.element.name !== 'clone' || dependent?.element.name !== 'clone' || !isTrue(dependent, 'interleave'))
      return []
    const counts = new Set([primary, dependent].map(({ meta }) => Number(meta.get('clone-node-max')?.value ?? 1)))
    const why = `${dependent.id} cannot be interleaved with ${primary.id}, which has another clone-node-max`
    return counts.size > 1 ? rejected(dependent.element, why, 'make them equal, or remove interleave') : []
  })
}

/** Pacemaker finds the member of a clone by its plain name only once a node has recorded an operation of it. */
function onCloneMembers({ constraints, resources, input }: Subject): CibFinding[] {
  const recorded = new Set(
    input.cib.nodes.items.flatMap(node => nodeHistoryOf(node).histories.items.map(one => one.name)),
  )
  return constraints.flatMap(one =>
    namesIn(one).flatMap(name => {
      const member = resources.get(name)
      const top = member?.parent && outermost(member)
      if (!top || !/^(?:clone|master)$/.test(top.element.name) || recorded.has(name)) return []
      return rejected(one, `${one.attributes.id} names ${name}, which is inside a clone`, `name ${top.id} instead`)
    }),
  )
}
