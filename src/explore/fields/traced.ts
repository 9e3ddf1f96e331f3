import { List, SortedMap, SortedSet, same, type Value } from '../../core/value.ts'
import { itemOf, type Patches, patched } from './column.ts'
import type { Field, Run } from './field.ts'

/**
 * A proxy for the list, map or set in a field during one step, which records the items that the step reads. Any other operation
 * queries the whole value first. From then on the proxy behaves as that value, wherever it is stored.
 */
export class Traced {
  readonly field: Field
  readonly patches: Patches
  readonly #run: Run
  #whole: Value | undefined

  constructor(field: Field, run: Run, patches: Patches) {
    this.field = field
    this.patches = patches
    this.#run = run
  }

  whole(): Value {
    this.#whole ??= patched(this.field.whole(this.#run), this.patches)
    return this.#whole
  }

  protected lookUp(kind: string, at: Value): Value | undefined {
    if (this.#whole !== undefined) return itemOf(kind, this.#whole, at)
    const patch = this.patches.findLast(([one]) => same(one, at))
    return patch ? patch[1] : this.field.item(this.#run, at)
  }

  protected get length(): number {
    return this.#whole === undefined ? this.field.size(this.#run) : (this.#whole as List<Value>).size
  }

  protected replacing(at: Value, item: Value): unknown {
    if (this.#whole !== undefined) return patched(this.#whole, [[at, item]])
    const kind = this.constructor as typeof Traced
    return new kind(this.field, this.#run, [...this.patches, [at, item]])
  }
}

class TracedList extends Traced {
  get size(): number {
    return this.length
  }
  at(index: number): Value | undefined {
    return this.lookUp('list', index)
  }
  with(index: number, item: Value): unknown {
    return this.replacing(index, item)
  }
}

class TracedMap extends Traced {
  has(at: Value): boolean {
    return this.get(at) !== undefined
  }
  get(at: Value): Value | undefined {
    return this.lookUp('map', at)
  }
  with(at: Value, item: Value): unknown {
    return this.replacing(at, item)
  }
}

class TracedSet extends Traced {
  has(item: Value): boolean {
    return this.lookUp('set', item) === true
  }
}

/** Makes instances of `kind` also instances of the sample's class. Members that `kind` lacks are forwarded to the whole value. */
function impersonate(kind: typeof Traced, sample: object): typeof Traced {
  const real = Object.getPrototypeOf(sample)
  const forwarder = Object.create(real, Object.getOwnPropertyDescriptors(Traced.prototype))
  for (const name of [...Reflect.ownKeys(real), ...Reflect.ownKeys(sample)]) {
    if (name === 'constructor') continue
    Object.defineProperty(forwarder, name, {
      get(this: Traced) {
        const whole = this.whole() as object
        const member = Reflect.get(whole, name)
        return typeof member === 'function' ? member.bind(whole) : member
      },
    })
  }
  Object.setPrototypeOf(kind.prototype, forwarder)
  return kind
}

/** The proxy class for each kind of shape. */
export const tracedKinds: Readonly<Record<string, typeof Traced | undefined>> = {
  list: impersonate(TracedList, new List([])),
  map: impersonate(TracedMap, new SortedMap([], [])),
  set: impersonate(TracedSet, new SortedSet([])),
}

export function isTraced(value: unknown): value is Traced {
  return value instanceof TracedList || value instanceof TracedMap || value instanceof TracedSet
}
