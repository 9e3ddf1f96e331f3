import type { Outcome } from '../state/locals.ts'
import type { AbstractSlot } from './abstract-set.ts'

/**
 * A local state up to a renaming of nodes. It is stored as a state of the first node of its role, with the peers
 * renamed canonically. Peers of one role with the same signature form a bucket, and bucket 0 is the node itself.
 */
export interface Template {
  readonly id: number
  readonly role: number
  /** The id of the state in the `Locals` of the role's first node. */
  readonly local: number
  readonly up: boolean
  readonly leaves: boolean
  /** The node indices of each bucket, in ascending order. */
  readonly buckets: readonly (readonly number[])[]
  /** The places where the state holds a placeholder of the data abstraction. */
  readonly slots: readonly AbstractSlot[]
  /** The bucket of the leader. It is -1 while the leader is undecided, and between rings. */
  readonly leader: number
}

/** A change of template that splits no bucket: `next` is the new template, and `to` maps old buckets to new ones. */
export interface Remapping {
  readonly next: number
  readonly to: readonly number[]
}

/**
 * A change of template that names some nodes, such as the sender of a message or the members of a view. It may split
 * each bucket into the nodes that it names and the others.
 */
export interface BucketShift {
  readonly next: number
  /** These map each old bucket to the new bucket of its unnamed and of its named nodes, or to -1 if there are none. */
  readonly unnamed: Int8Array
  readonly named: Int8Array
}

/** The result of one input at one template. */
export interface LocalStep extends BucketShift {
  readonly outcome: Outcome
  /** The ids of the payloads that the step multicasts, in order. */
  readonly sent: readonly number[]
}
