// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../totem/envelope.ts'
export { withCounter as after } from '../totem/envelope.ts'
