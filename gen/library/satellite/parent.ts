// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/parent.ts'
export { type Session, SessionShape } from '../../satellite/messages.ts'
export { emptyTable as nothing } from '../../satellite/messages.ts'
export { unsynchronised } from '../../satellite/messages.ts'
