// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/models/satellite.ts'
export { sentBy as own } from '../../satellite/models/satellite.ts'
