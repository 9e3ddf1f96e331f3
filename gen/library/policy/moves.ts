// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/primitives.ts'
export { restartsIfMultiplyActive as again } from '../../policy/actions/primitives.ts'
export { scheduleRoleChange as changed } from '../../policy/actions/primitives.ts'
export { scheduleDemote as demote } from '../../policy/actions/primitives.ts'
export { scheduleMigration as migrate } from '../../policy/actions/primitives.ts'
export { schedulePromote as promote } from '../../policy/actions/primitives.ts'
export { scheduleRestart as restarted } from '../../policy/actions/primitives.ts'
export { scheduleStart as start } from '../../policy/actions/primitives.ts'
export { scheduleStop as stop } from '../../policy/actions/primitives.ts'
export { scheduleStopThenStart as stopFor } from '../../policy/actions/primitives.ts'
export { schedulePrimitive as withMoves } from '../../policy/actions/primitives.ts'
