// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/roster.ts'
export { withNodesChanged as reseated } from '../../cluster/roster.ts'
