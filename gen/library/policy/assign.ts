// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/assign/assign.ts'
export { migrationTarget as arriving } from '../../policy/assign/assign.ts'
export { assignToCurrentNode as assignHome } from '../../policy/assign/assign.ts'
export { assignBundledInstance as assignInside } from '../../policy/assign/assign.ts'
export { assignResources as assigned } from '../../policy/assign/assign.ts'
export { applyThisWith as beside } from '../../policy/assign/assign.ts'
export { chooseNode as best } from '../../policy/assign/assign.ts'
export { countInstance as counted } from '../../policy/assign/assign.ts'
export { preferredCurrentNode as home } from '../../policy/assign/assign.ts'
export { colocateNestedConnection as nested_ } from '../../policy/assign/assign.ts'
export { ranksBefore as rather } from '../../policy/assign/assign.ts'
export { recordScores as showing } from '../../policy/assign/assign.ts'
