// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/unfencing.ts'
export { orderAfterUnfencing as afterUnfencing } from '../../policy/actions/unfencing.ts'
export { orderAroundUnfencing as aroundUnfencing } from '../../policy/actions/unfencing.ts'
export { orderBeforeUnfencing as beforeUnfencing } from '../../policy/actions/unfencing.ts'
export { unfencingKey as letIn } from '../../policy/actions/unfencing.ts'
export { ensureUnfencing as unfence } from '../../policy/actions/unfencing.ts'
export { requireUnfencing as unfenced } from '../../policy/actions/unfencing.ts'
