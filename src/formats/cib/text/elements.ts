import type { Position } from './lines.ts'
import type { Pair, Words } from './words.ts'

/** A mutable XML element, which later lines may change. */
export interface DraftElement {
  name: string
  attributes: Record<string, string>
  children: DraftElement[]
  line: number
  column: number
}

export type Attributes = Readonly<Record<string, string | undefined>>

export function element(
  name: string,
  { line, column }: Position,
  given: Attributes = {},
  children: DraftElement[] = [],
): DraftElement {
  const attributes = Object.fromEntries(
    Object.entries(given).filter((one): one is [string, string] => one[1] !== undefined),
  )
  return { name, attributes, children, line, column }
}

export function append(parent: DraftElement, child: DraftElement): DraftElement {
  parent.children.push(child)
  return child
}

/** Returns the first child of this name, and creates it if there is none. */
export function section(parent: DraftElement, name: string, at: Position = parent): DraftElement {
  return parent.children.find(child => child.name === name) ?? append(parent, element(name, at))
}

export function nvpair({ name, value, ...at }: Pair): DraftElement {
  return element('nvpair', at, { name, value })
}

export function pairsAt({ line, column }: Position, values: Readonly<Record<string, string>>): Pair[] {
  return Object.entries(values).map(([name, value]) => ({ name, value, line, column }))
}

/** Returns the values in all sets of a kind, ignoring their rules. */
export function valuesIn(holder: DraftElement | undefined, kind: string): Map<string, string> {
  const pairs = (holder?.children ?? []).flatMap(set => (set.name === kind ? set.children : []))
  return new Map(
    pairs.flatMap(({ attributes: { name, value } }) =>
      name === undefined || value === undefined ? [] : [[name, value] as const],
    ),
  )
}

export function descendants(one: DraftElement): DraftElement[] {
  return [one, ...one.children.flatMap(descendants)]
}

const ofOperations =
  /^(?:id|interval|timeout|role|on-fail|enabled|start-delay|interval-origin|record-pending|description|requires)$/

/** Builds an `op`. Pairs that the schema does not allow as its attributes become its parameters. */
export function operation(name: string, at: Position, pairs: readonly Pair[], interval = '0s'): DraftElement {
  const own = pairs.filter(one => ofOperations.test(one.name)).map(one => [one.name, one.value])
  const others = pairs.filter(one => !ofOperations.test(one.name)).map(nvpair)
  const children = others.length === 0 ? [] : [element('instance_attributes', at, {}, others)]
  return element('op', at, { name, interval, ...Object.fromEntries(own) }, children)
}

/** Agents that only Pacemaker has; other short names, apart from `drbd`, are those of resource-agents. */
const ofPacemaker = /^(?:ping|controld|remote|attribute|ifspeed|Health\w+)$/

/** `ocf:heartbeat:IPaddr2`, `ocf::heartbeat:IPaddr2`, `systemd:nginx` or `IPaddr2`. */
export function agentOf(text: string): Attributes {
  const [first = '', ...rest] = text.split(/:+/)
  if (rest.length === 0)
    return {
      class: 'ocf',
      provider: ofPacemaker.test(first) ? 'pacemaker' : first === 'drbd' ? 'linbit' : 'heartbeat',
      type: first,
    }
  if (first !== 'ocf') return { class: first, type: rest.join(':') }
  return { class: first, provider: rest.length > 1 ? rest[0] : 'heartbeat', type: rest.at(-1) }
}

/** A short name means an `installed` OCF agent if only one provider has it. */
export function readAgent(words: Words, installed: readonly string[] = []): Attributes {
  const given = words.need('an agent', /^[\w/][^=\s]*$/)
  const [only, another] = installed.filter(one => one.startsWith('ocf:') && one.split(':')[2] === given)
  return agentOf(only !== undefined && another === undefined ? only : given)
}

const nameless = /^(?:operations|docker|podman|rkt|network|storage|select\w*|#\w+)$/

/** Gives an id to each element in a section that needs one. */
export function assignIds(sections: readonly DraftElement[]): void {
  const taken = new Set(sections.flatMap(descendants).map(one => one.attributes.id))
  let count = 0
  const name = (one: DraftElement, above: string) => {
    const { attributes: a } = one
    if (a.id === undefined && a['id-ref'] === undefined && !nameless.test(one.name)) {
      const wanted = `${above}-${a.name ?? one.name}`
        .slice(0, 200)
        .replace(/[^\w.-]/g, '.')
        .replace(/^\d/, 'node-$&')
      a.id = wanted
      while (taken.has(a.id)) a.id = `${wanted}-${++count}`
      taken.add(a.id)
    }
    for (const child of one.children) name(child, a.id ?? above)
  }
  for (const one of sections) for (const child of one.children) name(child, one.name)
}
