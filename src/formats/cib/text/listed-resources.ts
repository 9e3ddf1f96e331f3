import { addToBundle } from './crm.ts'
import type { Draft } from './draft.ts'
import { append, type DraftElement, element, nvpair, operation, section } from './elements.ts'
import type { Statement } from './lines.ts'
import type { Nesting } from './nesting.ts'
import { entry, type Pair, type Words, wordsAt } from './words.ts'

/** A line of a listing: the label before its colon, and the words after it. */
export interface Labelled {
  readonly at: Statement
  readonly label: string
  readonly words: Words
}

const sets = {
  Attributes: 'instance_attributes',
  'Meta Attrs': 'meta_attributes',
  'Meta Attributes': 'meta_attributes',
  Utilization: 'utilization',
}
const collectives = { Group: 'group', Clone: 'clone', Master: 'clone', Bundle: 'bundle' }

export function beginsResource({ label, words }: Labelled): boolean {
  return label === 'Resource'
    ? words.sees(/^\((?:class|provider|type|template)=/, 1)
    : entry(collectives, label) !== undefined
}

/** Reads a line of `pcs resource config`. Returns the element that it describes, or `undefined` for any other line. */
export function listedResource(line: Labelled, nesting: Nesting, draft: Draft): DraftElement | undefined {
  const { at, label, words } = line
  if (beginsResource(line)) return begin(line, nesting, draft)
  const one = nesting.around(at)
  if (!one) return undefined
  draft.spend(at, one.children.length)
  const kind = entry(sets, label)
  if (kind) return append(one, listedSet(kind, line))
  if (label === 'Description') one.attributes.description = words.all(/^/).join(' ')
  else if (/^(?:Docker|Podman|Rkt|Network|(?:Port|Storage) Mapping)$/.test(label))
    while (words.sees(/^[^=\s(]+=/))
      addToBundle(
        one,
        element(label.toLowerCase().replace(' ', '-'), at, { ...words.attributes(), id: trailingId(words) }),
      )
  else if (label === 'Operations' || (label === '' && /^[a-z][\w-]*(?:: +\S+|:)? +[\w-]+=/.test(at.text)))
    operations(one, words)
  else return undefined
  return one
}

function begin({ at, label, words }: Labelled, nesting: Nesting, draft: Draft): DraftElement {
  const id = words.need('a name')
  const agent = wordsAt(at, words.all(/=/).join(' ').replace(/[()]/g, '')).attributes()
  const one = draft.define(entry(collectives, label) ?? 'primitive', id, at, agent)
  if (label === 'Master') draft.setMeta(one, at, { promotable: 'true' })
  const parent = nesting.enter(one, at)
  if (parent) draft.adopt(parent, one, at)
  return one
}

/** Since pcs 0.11 the first line has the id and the score of a set, and the values follow. */
export function listedSet(kind: string, { at, words }: Labelled): DraftElement {
  const id = words.take(/^[^=]+$/)
  const own = id !== undefined && words.position.line === at.line ? words.attributes(/^score=/) : {}
  return element(kind, at, { id, ...own }, listedPairs(words).map(nvpair))
}

/** pcs 0.12 prints `(id: ID)` after each default. */
export function listedPairs(words: Words): Pair[] {
  const pairs = words.pairs()
  while (pairs.length > 0 && words.sees(/^\(id:/)) {
    if (words.take(/./) === '(id:') words.need('an id', /\)$/)
    pairs.push(...words.pairs())
  }
  return pairs
}

/** `monitor interval=10s (ID)`, or since pcs 0.11 `monitor: ID interval=10s`. */
function operations(one: DraftElement, words: Words): void {
  while (words.more) {
    const at = words.position
    const name = words.need('an operation', /^[\w-]+:?$/)
    const before = name.endsWith(':') ? words.take(/^[^=]+$/) : undefined
    const op = append(section(one, 'operations', at), operation(name.replace(':', ''), at, words.pairs()))
    const id = before ?? trailingId(words)
    if (id !== undefined) op.attributes.id = id
  }
}

function trailingId(words: Words): string | undefined {
  return words.take(/^\(.+\)$/)?.slice(1, -1)
}
