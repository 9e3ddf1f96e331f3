// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/state.ts'
export { activeNodeOf as current } from '../../policy/state.ts'
export { isClusterNode as isOnRing } from '../../policy/state.ts'
export { nextRoleOf as nextOf } from '../../policy/state.ts'
export { noIndices as nothing } from '../../policy/state.ts'
export { assignedNodeOf as placeOf } from '../../policy/state.ts'
export { assignedNodesOf as placesOf } from '../../policy/state.ts'
