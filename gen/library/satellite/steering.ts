// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/command-checks.ts'
export { refusalOf as objection } from '../../satellite/command-checks.ts'
