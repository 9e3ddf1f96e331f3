// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/reload.ts'
export { type Instance, InstanceShape } from '../../cluster/outcomes.ts'
