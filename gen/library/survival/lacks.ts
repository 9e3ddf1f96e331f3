// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../survival/lacks.ts'
export { obstaclesToStart as barsTo } from '../../survival/lacks.ts'
export { obstaclesToPromotion as barsToPromotion } from '../../survival/lacks.ts'
export { implicitPrerequisites as beneath } from '../../survival/lacks.ts'
export { isStoppedOnFailure as isGivenUp } from '../../survival/lacks.ts'
export { outagesOf as lacksOf } from '../../survival/lacks.ts'
export { selfAndAncestors as lineOf } from '../../survival/lacks.ts'
export { prerequisitesOf as needs } from '../../survival/lacks.ts'
export { isSufficientCause as suffices } from '../../survival/lacks.ts'
export { promotionObstacleOn as unpromotedOn } from '../../survival/lacks.ts'
