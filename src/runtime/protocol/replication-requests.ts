import { flag, optional, text, type Verbs } from './fields.ts'

/** Replication of a ticket's resources to the other sites. */
export const replicationVerbs = {
  'ticket-replicate': { ticket: text('a ticket name'), dryRun: optional(flag), force: optional(flag) },
} satisfies Verbs
