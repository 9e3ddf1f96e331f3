// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../ticket/models/registry.ts'
export { Successor, type SuccessorConfig, type SuccessorState } from '../../ticket/models/registry-floating.ts'
export { lesser } from '../../ticket/models/registry-floating.ts'
export { whole } from '../../ticket/models/registry-floating.ts'
