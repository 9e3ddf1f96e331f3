// Writes the essence of an object in the syntax of crmsh. It omits what crmsh cannot express, which `print.ts` then notices.

import { childrenOf, type Element, within } from '../xml.ts'
import { type CibObject, memberIdsOf, topology } from './objects.ts'

type Part = string | undefined | false | readonly string[]

/** The lines of a statement, or none if crmsh has no statement for the object. */
export function linesOf({ section, element: one }: CibObject): readonly string[] {
  const { id, uname, type, template, provider } = one.attributes
  const description = pairs(one, 'description')
  switch (one.name) {
    case 'node':
      return [
        line('node', /^[\w-]+$/.test(id ?? '') ? `${id}:` : identity(one), joined(uname, type), description),
        ...sets(one, 'attributes'),
      ]
    case 'primitive':
    case 'template': {
      const agent = template === undefined ? joined(one.attributes.class, provider, type) : `@${template}`
      const keyword = one.name.replace('template', 'rsc_template')
      return [line(keyword, id, agent, description), ...sets(one, 'params'), ...operations(one)]
    }
    case 'group':
    case 'clone':
      return [line(one.name, id, memberIdsOf(one), description), ...sets(one, 'params')]
    case 'cluster_property_set':
    case 'meta_attributes': {
      const name = /^[a-z_][\w-]*$/i.test(id ?? '') ? `${id}:` : identity(one)
      return [line(section.replace('crm_config', 'property'), name), ...contentOf(one)]
    }
    case topology:
      return ['fencing_topology', ...levels(one)]
    case 'tag':
      return [line('tag', id, one.children.map(idOf))]
    case 'alert':
      return alert(one)
    default:
      return section === 'constraints' ? constraint(one) : []
  }
}

function line(...parts: readonly Part[]): string {
  return parts.flat().filter(Boolean).join(' ')
}

function quoted(text = ''): string {
  return /^[\w@%+:,./#*-]+$/.test(text) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`
}

function joined(...parts: readonly (string | undefined)[]): string {
  return quoted(parts.filter(Boolean).join(':'))
}

function idOf({ attributes }: Element): string {
  return attributes.id ?? ''
}

/** Those of the named attributes that the element has, as `name=value`. */
function pairs(one: Element | undefined, names: string): string[] {
  const given = one?.attributes ?? {}
  return names.split(' ').flatMap(name => (given[name] === undefined ? [] : `${name}=${quoted(given[name])}`))
}

/** A reference is left to XML, since crmsh does not find a target that is defined in the same file. */
function identity(one: Element): string[] {
  return pairs(one, 'id').map(pair => `$${pair}`)
}

function score({ attributes }: Element): string | undefined {
  const given = attributes.score?.replace('INFINITY', 'inf') ?? attributes['score-attribute'] ?? attributes.kind
  return given && quoted(`${given}:`)
}

function sets(holder: Element, ofInstance: string, ofMeta = 'meta'): string[] {
  const keywords = { instance_attributes: ofInstance, meta_attributes: ofMeta, utilization: 'utilization' }
  return Object.entries(keywords).flatMap(([kind, keyword]) =>
    childrenOf(holder, kind).map(set => line(keyword, identity(set), score(set), contentOf(set))),
  )
}

function contentOf(set: Element): string[] {
  const values = childrenOf(set, 'nvpair').map(
    ({ attributes: { id, name, value } }) => `${id ? `$${id}:` : ''}${quoted(name)}=${quoted(value)}`,
  )
  return [...childrenOf(set, 'rule').map(rule), ...values]
}

const operationOptions =
  'interval timeout role on-fail enabled start-delay interval-origin record-pending description id'

function operations(resource: Element): string[] {
  return childrenOf(resource, 'operations').flatMap(all => [
    ...identity(all).map(one => `operations ${one}`),
    ...all.children.map(op =>
      line(
        'op',
        quoted(op.attributes.name),
        pairs(withInterval(op), operationOptions),
        sets(op, 'op_params', 'op_meta'),
      ),
    ),
  ])
}

/** A text must state that a monitor does not recur. */
function withInterval(op: Element): Element {
  return op.attributes.name === 'monitor' ? { ...op, attributes: { interval: '0s', ...op.attributes } } : op
}

function rule(one: Element): string {
  const conditions = one.children.map(condition).join(` ${one.attributes['boolean-op'] ?? 'and'} `)
  return line('rule', identity(one), one.attributes.role && `$${pairs(one, 'role')}`, score(one), conditions)
}

function condition(one: Element): string {
  const { attribute, operation, type, value = '', start, end, 'value-source': source } = one.attributes
  if (one.name === 'date_expression') {
    const fields = pairs(one.children[0], 'years months weeks hours monthdays weekdays weekyears')
    if (operation === 'in_range')
      return start && (end || fields[0]) ? line('date in', pairs(one, 'start end'), fields) : ''
    return operation === 'date_spec' ? line('date spec', fields) : line('date', operation, quoted(start ?? end))
  }
  if (one.name !== 'expression') return ''
  if (operation?.endsWith('defined')) return line(operation, quoted(attribute))
  if (!/^[^\s{}]+$/.test(value)) return ''
  return line(quoted(attribute), joined(type, operation), quoted(source ? `${source}{${value}}` : value))
}

function constraint(one: Element): string[] {
  const a = one.attributes
  const listed = resourceSets(one)
  const operands = (suffix: string, ...sides: readonly string[]): Part =>
    listed || sides.map(side => joined(a[side], a[`${side}-${suffix}`]))
  switch (one.name) {
    case 'rsc_location': {
      const subject = listed ? `{ ${listed} }` : quoted(a.rsc ?? `/${a['rsc-pattern']}/`)
      const head = line('location', a.id, subject, pairs(one, 'role resource-discovery'))
      return [line(head, score(one), a.node && quoted(a.node)), ...childrenOf(one, 'rule').map(rule)]
    }
    case 'rsc_colocation': {
      // crmsh would convert the name to lower case.
      const attribute = pairs(one, 'node-attribute').filter(pair => pair === pair.toLowerCase())
      return [line('colocation', a.id, score(one), operands('role', 'rsc', 'with-rsc'), attribute)]
    }
    case 'rsc_order':
      return [line('order', a.id, score(one), operands('action', 'first', 'then'), pairs(one, 'symmetrical'))]
    default:
      return [line('rsc_ticket', a.id, quoted(`${a.ticket}:`), operands('role', 'rsc'), pairs(one, 'loss-policy'))]
  }
}

/** A sequential set needs brackets where it would merge with the previous one, or be read as a plain constraint. */
function resourceSets(holder: Element): string {
  const all = childrenOf(holder, 'resource_set')
  const isShort = holder.name !== 'rsc_location' && all.flatMap(set => set.children).length < 3
  const isPlain = (set: Element | undefined): boolean => set?.attributes.sequential === undefined && set !== undefined
  const texts = all.map((set, at) => {
    const qualifier = set.attributes[holder.name === 'rsc_order' ? 'action' : 'role']
    const members = set.children.map(one => joined(idOf(one), qualifier))
    const [open, close] = set.attributes['require-all'] === 'false' ? '[]' : '()'
    if (open === '(' && isPlain(set) && !isShort && !isPlain(all[at - 1])) return line(members)
    return line(open, members, isPlain(set) && 'sequential=true', close)
  })
  return line(texts)
}

function levels({ children }: Element): string[] {
  const byTarget = new Map<string, string>()
  for (const { attributes: a } of children.toSorted(
    (x, y) => Number(x.attributes.index) - Number(y.attributes.index),
  )) {
    const others = a['target-pattern']
      ? `pattern:${a['target-pattern']}`
      : `attr:${a['target-attribute']}=${a['target-value']}`
    const target = quoted(a.target === undefined ? others : `${a.target}:`)
    byTarget.set(target, line(byTarget.get(target) ?? target, a.devices))
  }
  return [...byTarget.values()]
}

function alert(one: Element): string[] {
  const kinds = (within(one, 'select')?.children ?? []).map(({ name, children }) => {
    const names = children.map(child => quoted(child.attributes.name))
    return line(name.replace('select_', ''), name === 'select_attributes' && ['{', ...names, '}'])
  })
  return [
    line('alert', idOf(one), quoted(one.attributes.path), pairs(one, 'description')),
    ...sets(one, 'attributes'),
    ...(kinds.length > 0 ? [line('select', kinds)] : []),
    ...childrenOf(one, 'recipient').map(to =>
      line('to {', quoted(to.attributes.value), pairs(to, 'description'), sets(to, 'attributes'), '}'),
    ),
  ]
}
