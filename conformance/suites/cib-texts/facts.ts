import { readBoolean, readMs, readRole, readScore } from '../../../src/formats/cib/data-types.ts'
import { type Element, within } from '../../../src/formats/cib/xml.ts'

const resources = /^(?:primitive|group|clone|master|bundle|template)$/
const named = /^(?:primitive|group|clone|master|bundle|template|tag|obj_ref|resource_ref)$/

/** The default values of attributes. */
const defaults = new Set(
  `first-action=start then-action=start kind=mandatory symmetrical=true sequential=true require-all=true boolean-op=and
  rsc-role=2 with-rsc-role=2 type=member type=string interval=0`.split(/\s+/),
)

/** Normalises a configuration to a set of facts, one for each item, ignoring generated ids and differences in spelling. */
export function factsOf(root: Element): ReadonlySet<string> {
  const sections = within(root, 'configuration')?.children.filter(one => !/^(?:alerts|acls)$/.test(one.name)) ?? []
  return new Set(sections.flatMap(({ name, children }) => children.flatMap(one => facts(one, name))))
}

function facts(one: Element, of: string): string[] {
  const { name, attributes: a, children } = one
  if (resources.test(name) || name === 'node') {
    const id = a.uname ?? a.id ?? ''
    const members = children.filter(child => resources.test(child.name)).map(child => child.attributes.id)
    return [
      head(one).replace(/^master/, 'clone'),
      ...(name === 'master' ? [`${id} meta_attributes nvpair(name=promotable value=true)`] : []),
      ...members.map((member, i) => `${id} has ${member} after ${members[i - 1] ?? 'none'}`),
      ...children.flatMap(child => facts(child, id)),
    ]
  }
  const isList = /_attributes$|^(?:cluster_property_set|utilization|operations)$/.test(name) && !a['id-ref']
  return isList ? children.map(child => `${of} ${name} ${whole(child)}`) : [`${of} ${whole(one)}`]
}

function whole(one: Element): string {
  return one.children.length === 0 ? head(one) : `${head(one)}[${one.children.map(whole).join(' ')}]`
}

function head({ name, attributes }: Element): string {
  const implied = { ...(attributes['first-action'] && { 'then-action': attributes['first-action'] }), ...attributes }
  const pairs = Object.entries(implied)
    .filter(([key]) => key !== 'description' && (key !== 'id' || named.test(name)))
    .map(([key, value]) => `${key}=${normalised(key, value)}`)
  return `${name}(${pairs
    .filter(pair => !defaults.has(pair))
    .sort()
    .join(' ')})`
}

function normalised(key: string, value: string): unknown {
  if (key.endsWith('role')) return readRole(value)
  if (key === 'score') return readScore(value)
  if (key === 'interval' || key === 'timeout') return readMs(value)
  if (/^(?:enabled|symmetrical|sequential|require-all)$/.test(key)) return readBoolean(value)
  return key === 'kind' ? value.toLowerCase() : value
}
