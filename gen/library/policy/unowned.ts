// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/unowned.ts'
export { unownedForbidsPromotion as promotionHeld } from '../../policy/constraints/unowned.ts'
export { applyUnownedTickets as withUnowned } from '../../policy/constraints/unowned.ts'
