import { List, mapOf, Rec, rec, SortedMap } from '../../core/value.ts'
import { clearInBody, filler, maskedAfter } from './bodies.ts'
import { clearIn, type Prefix, prefixAfter } from './packets.ts'

type Fields = Readonly<Record<string, unknown>>
export type Mask = <T>(value: T) => T

/**
 * Returns a function that masks the messages of applications in a signal, a message or a field of a daemon's state. It returns the same
 * object for the same value, and the value itself if that has no such message.
 */
export function valueMask(prefixOf: (pieces: List<unknown>) => Prefix = () => 0): Mask {
  const cache = new WeakMap<object, unknown>()

  function mask(value: unknown): unknown {
    if (!(value instanceof Rec || value instanceof List || value instanceof SortedMap)) return value
    const known = cache.get(value) ?? masked(value)
    cache.set(value, known)
    return known
  }

  function masked(value: Rec | List<unknown> | SortedMap<unknown, unknown>): unknown {
    if (value instanceof List) return mapped(value, mask)
    if (value instanceof SortedMap) {
      const values = value.values.map(mask)
      return isSame(values, value.values) ? value : mapOf(value.keys.map((key, i) => [key, values[i]] as const))
    }
    const fields = Object.entries(value).map(([name, one]) => [name, field(value as unknown as Fields, name, one)])
    const isUnchanged = fields.every(([name, one]) => Reflect.get(value, name as string) === one)
    return isUnchanged ? value : rec(Object.fromEntries(fields))
  }

  function field(owner: Fields, name: string, value: unknown): unknown {
    if (typeof value === 'string') return name === 'body' ? maskedBody(owner, value) : value
    if (!(value instanceof List) || typeof value.items[0] !== 'string') return mask(value)
    const texts = value as List<string>
    if (name === 'pieces')
      return mapped(texts, (one, i) =>
        maskedAfter(clearIn(i === 0 && owner.continues !== 0 ? prefixOf(texts) : '', one), one),
      )
    if (name === 'parts' && 'skipping' in owner) return maskedFragments(texts)
    const areBodies =
      name === 'parts' ? 'clients' in owner : name === 'bodies' || (name === 'pending' && 'withheld' in owner)
    return areBodies ? mapped(texts, filler) : value
  }

  return mask as Mask
}

/** Only the payloads of CPG can be Muster's own. */
function maskedBody({ kind, group }: Fields, body: string): string {
  return maskedAfter(kind === 'GroupMcast' ? clearInBody(String(group), body) : 0, body)
}

function maskedFragments(fragments: List<string>): List<string> {
  let prefix: Prefix = ''
  return mapped(fragments, one => {
    const clear = clearIn(prefix, one)
    prefix = prefixAfter(prefix, one)
    return maskedAfter(clear, one)
  })
}

function mapped<T>(list: List<T>, change: (item: T, index: number) => T): List<T> {
  const items = list.items.map(change)
  return isSame(items, list.items) ? list : new List(items)
}

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean => a.every((one, i) => one === b[i])
