// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/locks.ts'
export { lockToNode as locked } from '../../policy/constraints/locks.ts'
export { applyShutdownLock as withLock } from '../../policy/constraints/locks.ts'
export { applyShutdownLocks as withLocks } from '../../policy/constraints/locks.ts'
