import type { NodeId } from '../../core/machine.ts'
import { type Rec, SortedSet, type Value } from '../../core/value.ts'

/** Stands in a state for a set that was forgotten: it answers what all its values answer alike, and else calls `look`, which throws. */
export class AbstractSet {
  readonly slot: AbstractSlot
  readonly values: readonly EnumSet[]
  /** What machines find in its place. */
  readonly proxy: SortedSet<Value>
  readonly #onAmbiguous: (abstractSet: AbstractSet) => never
  readonly #onQuery: () => void

  /** `asked` is called for each question, `look` for those that have several answers. */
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

/** What stands in the places of sets. */
const byProxy = new WeakMap<object, AbstractSet>()

/** What a record has in the place of a part. */
export function storedIn(entry: Rec, { field }: AbstractedField): EnumSet | AbstractSet {
  const stored = (entry as Rec & Readonly<Record<string, EnumSet>>)[field] as EnumSet
  return byProxy.get(stored) ?? stored
}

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
 * What a machine keeps of every other node, as a set in a record in a map by node: flags of others that it heard last, for the most
 * part. It is forgotten, as long as the search finds it to make no difference. In the middle of a ring (`meanwhile`) more
 * makes a difference than between two; what is forgotten in the one is not what is forgotten in the other, and is refuted by itself.
 */
export interface AbstractedField {
  readonly machine: number
  readonly variable: string
  readonly field: string
  /** Of the part, whatever the stack. */
  readonly name: string
}

export type EnumSet = SortedSet<Value>

/** Something forgotten in a local state. */
export interface AbstractSlot {
  readonly field: AbstractedField
  readonly node: NodeId
  /** What stands there. */
  readonly stored: EnumSet
}
