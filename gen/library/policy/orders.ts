// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/orders.ts'
export { inverseFlags as backwards } from '../../policy/constraints/orders.ts'
export { orderAfterMinRunnable as enough } from '../../policy/constraints/orders.ts'
export { forwardFlags as forwards } from '../../policy/constraints/orders.ts'
export { cloneMinOf as leastOf } from '../../policy/constraints/orders.ts'
export { orderSetMember as oneOfSet } from '../../policy/constraints/orders.ts'
export { isStartOrPromote as rises } from '../../policy/constraints/orders.ts'
export { unpackOrder as withOrder } from '../../policy/constraints/orders.ts'
export { unpackSetOrder as withOrderAmong } from '../../policy/constraints/orders.ts'
