// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/changes.ts'
export { handleParameterChange as adapted } from '../../policy/actions/changes.ts'
export { hasHistoryNumber as answersTo } from '../../policy/actions/changes.ts'
export { scheduleHistoryDeletion as cleaned } from '../../policy/actions/changes.ts'
export { checkHistory as compared } from '../../policy/actions/changes.ts'
export { cancelAfterStop as ended } from '../../policy/actions/changes.ts'
export { clearFailCountIfAny as forgotten } from '../../policy/actions/changes.ts'
export { scheduleReload as reloaded } from '../../policy/actions/changes.ts'
export { handleDefinitionChanges as withChanges } from '../../policy/actions/changes.ts'
export { checkEntry as withOutcome } from '../../policy/actions/changes.ts'
export { clearOrphanFailCounts as withoutOldFailures } from '../../policy/actions/changes.ts'
