// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/fencing.ts'
export { orderAroundFencing as around } from '../../policy/actions/fencing.ts'
export { orderBeforeReconnect as beforeReconnecting } from '../../policy/actions/fencing.ts'
export { orderStopsBeforeShutdown as behindStops } from '../../policy/actions/fencing.ts'
export { needsPriorityDelay as hasHeadStart } from '../../policy/actions/fencing.ts'
export { orderStartsAfterFencing as startsAfter } from '../../policy/actions/fencing.ts'
export { implyStopsByFencing as stopsAfter } from '../../policy/actions/fencing.ts'
export { scheduleFencingAndShutdowns as withFencing } from '../../policy/actions/fencing.ts'
export { fenceGuest as withGuest } from '../../policy/actions/fencing.ts'
