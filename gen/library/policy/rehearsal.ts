// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/simulation.ts'
export { executionOrder as rehearsed } from '../../policy/simulation.ts'
