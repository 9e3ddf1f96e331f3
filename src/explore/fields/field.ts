import { List, SortedMap, search, type Value } from '../../core/value.ts'
import { Column, itemOf, type Lookup, type Patches } from './column.ts'

/** A write to one slot of the vector: it assigns the id `value`, or applies `change` to the current id. */
export interface Write {
  readonly slot: number
  readonly value: number
  readonly change: Lookup | undefined
}

/** One execution of a handler or a property. */
export interface Run {
  readonly vector: Int32Array
  /** Records that the result depends on this query. */
  readonly ask: (query: Lookup) => void
  readonly knows: (query: Lookup) => boolean
}

/** Maps a field of a machine to slots of the state vector. Each method that takes a run records the queries that it depends on. */
export interface Field {
  readonly columns: readonly Column[]
  /** Estimates the number of values of each column. */
  readonly sizes: () => number[]
  readonly valueIn: (vector: Int32Array) => Value
  readonly whole: (run: Run) => Value
  /** Returns the item of a list or map at a key, or whether a set contains it. */
  readonly item: (run: Run, at: Value) => Value | undefined
  readonly size: (run: Run) => number
  readonly assign: (value: Value, writes: Write[]) => void
  /** Replaces some items without reading the others. Returns false if the caller must assign the whole value instead. */
  readonly patch: (run: Run, patches: Patches, writes: Write[]) => boolean
}

/** A longer list or map is stored in a single slot. */
const maxSlots = 64

/** Creates the field that starts at `slot`, given the kind of its shape and its initial value. */
export function fieldOf(slot: number, kind: string, first: Value): Field {
  const splits = (first instanceof List || first instanceof SortedMap) && first.size > 1 && first.size <= maxSlots
  return splits && (kind === 'list' || kind === 'map') ? new SplitField(slot, kind, first) : new SingleField(slot, kind)
}

/** A field that is stored as one value id. */
class SingleField implements Field {
  readonly columns: readonly Column[]
  readonly #column: Column
  readonly #kind: string

  constructor(slot: number, kind: string) {
    this.#column = new Column(slot, kind)
    this.#kind = kind
    this.columns = [this.#column]
  }

  sizes(): number[] {
    return [this.#column.count]
  }

  valueIn(vector: Int32Array): Value {
    return this.#column.valueIn(vector)
  }

  whole(run: Run): Value {
    run.ask(this.#column.whole)
    return this.valueIn(run.vector)
  }

  item(run: Run, at: Value): Value | undefined {
    if (!run.knows(this.#column.whole)) run.ask(this.#column.item(at))
    return itemOf(this.#kind, this.valueIn(run.vector), at)
  }

  size(run: Run): number {
    if (!run.knows(this.#column.whole)) run.ask(this.#column.size)
    return (this.valueIn(run.vector) as List<Value>).size
  }

  assign(value: Value, writes: Write[]): void {
    writes.push(writeOf(this.#column, this.#column.id(value)))
  }

  patch(run: Run, patches: Patches, writes: Write[]): boolean {
    if (run.knows(this.#column.whole)) return false
    writes.push({ slot: this.#column.slot, value: 0, change: this.#column.patch(patches) })
    return true
  }
}

/**
 * A list or map with one slot per item. One that starts with items usually keeps their keys, like a function over processes in TLA+. A
 * value with other keys is stored in an extra slot and leaves all item slots `unused`, so any one of them shows the form.
 */
class SplitField implements Field {
  readonly columns: readonly Column[]
  readonly #kind: string
  /** The keys, if the field is a map. */
  readonly #keys: readonly Value[] | undefined
  readonly #items: readonly Column[]
  readonly #head: Column
  readonly #other: Column

  constructor(slot: number, kind: string, first: List<Value> | SortedMap<Value, Value>) {
    this.#kind = kind
    this.#keys = first instanceof SortedMap ? first.keys : undefined
    this.columns = Array.from({ length: first.size + 1 }, (_, i) => new Column(slot + i, kind))
    for (const column of this.columns) column.id(undefined)
    this.#items = this.columns.slice(0, -1)
    this.#head = this.columns[0] as Column
    this.#other = this.columns.at(-1) as Column
  }

  /** All items are likely to reach equally many values. */
  sizes(): number[] {
    const most = Math.max(...this.#items.map(column => column.count))
    return [...this.#items.map(() => most), this.#other.count]
  }

  valueIn(vector: Int32Array): Value {
    if (vector[this.#head.slot] === unused) return this.#other.valueIn(vector)
    const items = this.#items.map(column => column.valueIn(vector))
    return this.#keys ? new SortedMap(this.#keys, items) : new List(items)
  }

  whole(run: Run): Value {
    if (this.#isSplit(run, this.#head)) for (const column of this.#items) run.ask(column.whole)
    return this.valueIn(run.vector)
  }

  item(run: Run, at: Value): Value | undefined {
    const column = this.#columnOf(at)
    if (this.#isSplit(run, column ?? this.#head)) return column?.valueIn(run.vector)
    return itemOf(this.#kind, this.valueIn(run.vector), at)
  }

  size(run: Run): number {
    return this.#isSplit(run, this.#known(run)) ? this.#items.length : (this.valueIn(run.vector) as List<Value>).size
  }

  assign(value: Value, writes: Write[]): void {
    const items = this.#itemsOf(value)
    for (const [i, column] of this.#items.entries()) writes.push(writeOf(column, column.id(items?.[i])))
    writes.push(writeOf(this.#other, items ? unused : this.#other.id(value)))
  }

  patch(run: Run, patches: Patches, writes: Write[]): boolean {
    if (!patches.every(([at]) => this.#columnOf(at)) || !this.#isSplit(run, this.#known(run))) return false
    for (const [at, item] of patches) {
      const column = this.#columnOf(at) as Column
      writes.push(writeOf(column, column.id(item)))
    }
    return true
  }

  /** Queries one item's slot and, if that is unused, the slot of the whole value. */
  #isSplit(run: Run, column: Column): boolean {
    run.ask(column.whole)
    if (run.vector[column.slot] !== unused) return true
    run.ask(this.#other.whole)
    return false
  }

  /** Returns an item slot that the run has already queried, or else the first. */
  #known(run: Run): Column {
    return this.#items.find(column => run.knows(column.whole)) ?? this.#head
  }

  #columnOf(at: Value): Column | undefined {
    return this.#items[this.#keys ? search(this.#keys, at) : (at as number)]
  }

  #itemsOf(value: Value): readonly Value[] | undefined {
    if ((value as List<Value>).size !== this.#items.length) return undefined
    if (!this.#keys) return (value as List<Value>).items
    const map = value as SortedMap<Value, Value>
    return this.#keys.every(at => map.has(at)) ? map.values : undefined
  }
}

/** The id of `undefined` in the columns of a split field. */
const unused = 0

function writeOf({ slot }: Column, value: number): Write {
  return { slot, value, change: undefined }
}
