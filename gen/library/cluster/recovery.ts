// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/recovery.ts'
export { settlingStopsDue as givenUp } from '../../cluster/recovery.ts'
export { recoveryHintsOn as noticesOn } from '../../cluster/recovery.ts'
