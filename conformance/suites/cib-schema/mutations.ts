import type { Random } from '../../../src/core/random.ts'
import { element } from '../../../src/formats/cib/verbatim.ts'
import type { Element } from '../../../src/formats/cib/xml.ts'

export interface Mutant {
  readonly root: Element
  readonly what: string
}

/** Elements by their names. Drawing a name first makes a rare element as likely as an nvpair. */
type ByName = ReadonlyMap<string, readonly Element[]>

export function byName(roots: readonly Element[]): ByName {
  const found = new Map<string, Element[]>()
  function add(one: Element): void {
    if (!found.has(one.name)) found.set(one.name, [])
    found.get(one.name)?.push(one)
    one.children.forEach(add)
  }
  roots.forEach(add)
  return found
}

interface Draw {
  readonly r: Random
  /** Draws an element of the corpus, with this name if one is given. */
  readonly donor: (name?: string) => Element
  /** Draws an element of the CIB that is being mutated. */
  readonly neighbour: () => Element
}

/** Returns the elements that replace the target, or `undefined` if the mutation does not apply to it. */
type Mutation = (target: Element, draw: Draw) => readonly Element[] | undefined

const oddValues: readonly string[] = [
  ...['', ' ', '0', '1', '-1', '+5', '007', '1.5', '1e3', '10s', ' 5 ', 'true', 'True', 'yes', 'INFINITY', '+INFINITY'],
  ...['infinity', '-INFINTY', 'y:1', 'web;id', 'a b', 'a\nb', '1st', '-x', '_x', 'größe', 'a,b', 'a, b', 'a,', '80-90'],
  ...['Promoted', 'Master', 'mandatory', 'Serialize', 'demote', 'ocf', 'lsb', 'requires', 'stonith_enabled'],
]

function misspelt(word: string, r: Random): string {
  const at = r.between(1, Math.max(1, word.length - 1))
  return r.pick([
    word.slice(0, at) + word.slice(at + 1),
    `${word}s`,
    word.replace(/[-_]/, one => (one === '-' ? '_' : '-')),
    word.toLowerCase(),
    word.toUpperCase(),
  ])
}

function ofAttribute(
  change: (name: string, value: string, draw: Draw, target: Element) => Element['attributes'],
): Mutation {
  return (target, draw) => {
    const names = Object.keys(target.attributes)
    if (names.length === 0) return undefined
    const name = draw.r.pick(names)
    const { [name]: value = '', ...others } = target.attributes
    return [{ ...target, attributes: { ...others, ...change(name, value, draw, target) } }]
  }
}

function withChild(target: Element, child: Element, r: Random): readonly Element[] {
  return [{ ...target, children: target.children.toSpliced(r.between(0, target.children.length), 0, child) }]
}

function withNewIds(one: Element): Element {
  const { id } = one.attributes
  const isReference = ['resource_ref', 'obj_ref', 'role'].includes(one.name)
  const attributes = id === undefined || isReference ? one.attributes : { ...one.attributes, id: `${id}-copy` }
  return { ...one, attributes, children: one.children.map(withNewIds) }
}

function withAttributeOf(target: Element, { attributes }: Element, r: Random): readonly Element[] | undefined {
  const more = Object.entries(attributes).filter(([name]) => target.attributes[name] === undefined)
  return more.length === 0
    ? undefined
    : [{ ...target, attributes: { ...target.attributes, ...Object.fromEntries([r.pick(more)]) } }]
}

const mutations: Readonly<Record<string, Mutation>> = {
  'misspell the element': (target, { r }) => [{ ...target, name: misspelt(target.name, r) }],
  'give it the name of another element': (target, { donor }) => [{ ...target, name: donor().name }],
  'delete it': () => [],
  'repeat it': target => [target, target],
  'repeat it with new ids': target => [target, withNewIds(target)],
  'replace it by its children': ({ children }) => (children.length > 0 ? children : undefined),
  'empty it': target => (target.children.length > 0 ? [{ ...target, children: [] }] : undefined),
  'reverse its children': target =>
    target.children.length > 1 ? [{ ...target, children: target.children.toReversed() }] : undefined,
  'add any element': (target, { r, donor }) => withChild(target, withNewIds(donor()), r),
  'add a child of its kind': (target, { r, donor }) => {
    const { children } = donor(target.name)
    return children.length > 0 ? withChild(target, withNewIds(r.pick(children)), r) : undefined
  },
  'add a comment or text': (target, { r }) =>
    withChild(target, element(r.pick(['#comment', '#text']), { text: 'x' }), r),
  'add any attribute': (target, { r, donor }) => withAttributeOf(target, donor(), r),
  'add an attribute of its kind': (target, { r, donor }) => withAttributeOf(target, donor(target.name), r),
  'delete an attribute': ofAttribute(() => ({})),
  'misspell an attribute': ofAttribute((name, value, { r }) => ({ [misspelt(name, r)]: value })),
  'misspell a value': ofAttribute((name, value, { r }) => ({ [name]: misspelt(value, r) })),
  'set an odd value': ofAttribute((name, _, { r }) => ({ [name]: r.pick(oddValues) })),
  'set a value of its kind': ofAttribute((name, value, { donor }, target) => ({
    [name]: donor(target.name).attributes[name] ?? value,
  })),
  'set the id of another element': ofAttribute((name, value, { neighbour }) => ({
    [name]: neighbour().attributes.id ?? value,
  })),
}

/** Applies one random mutation, which may leave the CIB valid. `corpus` supplies elements, attributes and values. */
export function mutate(root: Element, corpus: ByName, r: Random): Mutant {
  const own = byName([root])
  const from = (all: ByName, name = r.pick([...all.keys()])): Element => r.pick(all.get(name) as readonly Element[])
  const draw: Draw = { r, donor: name => from(corpus, name), neighbour: () => from(own) }
  for (;;) {
    const target = draw.neighbour()
    const [how, mutation] = r.pick(Object.entries(mutations))
    const made = mutation(target, draw)
    if (!made || (target === root && made.length !== 1) || JSON.stringify(made) === JSON.stringify([target])) continue
    const visit = (one: Element): readonly Element[] =>
      one === target ? made : [{ ...one, children: one.children.flatMap(visit) }]
    return { root: visit(root)[0] as Element, what: `<${target.name}> of line ${target.line}: ${how}` }
  }
}
