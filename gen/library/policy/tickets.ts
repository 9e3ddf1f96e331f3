// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/tickets.ts'
export { lossPolicyOf as lossOf } from '../../policy/constraints/tickets.ts'
export { applyTicket as withTicket } from '../../policy/constraints/tickets.ts'
export { applyTicketLoss as without_ } from '../../policy/constraints/tickets.ts'
export { ticketForbidsPromotion as withoutPromotion } from '../../policy/constraints/tickets.ts'
