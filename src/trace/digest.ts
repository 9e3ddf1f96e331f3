import type { MachineState } from '../core/machine.ts'
import type { NodeState } from '../core/stack.ts'
import { key, List, SortedMap, SortedSet } from '../core/value.ts'
import { withoutKeys } from './keys.ts'

/**
 * Returns a 64-bit digest of a node state as 16 hexadecimal digits, computed from the canonical keys of its values. It detects
 * accidental differences and is not a cryptographic hash.
 */
export function digestOf(state: NodeState): string {
  return combine(state, machine => {
    let hashed = hashes.get(machine)
    if (!hashed) {
      hashed = hashState(machine, undefined)
      hashes.set(machine, hashed)
    }
    return hashed
  })
}

/** Returns an incremental `digestOf` for the successive states of one node, which rehashes only the fields that changed. */
export function digester(): (state: NodeState) => string {
  const previous: PreviousState[] = []
  return state =>
    combine(state, (machine, i) => {
      const known = previous[i] ?? { machine: undefined, hashed: { a: 0, b: 0 }, values: [], hashes: [] }
      previous[i] = known
      if (known.machine !== machine) {
        known.hashed = hashState(machine, known)
        known.machine = machine
      }
      return known.hashed
    })
}

function combine(state: NodeState, hashed: (machine: MachineState, i: number) => Hash): string {
  let a = 0x9e3779b9 | 0
  let b = 0x85ebca6b | 0
  for (let i = 0; i < state.length; i++) {
    const one = hashed(state[i] as MachineState, i)
    a = mix(a ^ one.a, 0x2c1b3c6d)
    b = mix(b ^ one.b, 0x297a2d39)
  }
  return hex(a) + hex(b)
}

interface Hash {
  readonly a: number
  readonly b: number
}

/** The most recently hashed state of a machine, with the value and hash of each field. */
interface PreviousState {
  machine: MachineState | undefined
  hashed: Hash
  readonly values: unknown[]
  readonly hashes: Hash[]
}

// States and collections are immutable, and a step replaces few of them, so their hashes are cached.
const hashes = new WeakMap<object, Hash>()

function hashState(state: MachineState, previous: PreviousState | undefined): Hash {
  let a = 0x3c6ef372 | 0
  let b = 0x1b873593 | 0
  const values = Object.values(state)
  for (let i = 0; i < values.length; i++) {
    const field = previous ? hashField(previous, i, values[i]) : hashValue(values[i])
    a = mix(a ^ field.a, 0x7feb352d)
    b = mix(b ^ field.b, 0x846ca68b)
  }
  return { a, b }
}

/** Reuses the hash of an unchanged field. Looking it up by index avoids the cost of a weak map. */
function hashField({ values, hashes }: PreviousState, i: number, value: unknown): Hash {
  if (i >= hashes.length || values[i] !== value) {
    values[i] = value
    hashes[i] = typeof value === 'object' && value !== null ? hashObject(value) : hashText(key(value))
  }
  return hashes[i] as Hash
}

function hashValue(value: unknown): Hash {
  if (typeof value !== 'object' || value === null) return hashText(key(value))
  let hashed = hashes.get(value)
  if (!hashed) {
    hashed = hashObject(value)
    hashes.set(value, hashed)
  }
  return hashed
}

/** Hashes a collection from the cached hashes of its items, so that adding one item does not rehash the others. */
function hashObject(value: object): Hash {
  if (value instanceof List) return hashItems(0x5bf03635, value.items)
  if (value instanceof SortedSet) return hashItems(0x2545f491, value.items)
  if (value instanceof SortedMap) return hashItems(0x27220a95, value.keys, value.values)
  return hashText(key(value))
}

function hashItems(kind: number, ...all: readonly (readonly unknown[])[]): Hash {
  let a = kind | 0
  let b = ~kind
  for (const items of all) {
    a = mix(a ^ items.length, 0x7feb352d)
    for (const item of items) {
      const hashed = hashValue(item)
      a = mix(a ^ hashed.a, 0x2c1b3c6d)
      b = mix(b ^ hashed.b, 0x297a2d39)
    }
  }
  return { a, b }
}

/** Computes two FNV-like hashes with different multipliers. Encryption keys are blanked, because a replay does not have them. */
function hashText(given: string): Hash {
  const text = withoutKeys(given)
  let a = 0x811c9dc5 | 0
  let b = 0x1000193 ^ text.length
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    a = Math.imul(a ^ unit, 0x01000193)
    b = Math.imul(b ^ unit, 0x5bd1e995)
    b ^= b >>> 15
  }
  return { a, b }
}

function mix(x: number, by: number): number {
  let h = Math.imul(x ^ (x >>> 16), by)
  h = Math.imul(h ^ (h >>> 15), 0xc2b2ae35)
  return h ^ (h >>> 16)
}

const bytes = Array.from({ length: 256 }, (_, i) => i.toString(16).padStart(2, '0'))

function hex(x: number): string {
  return `${bytes[x >>> 24]}${bytes[(x >>> 16) & 255]}${bytes[(x >>> 8) & 255]}${bytes[x & 255]}`
}
