// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/values.ts'
export { emptyContext as nobody } from '../../policy/values.ts'
export { compareValues as order } from '../../policy/values.ts'
export { passesTest as passes } from '../../policy/values.ts'
export { utilizationOf as room } from '../../policy/values.ts'
export { scoreValue as score } from '../../policy/values.ts'
export { durationValue as time } from '../../policy/values.ts'
export { boolValue as truth } from '../../policy/values.ts'
export { textValue as word } from '../../policy/values.ts'
