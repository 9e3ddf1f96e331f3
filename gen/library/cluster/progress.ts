// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/progress.ts'
export { withLoadChanged as loaded } from '../../cluster/progress.ts'
