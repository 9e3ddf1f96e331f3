import type { MachineState, NodeId } from '../../core/machine.ts'
import { renamedState } from '../reduce/renaming.ts'
import type { Locals } from '../state/locals.ts'
import type { Masks } from '../state/masks.ts'
import type { Parts } from '../state/parts.ts'
import type { AbstractedField } from './abstract-set.ts'
import { slotsIn } from './data-abstraction.ts'
import { visitSignatures } from './signatures.ts'
import type { Template } from './template.ts'

/** Interns templates: it maps each local state to its canonical form under the renaming of peers. */
export class TemplateTable {
  readonly #parts: Parts
  readonly #roles: readonly (readonly number[])[]
  readonly #masks: Masks
  readonly #abstractedFields: readonly (readonly AbstractedField[])[]
  readonly #all: Template[] = []
  /**
   * For each role, `#ids` maps a canonical local state and leader to its template. `#canonical` caches `canonicalise`.
   */
  readonly #ids: readonly Map<number, number>[]
  readonly #canonical: readonly Map<number, { readonly id: number; readonly bucketOf: Int8Array }>[]

  constructor(
    parts: Parts,
    roles: readonly (readonly number[])[],
    masks: Masks,
    abstractedFields: readonly (readonly AbstractedField[])[],
  ) {
    this.#parts = parts
    this.#roles = roles
    this.#masks = masks
    this.#abstractedFields = abstractedFields
    this.#ids = roles.map(() => new Map())
    this.#canonical = roles.map(() => new Map())
  }

  get size(): number {
    return this.#all.length
  }

  at(id: number): Template {
    return this.#all[id] as Template
  }

  /**
   * Returns the template of a local state of the role's first node, and the bucket in it of each node of that state.
   * `leader` is a node index, or -1. The leader's signature is marked with `!`, so that it gets a bucket of its own.
   *
   * Variables outside the cone of influence are reset, and the peers of each role are renamed in the order of their
   * signatures. Peers with equal signatures are interchangeable, so the result does not depend on how ties are broken.
   */
  canonicalise(role: number, local: number, leader: number): { readonly id: number; readonly bucketOf: Int8Array } {
    const key = (leader + 1) * 2 ** 26 + local
    const cached = this.#canonical[role]?.get(key)
    if (cached) return cached
    const locals = this.#locals(role)
    const machines = locals.node.stack.machines
    const { state, ...rest } = locals.states.at(local)
    const masked = machines.map((_, m) => this.#masks.masked(role, m, state[m] as MachineState))
    const signatures: string[] = Array(this.#parts.n).fill('')
    for (const [m, machine] of machines.entries())
      visitSignatures(
        machine,
        masked[m] as MachineState,
        () => true,
        (node, fact) => {
          if (node >= 1 && node <= signatures.length) signatures[node - 1] += `;${m} ${fact}`
        },
      )
    if (leader >= 0) signatures[leader] += ';!'
    const self = this.#firstNode(role)
    const bucketsByRole = this.#roles.map(members => bucketsOf(members, self, signatures))
    // The peers of each role take the indices of that role in the order of their signatures.
    const renaming = [...signatures.keys()]
    for (const [r, buckets] of bucketsByRole.entries()) {
      const places = (this.#roles[r] as readonly number[]).filter(node => node !== self)
      for (const [i, node] of buckets.flat().entries()) renaming[node] = places[i] as number
    }
    const to = (id: NodeId) => (renaming[id - 1] ?? id - 1) + 1
    const isIdentity = renaming.every((place, i) => place === i)
    const canonical = isIdentity
      ? masked
      : machines.map((machine, m) => renamedState(machine, masked[m] as MachineState, to))
    const at = locals.adopt({ ...rest, state: canonical })
    const placed = (node: number) => (node < 0 ? node : (renaming[node] as number))
    const buckets = [[self], ...bucketsByRole.flatMap(ofRole => ofRole.map(bucket => bucket.map(placed)))]
    const id = this.#idOf(role, at, placed(leader), buckets)
    const bucketOf = new Int8Array(this.#parts.n)
    for (const [b, members] of this.at(id).buckets.entries())
      for (const node of members) bucketOf[renaming.indexOf(node)] = b
    const result = { id, bucketOf }
    this.#canonical[role]?.set(key, result)
    return result
  }

  #idOf(role: number, local: number, leader: number, buckets: readonly (readonly number[])[]): number {
    const key = (leader + 1) * 2 ** 26 + local
    const cached = this.#ids[role]?.get(key)
    if (cached !== undefined) return cached
    const id = this.#all.length
    const sorted = buckets.map(sortedUnique)
    const { up, leaves, state } = this.#locals(role).states.at(local)
    this.#all.push({
      id,
      role,
      local,
      up,
      leaves,
      buckets: sorted,
      slots: slotsIn(this.#abstractedFields[role] as readonly AbstractedField[], state),
      leader: sorted.findIndex(bucket => bucket.includes(leader)),
    })
    this.#ids[role]?.set(key, id)
    return id
  }

  #firstNode(role: number): number {
    return (this.#roles[role] as readonly number[])[0] as number
  }

  #locals(role: number): Locals {
    return this.#parts.locals[this.#firstNode(role)] as Locals
  }
}

/** Partitions the nodes of a role, except `self`, by signature. The buckets are sorted by signature. */
function bucketsOf(members: readonly number[], self: number, signatures: readonly string[]): number[][] {
  const bySignature = new Map<string, number[]>()
  for (const node of members) {
    if (node === self) continue
    const signature = signatures[node] as string
    const bucket = bySignature.get(signature)
    if (bucket) bucket.push(node)
    else bySignature.set(signature, [node])
  }
  return [...bySignature].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, nodes]) => nodes)
}

/** Sorts nodes in ascending order, and removes duplicates. */
function sortedUnique(nodes: readonly number[]): readonly number[] {
  return [...new Set(nodes)].sort((a, b) => a - b)
}
