// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/scores.ts'
export { weightOf as factor } from '../../policy/scores.ts'
export { weightedScore as share } from '../../policy/scores.ts'
