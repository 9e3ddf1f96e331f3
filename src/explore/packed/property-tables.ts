import type { PropertyValue } from '../model/property-value.ts'
import type { Parts } from '../state/parts.ts'
import type { PropertyEvaluator } from '../state/property-evaluator.ts'
import type { Codec } from './codec.ts'
import { type Heap, slot } from './heap.ts'
import { bitsFor, type Layout, Overflow, type PackedField } from './layout.ts'
import { logWords } from './macros.ts'
import { PairMap } from './pair-map.ts'
import type { FieldGroup, PropertyTable } from './property-text.ts'

/** A property that the search checks in each state. A value other than `wanted` is reported. */
export interface CheckedProperty {
  readonly evaluator: PropertyEvaluator
  readonly wanted: boolean
  /** The property is a state constraint: a state that violates it is not expanded. */
  readonly bound: boolean
}

/** Keys of up to this many bits index a table directly. Longer keys are hashed. */
const tableBits = 16
/** Adjacent fields are projected together up to this many bits, so that their table stays in the CPU cache. */
const fieldGroupBits = 10
/** The width of each of the two words of a key. */
const keyBits = 30

/** The properties of a table share one word: a bit for each, and one that marks the word as cached. */
const maxPerTable = 30

/** Called with a property's number and a state's index when the property does not have its wanted value there. */
export type OnMismatch = (property: number, index: number) => void

/** Caches the values of properties in the kernels' heap. Properties that read the same variables share a table. */
export class PropertyTables {
  readonly tables: readonly PropertyTable[]
  readonly #properties: readonly CheckedProperty[]
  readonly #parts: Parts
  readonly #codec: Codec
  readonly #heap: Heap
  readonly #onMismatch: OnMismatch
  /** The numbers of the properties of each table. */
  readonly #groups: readonly (readonly number[])[]
  /** Per table and part of the state, the position of the part's projection within the key. */
  readonly #keyFields: readonly ReadonlyMap<number, { readonly shift: number; readonly bits: number }>[]
  readonly #hashed: readonly (PairMap | undefined)[]
  readonly #state: Int32Array
  /** The properties to report for the current state. */
  #pending: number[] = []

  constructor(properties: readonly CheckedProperty[], parts: Parts, codec: Codec, heap: Heap, onMismatch: OnMismatch) {
    this.#properties = properties
    this.#parts = parts
    this.#codec = codec
    this.#heap = heap
    this.#onMismatch = onMismatch
    this.#state = new Int32Array(parts.width)
    this.#groups = groupByReads(properties)
    const keyFields: Map<number, { shift: number; bits: number }>[] = []
    this.tables = this.#groups.map((_, q) => {
      const evaluator = this.#representative(q)
      const own = new Map<number, { shift: number; bits: number }>()
      const used = [0, 0]
      const widths = this.#reads(evaluator).map(at => ({
        at,
        seen: Math.max(2, this.#countProjections(evaluator, at)),
      }))
      // Leave space for twice as many projections, unless that alone would require hashing.
      const sum = (headroom: number) => widths.reduce((all, { seen }) => all + bitsFor(headroom * seen), 0)
      const headroom = sum(2) > tableBits && sum(1) <= tableBits ? 1 : 2
      const parts = widths.map(({ at, seen }) => {
        const bits = bitsFor(headroom * seen)
        const key: 0 | 1 = (used[0] as number) + bits <= keyBits ? 0 : 1
        const shift = used[key] as number
        used[key] = shift + bits
        own.set(at, { shift, bits })
        return { at, key }
      })
      keyFields.push(own)
      const hashed = (used[0] as number) > tableBits || (used[1] as number) > 0
      const region = heap.region(`values of properties ${q}`)
      const slow = (used[1] as number) > keyBits || readsMore(evaluator)
      const fieldGroups = groupAdjacent(codec.layout, parts).map(({ parts, key }) => {
        const region = heap.region(`what properties ${q} see of ${parts}`)
        return { parts, key, region }
      })
      const open = heap.region(`properties ${q} that are open`)
      return { fieldGroups: slow ? [] : fieldGroups, region, hashed, slow, open }
    })
    this.#keyFields = keyFields
    this.#hashed = this.tables.map(table => (table.hashed ? new PairMap(heap, table.region) : undefined))
    this.#open()
  }

  close(q: number): void {
    const group = this.#groups.findIndex(members => members.includes(q))
    const slot = this.tables[group]?.open as number
    const { words } = this.#heap
    words[slot] = (words[slot] as number) & ~bitOf((this.#groups[group] as readonly number[]).indexOf(q))
  }

  get imports(): Record<string, (...args: number[]) => number> {
    return {
      fillProjection: (group, i, value) => this.#fillProjection(group as number, i as number, value as number),
      evaluate: (group, index) =>
        this.#values(group as number, evaluator => evaluator.value(this.#stateAt(index as number))),
      fillValue: (group, index, a, b) => this.#fillValues(group as number, index as number, a as number, b as number),
      note: (group, bits) => this.#note(group as number, bits as number),
      report: index => this.#report(index as number),
    }
  }

  value(q: number, index: number): PropertyValue {
    return (this.#properties[q] as CheckedProperty).evaluator.value(this.#stateAt(index))
  }

  #stateAt(index: number): Int32Array {
    const { words } = this.#heap
    const at = (words[slot.log] as number) + index * logWords(this.#codec.layout)
    return this.#codec.decodeFields(words, at, this.#state)
  }

  /** Returns the first property of a table. All of its properties have the same projections. */
  #representative(group: number): PropertyEvaluator {
    const [first] = this.#groups[group] as readonly [number, ...number[]]
    return (this.#properties[first] as CheckedProperty).evaluator
  }

  /** Returns the tuple positions of the parts that a property reads. */
  #reads(evaluator: PropertyEvaluator): number[] {
    const { n, monitorAt, surroundingsAt, locals } = this.#parts
    const { fields, up, monitors, network } = evaluator.property.reads
    const nodes = locals.flatMap((one, i) =>
      up || fields.some(field => one.node.stack.machines.some(machine => machine.name === field.machine)) ? [i] : [],
    )
    return [...nodes.filter(i => i < n), ...(monitors ? [monitorAt] : []), ...(network ? [surroundingsAt] : [])]
  }

  #project(evaluator: PropertyEvaluator, at: number, value: number): number {
    const { n, monitorAt, world } = this.#parts
    if (at < n) return evaluator.projection(at, value)
    return at === monitorAt ? value : (world.shapes[value] as number)
  }

  /** Counts the distinct projections of a part so far. */
  #countProjections(evaluator: PropertyEvaluator, at: number): number {
    const { n, monitorAt, world, monitors, locals, rounds } = this.#parts
    if (at === monitorAt) return monitors.size
    if (at >= n) return world.shapes.reduce((most, one) => Math.max(most, one), 0) + 1
    // In a round of a world of views, a node passes through many local states that no global state contains.
    if (rounds) return 2 * evaluator.sights(at)
    let count = 0
    for (let local = 0; local < (locals[at]?.states.size ?? 0); local++)
      count = Math.max(count, evaluator.projection(at, local) + 1)
    return count
  }

  #open(): void {
    for (const [group, table] of this.tables.entries()) {
      for (const { parts, region } of table.fieldGroups)
        this.#heap.renew(region, 2 ** bitsOf(this.#codec.layout, parts), -1)
      if (table.hashed) this.#hashed[group]?.open()
      else this.#heap.renew(table.region, 2 ** tableBits)
      const bits = (this.#groups[group] as readonly number[]).map((_, position) => bitOf(position))
      this.#heap.words[table.open] = bits.reduce((all, bit) => all | bit, 0)
    }
  }

  #fillProjection(group: number, fieldGroup: number, value: number): number {
    const { parts, region } = (this.tables[group] as PropertyTable).fieldGroups[fieldGroup] as FieldGroup
    let [sum, left] = [0, value]
    for (const at of parts) {
      const { bits, mask } = this.#codec.layout.fields[at] as PackedField
      sum += this.#keyPart(group, at, left & mask)
      left >>>= bits
    }
    const { words } = this.#heap
    words[(words[region] as number) + value] = sum
    return sum
  }

  /** Returns the projection of a part, shifted to its position in the key. */
  #keyPart(group: number, at: number, value: number): number {
    const evaluator = this.#representative(group)
    const field = this.#keyFields[group]?.get(at)
    if (!field) throw new Error('a property sees what it does not read')
    const seen = this.#project(evaluator, at, value)
    if (seen >= 2 ** field.bits) throw new Overflow(`what ${evaluator.property.name} sees`)
    return seen << field.shift
  }

  /** Returns a bit for each open property of a table that does not have its wanted value. Bit 0 is always set. */
  #values(group: number, ask: (evaluator: PropertyEvaluator) => PropertyValue): number {
    const open = this.#heap.words[this.tables[group]?.open as number] as number
    let values = 1
    for (const [position, q] of (this.#groups[group] as readonly number[]).entries()) {
      const { evaluator, wanted } = this.#properties[q] as CheckedProperty
      if ((open & bitOf(position)) !== 0 && ask(evaluator) !== wanted) values |= bitOf(position)
    }
    return values
  }

  #fillValues(group: number, index: number, a: number, b: number): number {
    const state = this.#stateAt(index)
    const values = this.#values(group, evaluator => evaluator.evaluate(state))
    const hashed = this.#hashed[group]
    if (hashed) hashed.set(a, b, values)
    else {
      const { words } = this.#heap
      words[(words[this.tables[group]?.region as number] as number) + a] = values
    }
    return values
  }

  #note(group: number, bits: number): number {
    for (const [position, q] of (this.#groups[group] as readonly number[]).entries())
      if ((bits & bitOf(position)) !== 0) this.#pending.push(q)
    return 0
  }

  /** Reports the pending properties in the order of their numbers, whichever tables they belong to. */
  #report(index: number): number {
    const pending = this.#pending.sort((a, b) => a - b)
    this.#pending = []
    for (const q of pending) this.#onMismatch(q, index)
    return 0
  }
}

/** Whether a property reads something that is not part of the key: messages in flight, or deadlock. */
function readsMore({ property: { reads } }: PropertyEvaluator): boolean {
  return reads.mail === true || reads.stuck === true
}

function bitOf(position: number): number {
  return 2 << position
}

/** Groups the numbers of the properties that read the same variables. */
function groupByReads(properties: readonly CheckedProperty[]): number[][] {
  const groups = new Map<string, number[][]>()
  for (const [q, { evaluator }] of properties.entries()) {
    const { fields, up, network, monitors } = evaluator.property.reads
    const reads = JSON.stringify([
      fields.map(one => [one.machine, one.name]),
      up,
      network,
      monitors,
      readsMore(evaluator),
    ])
    const known = groups.get(reads) ?? []
    const last = known.at(-1)
    if (last && last.length < maxPerTable) last.push(q)
    else known.push([q])
    groups.set(reads, known)
  }
  return [...groups.values()].flat()
}

/** Groups the parts whose fields are adjacent in one word. */
function groupAdjacent(
  layout: Layout,
  parts: readonly { readonly at: number; readonly key: 0 | 1 }[],
): { readonly parts: [number, ...number[]]; readonly key: 0 | 1 }[] {
  const field = (at: number) => layout.fields[at] as PackedField
  const inOrder = [...parts].sort(
    (a, b) => field(a.at).word - field(b.at).word || field(a.at).shift - field(b.at).shift,
  )
  const fieldGroups: { parts: [number, ...number[]]; key: 0 | 1 }[] = []
  for (const { at, key } of inOrder) {
    const last = fieldGroups.at(-1)
    const { word, shift, bits } = field(at)
    const before = last && field(last.parts.at(-1) as number)
    const follows = before && before.bits > 0 && before.word === word && before.shift + before.bits === shift
    if (follows && last.key === key && bitsOf(layout, last.parts) + bits <= fieldGroupBits) last.parts.push(at)
    else fieldGroups.push({ parts: [at], key })
  }
  return fieldGroups
}

function bitsOf(layout: Layout, parts: readonly number[]): number {
  return parts.reduce((sum, at) => sum + (layout.fields[at]?.bits ?? 0), 0)
}
