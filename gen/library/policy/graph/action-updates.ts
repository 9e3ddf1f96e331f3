// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../../policy/graph/action-updates.ts'
export { blockDependentsOf } from '../../../policy/released.ts'
export { blockTask } from '../../../policy/released.ts'
