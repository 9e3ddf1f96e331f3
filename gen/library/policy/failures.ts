// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/failures.ts'
export { hasBlockingFailure as blocks } from '../../policy/unpack/failures.ts'
export { losesConnection as breaks } from '../../policy/unpack/failures.ts'
export { failCountOn as failuresOn } from '../../policy/unpack/failures.ts'
export { reachedThreshold as isTired } from '../../policy/unpack/failures.ts'
export { promotedMonitorOnFail as ofPromoted } from '../../policy/unpack/failures.ts'
export { historyOn as recorded } from '../../policy/unpack/failures.ts'
export { onFailOf as remedyOf } from '../../policy/unpack/failures.ts'
export { failureTimeoutOf as timeoutOf } from '../../policy/unpack/failures.ts'
export { unexpiredFailCount as unexpired } from '../../policy/unpack/failures.ts'
export { defaultOnFail as usualRemedy } from '../../policy/unpack/failures.ts'
export { operationOptions as valuesOf_ } from '../../policy/unpack/failures.ts'
