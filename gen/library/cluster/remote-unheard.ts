// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/remote-grace.ts'
export { asLastReported as asLastHeard } from '../../cluster/remote-grace.ts'
