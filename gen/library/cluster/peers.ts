// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/peers.ts'
export { asLost as absent } from '../../cluster/peers.ts'
export { fromAbsences as accounted } from '../../cluster/peers.ts'
export { asShutDown as departed } from '../../cluster/peers.ts'
export { asFenced as down } from '../../cluster/peers.ts'
export { asOffline as offline } from '../../cluster/peers.ts'
export { asOnline as present } from '../../cluster/peers.ts'
export { withNodeHistory as updated } from '../../cluster/peers.ts'
