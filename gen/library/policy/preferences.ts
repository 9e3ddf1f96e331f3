// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/assign/node-scores.ts'
export { banEverywhere as forbid } from '../../policy/assign/node-scores.ts'
export { scoreDelta as gain } from '../../policy/assign/node-scores.ts'
export { addScore as prefer } from '../../policy/assign/node-scores.ts'
export { addScoreRecursively as preferAll } from '../../policy/assign/node-scores.ts'
export { addNodeScore as preferOne } from '../../policy/assign/node-scores.ts'
export { replaceScores as replaced } from '../../policy/assign/node-scores.ts'
