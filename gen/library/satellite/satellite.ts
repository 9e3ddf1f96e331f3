// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/satellite.ts'
export { withJoinOrLeave as changed } from '../../satellite/satellite.ts'
export { precedes as earlier } from '../../satellite/satellite.ts'
export { laterId as furthest } from '../../satellite/satellite.ts'
export { isJoinOrLeave as isChange } from '../../satellite/satellite.ts'
export { isDuplicate as isRepeated } from '../../satellite/satellite.ts'
