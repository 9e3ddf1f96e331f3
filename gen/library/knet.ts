// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../totem/knet.ts'
export { newestGaps as latest } from '../totem/knet.ts'
export { withReceived as marked } from '../totem/knet.ts'
export { withGapUpTo as skipped } from '../totem/knet.ts'
