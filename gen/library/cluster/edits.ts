// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/edits.ts'
export { withEditLogged as logged } from '../../cluster/edits.ts'
