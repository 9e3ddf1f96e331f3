// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../cluster/stacks.ts'
export { largestControllerMessage as largestWord } from '../cluster/stacks.ts'
