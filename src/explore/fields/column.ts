import { key, type List, type SortedMap, type SortedSet, type Value } from '../../core/value.ts'

/** Items of a list, or values of a map, that are replaced: each a key and what is there afterwards, in the order of writing. */
export type Patches = readonly (readonly [Value, Value])[]

/** Small integers for the values of one type, in the order of first sight. */
class ValueInterner {
  readonly all: unknown[] = []
  readonly #plain = new Map<unknown, number>()
  readonly #keyed = new Map<string, number>()
  bytes = 0

  id(value: unknown): number {
    const text = typeof value === 'object' && value !== null ? key(value) : undefined
    const known = text === undefined ? this.#plain.get(value) : this.#keyed.get(text)
    if (known !== undefined) return known
    if (text === undefined) this.#plain.set(value, this.all.length)
    else this.#keyed.set(text, this.all.length)
    this.bytes += text === undefined ? 48 : 160 + 2 * text.length
    return this.all.push(value) - 1
  }
}

/** A field with more values than this hardly repeats them: what the later ones come to is worked out each time. */
const maxCachedId = 1 << 14

/** A function of the values of one field, on their ids: something that is asked of the field, or a change of it. */
export class Lookup {
  /** Where the id lies in a state's vector. */
  readonly slot: number
  /** The answer is the id itself. */
  readonly direct: boolean
  readonly #compute: (id: number) => number
  /** Counted from 1. */
  #table = new Int32Array(16)
  /** The last run that asked it. */
  run = -1

  constructor(slot: number, compute?: (id: number) => number) {
    this.slot = slot
    this.direct = compute === undefined
    this.#compute = compute ?? (id => id)
  }

  of(id: number): number {
    if (this.direct) return id
    const known = id < this.#table.length ? (this.#table[id] as number) : 0
    return known > 0 ? known - 1 : this.#fill(id)
  }

  get bytes(): number {
    return 256 + this.#table.byteLength
  }

  #fill(id: number): number {
    const result = this.#compute(id)
    if (id >= maxCachedId) return result
    if (id >= this.#table.length) {
      const wider = new Int32Array(Math.min(2 * id, maxCachedId))
      wider.set(this.#table)
      this.#table = wider
    }
    this.#table[id] = result + 1
    return result
  }
}

/** One slot of a state's vector: the values that it was seen with, what is asked of them, and how they are changed. */
export class Column {
  readonly slot: number
  /** Which value it is. */
  readonly whole: Lookup
  /** How many items it has. */
  readonly size: Lookup
  readonly #kind: string
  readonly #values = new ValueInterner()
  readonly #keys = new ValueInterner()
  readonly #items = new ValueInterner()
  readonly #atKeys: Lookup[] = []
  readonly #changes = new Map<string, Lookup>()

  /** `kind`: of the field's shape. */
  constructor(slot: number, kind: string) {
    this.slot = slot
    this.#kind = kind
    this.whole = new Lookup(slot)
    this.size = new Lookup(slot, id => (this.at(id) as List<Value>).size)
  }

  id(value: Value | undefined): number {
    return this.#values.id(value)
  }

  at(id: number): Value {
    return this.#values.all[id] as Value
  }

  valueIn(vector: Int32Array): Value {
    return this.at(vector[this.slot] as number)
  }

  /** What a list or a map has at a key, or whether a set has it. */
  item(at: Value): Lookup {
    const index = this.#keys.id(at)
    if (index === this.#atKeys.length) {
      const answers = new ValueInterner()
      this.#atKeys.push(new Lookup(this.slot, id => answers.id(itemOf(this.#kind, this.at(id), at))))
    }
    return this.#atKeys[index] as Lookup
  }

  /** The change that replaces some items, and leaves the others whatever they are. */
  patch(patches: Patches): Lookup {
    const name = patches.map(([at, item]) => `${key(at)}:${this.#items.id(item)}`).join()
    let change = this.#changes.get(name)
    if (!change) {
      change = new Lookup(this.slot, id => this.id(patched(this.at(id), patches)))
      this.#changes.set(name, change)
    }
    return change
  }

  /** An estimate. */
  get bytes(): number {
    const lookups = [...this.#atKeys, ...this.#changes.values()]
    return lookups.reduce((sum, one) => sum + one.bytes, this.#values.bytes + this.#keys.bytes + this.#items.bytes)
  }
}

export function itemOf(kind: string, whole: Value, at: Value): Value | undefined {
  if (kind === 'list') return (whole as List<Value>).at(at as number)
  return kind === 'map' ? (whole as SortedMap<Value, Value>).get(at) : (whole as SortedSet<Value>).has(at)
}

/** Of a list or a map. */
export function patched(whole: Value, patches: Patches): Value {
  return patches.reduce((value, [at, item]) => value.with(at, item), whole as SortedMap<Value, Value>)
}
