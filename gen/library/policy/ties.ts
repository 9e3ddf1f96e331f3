// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/graph/relations.ts'
export { isUnnecessary as idle } from '../../policy/graph/relations.ts'
export { expandOrderings as tied } from '../../policy/graph/relations.ts'
