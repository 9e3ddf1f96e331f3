// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/assign/ranking.ts'
export { sortedInstances as byInstance } from '../../policy/assign/ranking.ts'
export { sortedResources as byNeed } from '../../policy/assign/ranking.ts'
export { resourceSortKey as need } from '../../policy/assign/ranking.ts'
export { instanceSortKey as standing } from '../../policy/assign/ranking.ts'
export { allowedCurrentNode as stays } from '../../policy/assign/ranking.ts'
export { colocationScoreOn as wanted } from '../../policy/assign/ranking.ts'
