// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/sets.ts'
export { colocatedPairs as together } from '../../policy/constraints/sets.ts'
