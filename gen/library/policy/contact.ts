// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/remote-orderings.ts'
export { orderRemoteAction as across } from '../../policy/actions/remote-orderings.ts'
export { orderBeforeStop as ahead } from '../../policy/actions/remote-orderings.ts'
export { orderAfterStart as behind } from '../../policy/actions/remote-orderings.ts'
export { connectionStateOf as contact } from '../../policy/actions/remote-orderings.ts'
export { isUnrecoverable as cutOff } from '../../policy/actions/remote-orderings.ts'
export { orderOnGuestNode as inGuest } from '../../policy/actions/remote-orderings.ts'
export { orderOnRemoteNode as onRemote } from '../../policy/actions/remote-orderings.ts'
export { orderOtherAction as onceConnected } from '../../policy/actions/remote-orderings.ts'
export { orderRemoteActions as withContact } from '../../policy/actions/remote-orderings.ts'
export { scheduleMaintenanceUpdate as withMaintenance } from '../../policy/actions/remote-orderings.ts'
