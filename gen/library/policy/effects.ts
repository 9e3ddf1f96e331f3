// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/graph/action-updates.ts'
export { replaceAction as altered } from '../../policy/graph/action-updates.ts'
export { blockDependents as blockFollowers } from '../../policy/graph/action-updates.ts'
export { makeUnrunnable as impossible } from '../../policy/graph/action-updates.ts'
export { makeUnmigratable as pin } from '../../policy/graph/action-updates.ts'
export { blockBy as prevent } from '../../policy/graph/action-updates.ts'
export { makeRequired as require } from '../../policy/graph/action-updates.ts'
export { blockDependentsOf as blockAll } from '../../policy/released.ts'
export { blockTask as blocked } from '../../policy/released.ts'
export { blockDependentsOf } from '../../policy/released.ts'
export { blockTask } from '../../policy/released.ts'
