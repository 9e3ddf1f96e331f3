import type { Liveness, Temporal } from './tree.ts'

/** Whether a property is about whole behaviours, and needs fairness. */
export function isLive<T extends { readonly temporal: Temporal }>(one: T): one is T & { readonly temporal: Liveness } {
  return one.temporal !== 'always' && one.temporal !== 'sometimes' && one.temporal !== 'refines'
}
