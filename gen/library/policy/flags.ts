// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/graph/collective-flags.ts'
export { taskCompletedBy as begun } from '../../policy/graph/collective-flags.ts'
export { performingInstances as doers } from '../../policy/graph/collective-flags.ts'
export { flagsForOrdering as flagsFor } from '../../policy/graph/collective-flags.ts'
export { effectiveFlags as flagsOf } from '../../policy/graph/collective-flags.ts'
export { cloneFlags as ofClone } from '../../policy/graph/collective-flags.ts'
export { groupFlags as ofGroup } from '../../policy/graph/collective-flags.ts'
export { storedFlags as raw } from '../../policy/graph/collective-flags.ts'
