// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/collectives.ts'
export { actionSummary as doings } from '../../policy/actions/collectives.ts'
export { primitiveSummary as doingsOf } from '../../policy/actions/collectives.ts'
export { scheduleBundle as ofBundle } from '../../policy/actions/collectives.ts'
export { scheduleClone as ofClone } from '../../policy/actions/collectives.ts'
export { scheduleGroup as ofGroup } from '../../policy/actions/collectives.ts'
export { schedulePromotable as ofPromotable } from '../../policy/actions/collectives.ts'
export { scheduleResource as plan } from '../../policy/actions/collectives.ts'
export { scheduleActions as planned } from '../../policy/actions/collectives.ts'
