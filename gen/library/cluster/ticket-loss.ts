// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/ticket-loss.ts'
export { mayRunWithoutTicket as overdue } from '../../cluster/ticket-loss.ts'
export { isVacated as vacated } from '../../cluster/ticket-loss.ts'
