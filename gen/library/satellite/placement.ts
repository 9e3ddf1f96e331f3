// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/placement.ts'
export { betterParent as better } from '../../satellite/placement.ts'
export { chooseParent as choice } from '../../satellite/placement.ts'
export { utilisation as share } from '../../satellite/placement.ts'
export { withFreeCapacity as withRoom } from '../../satellite/placement.ts'
