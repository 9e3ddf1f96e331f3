// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/versions.ts'
export { oppositesProtocol } from '../../cluster/released.ts'
export { notifiesOnceProtocol } from '../../cluster/released.ts'
export { reloadFollowsProtocol } from '../../cluster/released.ts'
export { membersFirstProtocol } from '../../cluster/released.ts'
export { fencedOppositeProtocol } from '../../cluster/released.ts'
export { demotedProbeProtocol } from '../../cluster/released.ts'
export { keepsPromotedProtocol } from '../../cluster/released.ts'
export { backOffProtocol } from '../../cluster/released.ts'
export { timelyExpiryProtocol } from '../../cluster/released.ts'
