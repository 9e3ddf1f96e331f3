import { state, withState } from './operating.ts'
import { json, leave, Verb } from './verb.ts'

export const ticket: Verb = new Verb(
  'ticket <action> [operands...]',
  'list, grant or revoke booth tickets',
  'muster ticket grant shop --state .muster/a',
)
  .option(...state)
  .option('--immediate', 'grant even though an unreachable site may own the ticket')
  .option(...json)
  .action(async (action, operands, options) =>
    leave(
      withState(options, async all => (await import('../ticket/ticket.ts')).run(action, operands, all), ['ticket']),
    ),
  )
