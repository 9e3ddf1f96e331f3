import { key, type List, type SortedMap, type SortedSet, type Value } from '../../core/value.ts'

/** Replacements of list items or map values, as pairs of key and new value, in the order of writing. */
export type Patches = readonly (readonly [Value, Value])[]

/** Interns the values of one type as consecutive integers. */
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

/** Results for higher ids are not cached, because a field with this many values rarely repeats one. */
const maxCachedId = 1 << 14

/** A cached function on the value ids of one slot: either a query, such as the item at a key, or an update. */
export class Lookup {
  /** The position of the id in a state vector. */
  readonly slot: number
  /** The function is the identity. */
  readonly direct: boolean
  readonly #compute: (id: number) => number
  /** Holds each result + 1, or 0 if it is not cached. */
  #table = new Int32Array(16)
  /** The number of the last run that made this query. */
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

/** One slot of the state vector, with its interned values and the queries and updates on them. */
export class Column {
  readonly slot: number
  readonly whole: Lookup
  readonly size: Lookup
  readonly #kind: string
  readonly #values = new ValueInterner()
  readonly #keys = new ValueInterner()
  readonly #items = new ValueInterner()
  readonly #atKeys: Lookup[] = []
  readonly #changes = new Map<string, Lookup>()

  constructor(slot: number, kind: string) {
    this.slot = slot
    this.#kind = kind
    this.whole = new Lookup(slot)
    this.size = new Lookup(slot, id => (this.at(id) as List<Value>).size)
  }

  /** The number of values so far. */
  get count(): number {
    return this.#values.all.length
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

  /** Returns the query for the item of a list or map at a key, or for membership in a set. */
  item(at: Value): Lookup {
    const index = this.#keys.id(at)
    if (index === this.#atKeys.length) {
      const answers = new ValueInterner()
      this.#atKeys.push(new Lookup(this.slot, id => answers.id(itemOf(this.#kind, this.at(id), at))))
    }
    return this.#atKeys[index] as Lookup
  }

  /** Returns the update that replaces some items and leaves the others unchanged. */
  patch(patches: Patches): Lookup {
    const name = patches.map(([at, item]) => `${key(at)}:${this.#items.id(item)}`).join()
    let change = this.#changes.get(name)
    if (!change) {
      change = new Lookup(this.slot, id => this.id(patched(this.at(id), patches)))
      this.#changes.set(name, change)
    }
    return change
  }

  get bytes(): number {
    const lookups = [...this.#atKeys, ...this.#changes.values()]
    return lookups.reduce((sum, one) => sum + one.bytes, this.#values.bytes + this.#keys.bytes + this.#items.bytes)
  }
}

export function itemOf(kind: string, whole: Value, at: Value): Value | undefined {
  if (kind === 'list') return (whole as List<Value>).at(at as number)
  return kind === 'map' ? (whole as SortedMap<Value, Value>).get(at) : (whole as SortedSet<Value>).has(at)
}

/** Applies patches to a list or map. */
export function patched(whole: Value, patches: Patches): Value {
  return patches.reduce((value, [at, item]) => value.with(at, item), whole as SortedMap<Value, Value>)
}
