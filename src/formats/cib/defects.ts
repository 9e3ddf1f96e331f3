import { childrenOf, type Element, within } from './xml.ts'

/** A defect that prevents scheduling a configuration. */
interface Defect {
  readonly at: Element
  readonly code: 'CB003' | 'CB011'
  readonly what: string
}

/** These limits are far beyond any real cluster. */
const limits = { nodes: 5_000, pairs: 1_000_000, referred: 2_000_000, depth: 64 }

/** Finds too many nodes, invalid nesting of resources, and references or sets that expand beyond the limits. */
export function findDefect(configuration: Element): Defect | undefined {
  const excess = within(configuration, 'nodes')?.children[limits.nodes]
  if (excess) return { at: excess, code: 'CB003', what: `there are more than ${limits.nodes} nodes` }
  return (
    misnested(within(configuration, 'resources')?.children ?? []) ??
    unboundedReference(configuration) ??
    tooManyPairs(configuration)
  )
}

/** The kinds of member that each kind of resource may contain. */
export const mayHold: ReadonlyMap<string, readonly string[]> = new Map([
  ['primitive', []],
  ['group', ['primitive']],
  ['clone', ['primitive', 'group']],
  ['master', ['primitive', 'group']],
  ['bundle', ['primitive']],
])

function misnested(resources: readonly Element[]): Defect | undefined {
  for (const one of resources) {
    const members = one.children.filter(child => mayHold.has(child.name) && child.attributes.id !== undefined)
    const misplaced = members.find(member => mayHold.get(one.name)?.includes(member.name) === false)
    if (misplaced) return { at: misplaced, code: 'CB011', what: `a ${misplaced.name} cannot be in a ${one.name}` }
    if (members.length === 0 && /^(?:group|clone|master)$/.test(one.name))
      return { at: one, code: 'CB011', what: `this ${one.name} has no resource in it` }
    const inner = misnested(members)
    if (inner) return inner
  }
  return undefined
}

function visit(element: Element, callback: (element: Element) => void): void {
  callback(element)
  for (const child of element.children) visit(child, callback)
}

function unboundedReference(configuration: Element): Defect | undefined {
  const references: Element[] = []
  visit(configuration, one => one.attributes['id-ref'] !== undefined && references.push(one))
  if (references.length === 0) return undefined
  const byId = new Map<string | undefined, Element>()
  visit(
    configuration,
    one => one.attributes.id === undefined || byId.has(one.attributes.id) || byId.set(one.attributes.id, one),
  )
  let left = limits.referred
  const terminates = (one: Element, depth: number): boolean => {
    const target = byId.get(one.attributes['id-ref'])
    return (
      left-- > 0 &&
      depth < limits.depth &&
      (target ? [target] : one.children).every(inner => terminates(inner, depth + 1))
    )
  }
  const at = references.find(one => !terminates(one, 0))
  const what =
    left > 0
      ? `this id-ref is circular, or more than ${limits.depth} elements deep`
      : `references expand to more than ${limits.referred} elements`
  return at && { at, code: 'CB003', what }
}

/** A constraint between sets, tags or templates expands to one constraint for each pair of their members. */
function tooManyPairs(configuration: Element): Defect | undefined {
  const sizes = new Map<string | undefined, number>()
  const sizeOf = (id: string | undefined) => sizes.get(id) ?? 1
  const total = ({ children }: Element) => children.reduce((sum, one) => sum + sizeOf(one.attributes.id), 0)
  for (const section of childrenOf(configuration, 'resources'))
    visit(section, ({ attributes: { template } }) => template && sizes.set(template, (sizes.get(template) ?? 0) + 1))
  let pairs = 0
  for (const at of [
    ...childrenOf(within(configuration, 'tags'), 'tag'),
    ...(within(configuration, 'constraints')?.children ?? []),
  ]) {
    const { attributes: a } = at
    if (at.name === 'tag') sizes.set(a.id ?? '', total(at))
    pairs += at.name === 'tag' ? sizeOf(a.id) : sizeOf(a.rsc ?? a.first) * sizeOf(a['with-rsc'] ?? a.then)
    const eachWithEach = a.kind === 'Serialize' || (at.name === 'rsc_colocation' && a.score?.startsWith('-'))
    let before = 0
    for (const set of childrenOf(at, 'resource_set')) {
      const size = total(set)
      pairs += size * (1 + before + (eachWithEach ? size / 2 : 0))
      before = size
    }
    if (pairs > limits.pairs)
      return { at, code: 'CB003', what: `sets and tags expand to more than ${limits.pairs} constraints` }
  }
  return undefined
}
