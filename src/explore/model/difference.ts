import type { AnyMachine, Named } from '../../core/machine.ts'
import type { Shape } from '../../core/shape.ts'
import {
  declarationOf,
  fieldShape,
  itemShape,
  keyShape,
  sourceNameIn,
  stateShape,
  variantOf,
} from '../../core/source-names.ts'
import { key, List, Rec, SortedMap, SortedSet, same } from '../../core/value.ts'

/** A value as the language writes it, on one line. With its shape, it has the names of the spec and not the serialised ones. */
export function show(value: unknown, shape?: Shape): string {
  if (value === null || value === undefined) return 'None'
  if (typeof value === 'string')
    return variantOf(shape, value)?.source ?? (/^[A-Z][A-Za-z0-9]*$/.test(value) ? value : JSON.stringify(value))
  if (typeof value !== 'object') return String(value)
  const item = (one: unknown): string => show(one, itemShape(shape))
  if (value instanceof List) return `[${value.items.map(item).join(', ')}]`
  if (value instanceof SortedSet) return value.size === 0 ? '{}' : `{ ${value.items.map(item).join(', ')} }`
  if (value instanceof SortedMap)
    return value.size === 0
      ? '{}'
      : `{ ${value.keys.map((k, i) => `${show(k, keyShape(shape))}: ${item(value.values[i])}`).join(', ')} }`
  const variant = variantOf(shape, value)
  const { kind, ...fields } = value as Rec & { kind?: string }
  const inner = Object.entries(fields)
    .map(([name, one]) => `${sourceNameIn(variant?.fields, name)}: ${show(one, fieldShape(variant, name))}`)
    .join(', ')
  if (kind === undefined) return `(${inner})`
  return `${variant?.source ?? kind}${inner === '' ? '' : `(${inner})`}`
}

/** Shows a message, signal or timer of these machines. */
export function showIn(machines: readonly AnyMachine[], named: Named): string {
  return show(named, declarationOf(machines, named))
}

/** Shows a field of a machine's state, and gives its name in the spec. */
export function showField(machine: AnyMachine, name: string, value: unknown): [name: string, value: string] {
  const state = stateShape(machine)
  return [sourceNameIn(state.fields, name), show(value, fieldShape(state, name))]
}

/** Lists the differences between two values of one type, field by field: `known[3].votes: 1 → 2`, `members: + 3`. */
export function difference(before: unknown, after: unknown, name = '', shape?: Shape): string[] {
  if (same(before, after) || key(before ?? null) === key(after ?? null)) return []
  const of = itemShape(shape)
  if (before instanceof SortedSet && after instanceof SortedSet) {
    const removed = before.items.filter(item => !after.has(item))
    const added = after.items.filter(item => !before.has(item))
    const kept = before.size - removed.length
    if (kept > 0)
      return [
        `${name}: ${[...removed.map(item => `− ${show(item, of)}`), ...added.map(item => `+ ${show(item, of)}`)].join(' ')}`,
      ]
  }
  if (before instanceof SortedMap && after instanceof SortedMap) {
    const keys = [...before.keys, ...after.keys.filter(one => !before.has(one))]
    return keys.flatMap(one => {
      const at = `${name}[${show(one, keyShape(shape))}]`
      if (!after.has(one)) return [`${at}: removed`]
      if (!before.has(one)) return [`${at}: now ${show(after.get(one), of)}`]
      return difference(before.get(one), after.get(one), at, of)
    })
  }
  if (before instanceof List && after instanceof List) {
    const items = listDifference(before.items, after.items, name, of)
    if (items) return items
  }
  const records = isRecord(before) && isRecord(after) && before.kind === after.kind
  if (records) {
    const variant = variantOf(shape, after)
    return Object.keys(after).flatMap(field => {
      const label = sourceNameIn(variant?.fields, field)
      return difference(
        before[field],
        after[field],
        name === '' ? label : `${name}.${label}`,
        fieldShape(variant, field),
      )
    })
  }
  return [`${name}: ${show(before, shape)} → ${show(after, shape)}`]
}

/** Names the items that changed, or those added and removed at the ends. Returns `undefined` if the whole lists say it better. */
function listDifference(
  before: readonly unknown[],
  after: readonly unknown[],
  name: string,
  of: Shape | undefined,
): string[] | undefined {
  const changed = before.length === after.length ? after.flatMap((item, i) => (same(before[i], item) ? [] : [i])) : []
  const byItem = () => changed.flatMap(i => difference(before[i], after[i], `${name}[${i}]`, of))
  if (changed.length === 1 && after.length > 1) return byItem()
  const overlaps = (kept: number, from: number) => after.slice(0, kept).every((item, i) => same(before[from + i], item))
  const shortened = after.length > 0 && after.length < before.length && overlaps(after.length, 0)
  if (shortened) return before.slice(after.length).map((_, i) => `${name}[${after.length + i}]: removed`)
  if (before.length > 0 && after.length > before.length && overlaps(before.length, 0))
    return after.slice(before.length).map((item, i) => `${name}[${before.length + i}]: now ${show(item, of)}`)
  const gone = before.length - after.length
  if (after.length > 0 && gone > 0 && overlaps(after.length, gone))
    return [
      `${name}: − ${before
        .slice(0, gone)
        .map(item => show(item, of))
        .join(' − ')} at the front`,
    ]
  const isLong = after.some(item => typeof item === 'object' && item !== null)
  return changed.length > 0 && (isLong || 2 * changed.length <= after.length) ? byItem() : undefined
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return (
    value instanceof Rec ||
    (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype)
  )
}
