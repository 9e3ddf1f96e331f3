// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/recovery.ts'
export { recoverContainer as contained } from '../../policy/unpack/recovery.ts'
export { recoverConnection as disconnected } from '../../policy/unpack/recovery.ts'
export { applyOnFail as remedied } from '../../policy/unpack/recovery.ts'
export { recoverFromOfflineNode as withLoss } from '../../policy/unpack/recovery.ts'
