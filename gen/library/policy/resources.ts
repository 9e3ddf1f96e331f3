// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/resources.ts'
export { cloneMax as instances } from '../../policy/unpack/resources.ts'
export { supportsUniqueClones as mayDiffer } from '../../policy/unpack/resources.ts'
export { requiresOf as needOf } from '../../policy/unpack/resources.ts'
export { cloneNodeMax as perNode } from '../../policy/unpack/resources.ts'
export { promotedMax as promotions } from '../../policy/unpack/resources.ts'
export { promotedNodeMax as promotionsPerNode } from '../../policy/unpack/resources.ts'
export { targetRoleOf as targetOf } from '../../policy/unpack/resources.ts'
export { isGloballyUnique as unique } from '../../policy/unpack/resources.ts'
export { linkContainers as withContainers } from '../../policy/unpack/resources.ts'
export { addResource as withMade } from '../../policy/unpack/resources.ts'
export { unpackResource as withResource } from '../../policy/unpack/resources.ts'
