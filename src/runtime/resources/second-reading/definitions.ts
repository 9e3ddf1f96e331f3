/*
 * A second reader of the CIB, for the traces. It says what an agent must get, and shares no code with `policy/parameters.ts` and
 * `calls.ts`, which decide what it does get. It is kept simple by leaving open whatever depends on rules, scores or references.
 */
import type { Element } from '../../../formats/cib/xml.ts'

export interface Definition {
  readonly provider: string | undefined
  readonly type: string
  readonly parameters: ReadonlyMap<string, string>
  /** The parameters whose values depend on the node, the time or the operation. */
  readonly open: ReadonlySet<string>
  readonly operations: readonly Element[]
}

/** `unknown`: the resource takes something from a template or by a reference. */
export type Found = Definition | 'unknown' | undefined

const readers = new WeakMap<Element, (name: string) => Found>()

export function definitionIn(cib: Element, name: string): Found {
  const reader = readers.get(cib) ?? readerOf(cib)
  readers.set(cib, reader)
  return reader(name)
}

function readerOf(cib: Element): (name: string) => Found {
  const lineages = new Map<string, readonly Element[]>()
  const known = new Map<string, Found>()
  function index(holder: Element, parents: readonly Element[]): void {
    for (const one of holder.children)
      if (one.name === 'primitive') lineages.set(one.attributes.id ?? '', [one, ...parents])
      else if (['group', 'clone', 'master'].includes(one.name)) index(one, [one, ...parents])
  }
  for (const one of named([cib], 'configuration', 'resources')) index(one, [])
  return name => {
    const lineage = lineages.get(name)
    if (lineage && !known.has(name)) known.set(name, definitionOf(lineage))
    return known.get(name)
  }
}

/** `lineage` has the primitive, followed by its group and clone. */
function definitionOf(lineage: readonly Element[]): Found {
  const { provider, type } = (lineage[0] as Element).attributes
  const holders = named(lineage.slice(0, 1), 'operations')
  const operations = named(holders, 'op')
  const sets = named([...lineage, ...operations], 'instance_attributes')
  const refers = (one: Element): boolean => one.name !== 'rule' && 'id-ref' in one.attributes
  if (type === undefined || 'template' in (lineage[0] as Element).attributes) return 'unknown'
  if ([...holders, ...sets, ...sets.flatMap(pairsIn)].some(refers)) return 'unknown'
  const parameters = new Map<string, string>()
  const open = new Set(named(operations, 'instance_attributes').flatMap(pairsIn).map(nameOf))
  for (const holder of lineage.toReversed()) {
    const own = new Map<string, string>()
    for (const set of named([holder], 'instance_attributes'))
      for (const pair of pairsIn(set)) {
        const [name, { value }] = [nameOf(pair), pair.attributes]
        if (value === undefined || value === '#default') continue
        const isRuled = set.children.some(one => one.name === 'rule')
        if (isRuled || (own.get(name) ?? value) !== value || value === '#uname' || value === 'lrm://') open.add(name)
        own.set(name, value)
      }
    for (const [name, value] of own) parameters.set(name, value)
  }
  return { provider, type, parameters, open, operations }
}

export function named(holders: readonly Element[], ...path: readonly string[]): readonly Element[] {
  return path.reduce((all, name) => all.flatMap(one => one.children.filter(child => child.name === name)), holders)
}

const pairsIn = (set: Element): readonly Element[] => named([set, ...named([set], 'attributes')], 'nvpair')
const nameOf = (pair: Element): string => pair.attributes.name ?? ''

const units: Readonly<Record<string, number>> = { ms: 1, msec: 1, '': 1000, s: 1000, sec: 1000, m: 60_000, min: 60_000 }

/** Reads only the common forms of a duration. */
export function millisecondsOf(text: string): number | undefined {
  const [, number, unit = ''] = /^(\d{1,6})(ms|msec|s|sec|m|min|)$/.exec(text) ?? []
  return number === undefined ? undefined : Number(number) * (units[unit] as number)
}
