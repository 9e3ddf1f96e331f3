// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/assign/assignment.ts'
export { compatibleInstance as compatible } from '../../policy/assign/assignment.ts'
export { loadKey as crowd } from '../../policy/assign/assignment.ts'
export { stopUnassigned as ending } from '../../policy/assign/assignment.ts'
export { recordAssignment as loaded } from '../../policy/assign/assignment.ts'
export { singleActiveNode as placeNow } from '../../policy/assign/assignment.ts'
export { assignTo as put_ } from '../../policy/assign/assignment.ts'
export { rankedNodes as ranked } from '../../policy/assign/assignment.ts'
export { hasMoreCapacity as roomier } from '../../policy/assign/assignment.ts'
export { unassign as taken } from '../../policy/assign/assignment.ts'
export { singleNodeOf as wholePlace } from '../../policy/assign/assignment.ts'
