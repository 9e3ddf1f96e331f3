// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../survival/survey.ts'
export { missingGoals as missing } from '../../survival/survey.ts'
export { migrationDuplicates as passing } from '../../survival/survey.ts'
