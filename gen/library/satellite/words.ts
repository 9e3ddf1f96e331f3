// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/messages.ts'
export { mostRecentParent as furthestOf } from '../../satellite/messages.ts'
export { withoutOffset as onRing } from '../../satellite/messages.ts'
export { satellitesPerMessage as perWord } from '../../satellite/messages.ts'
export { newEntry as unknown_ } from '../../satellite/messages.ts'
