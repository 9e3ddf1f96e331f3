// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../survival/properties.ts'
export { multipleActive as doubled } from '../../survival/properties.ts'
export { isUnintended as isUnmeant } from '../../survival/properties.ts'
export { minimumFaults as leastFaults } from '../../survival/properties.ts'
export { mayKeepRunning as mayGoOn } from '../../survival/properties.ts'
export { unmetGoals as outages } from '../../survival/properties.ts'
export { obstacleExpires as passes } from '../../survival/properties.ts'
export { exclusiveHosts as sole } from '../../survival/properties.ts'
export { splitViolations as violationsApart } from '../../survival/properties.ts'
