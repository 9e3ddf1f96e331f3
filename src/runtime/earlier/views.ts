import type { Stored } from '../host/store.ts'

/** Fills in the durable variables that `ViewFilter` has gained. Users' stacks may contain that machine too. */
export function withCurrentViews(stored: Stored): Stored {
  return stored.ViewFilter ? { ...stored, ViewFilter: { memoryOwner: '', memories: [], ...stored.ViewFilter } } : stored
}
