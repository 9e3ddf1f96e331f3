import type { NodeId } from '../../core/machine.ts'
import { type Rec, SortedSet, type Value } from '../../core/value.ts'

/**
 * Stands in for an abstracted set while a step or a property runs. It answers a query if all possible values of the set
 * give the same answer, and otherwise calls `onAmbiguous`, which throws.
 */
export class AbstractSet {
  readonly slot: AbstractSlot
  readonly values: readonly EnumSet[]
  /** The object that machines and properties read in place of the set. */
  readonly proxy: SortedSet<Value>
  readonly #onAmbiguous: (abstractSet: AbstractSet) => never
  readonly #onQuery: () => void

  /** `onQuery` is called for every query, and `onAmbiguous` for a query that the possible values do not agree on. */
  constructor(
    slot: AbstractSlot,
    values: readonly EnumSet[],
    onAmbiguous: (abstractSet: AbstractSet) => never,
    onQuery = () => {},
  ) {
    this.slot = slot
    this.values = values
    this.#onAmbiguous = onAmbiguous
    this.#onQuery = onQuery
    this.proxy = proxyOf(this)
  }

  query<T>(question: (value: EnumSet) => T): T {
    this.#onQuery()
    const answers = new Set(this.values.map(question))
    const [only] = answers
    return answers.size === 1 ? (only as T) : this.ambiguous()
  }

  ambiguous(): never {
    this.#onQuery()
    return this.#onAmbiguous(this)
  }
}

/** Maps each proxy to its abstract set. */
const byProxy = new WeakMap<object, AbstractSet>()

/** Returns the value of an abstracted field in a record, or the abstract set if the value is a proxy. */
export function storedIn(entry: Rec, { field }: AbstractedField): EnumSet | AbstractSet {
  const stored = (entry as Rec & Readonly<Record<string, EnumSet>>)[field] as EnumSet
  return byProxy.get(stored) ?? stored
}

/** Builds a set that answers `has` and `size` through `query`, and treats every other access as ambiguous. */
function proxyOf(abstractSet: AbstractSet): SortedSet<Value> {
  const ambiguous = () => abstractSet.ambiguous()
  const proxy = new Proxy(new SortedSet<Value>([]), {
    get: (_, name) => {
      if (name === 'has') return (item: Value) => abstractSet.query(value => value.has(item))
      return name === 'size' ? abstractSet.query(value => value.size) : ambiguous()
    },
    has: ambiguous,
    ownKeys: ambiguous,
    getOwnPropertyDescriptor: ambiguous,
  })
  byProxy.set(proxy, abstractSet)
  return proxy
}

/**
 * A candidate for data abstraction: `variable` of the machine at index `machine` maps nodes to records, and `field` of
 * these records is a set of enum cases. Typically it holds the flags that a peer sent last.
 */
export interface AbstractedField {
  readonly machine: number
  readonly variable: string
  readonly field: string
  /** The qualified name `Machine.variable.field`, which is the same in every stack. */
  readonly name: string
}

export type EnumSet = SortedSet<Value>

/** A place in a local state that holds a placeholder (a marker instead of the value): one abstracted field in one peer's record. */
export interface AbstractSlot {
  readonly field: AbstractedField
  readonly node: NodeId
  /** The placeholder, which says whether the value was abstracted within a ring or between rings. */
  readonly stored: EnumSet
}
