import type { ActionName } from '../ticket/ticket.ts'
import { Noun } from './noun.ts'
import { state } from './operating.ts'
import { json, setExitCode, Verb } from './verb.ts'

function calling([name, verb]: [string, Verb]): Verb {
  return verb
    .option(...state)
    .option(...json)
    .action(async () =>
      setExitCode((await import('../ticket/ticket.ts')).run(name as ActionName, verb.args, verb.opts())),
    )
}

export const ticket: Noun = new Noun('ticket', 'grant, revoke and list the tickets of several sites', {
  actions: Object.entries({
    list: new Verb('list', 'show the owner and lease of each ticket', 'muster ticket list'),
    grant: new Verb('grant <ticket>', 'grant it to this site', 'muster ticket grant shop')
      .option('--immediate', 'grant even though an unreachable site may own the ticket')
      .option('--force', 'grant a ticket without a member by hand; you have made sure that no other site has it'),
    revoke: new Verb(
      'revoke <ticket>',
      'take it from its owner, and give it to no other site',
      'muster ticket revoke shop',
    ).option('--force', 'revoke a ticket without a member at once, so that its loss-policy applies'),
    unmanage: new Verb(
      'unmanage <ticket>',
      'allow changes by hand, after its members are gone for good',
      'muster ticket unmanage shop',
    ),
    release: new Verb(
      'release <ticket>',
      'take it from its owner, so that another site can get it',
      'muster ticket release shop',
    ),
    confirm: new Verb(
      'confirm <ticket>',
      'confirm that the site which holds it is off, so that another site can get it',
      'muster ticket confirm shop',
    ),
    bid: new Verb('bid <ticket> <value>', "set this site's bid for it", 'muster ticket bid shop 100 --failback').option(
      '--failback',
      'take the ticket back from an owner with a lower bid',
    ),
    attribute: new Verb(
      'attribute <ticket> [name] [value]',
      'list, show or set its attributes at this site',
      'muster ticket attribute shop replica current',
    ).option('--delete', 'delete the attribute'),
    forceMembers: new Verb(
      'force-members <ticket>',
      'put the members of booth.conf in force after a majority is lost for good',
      'muster ticket force-members shop',
    ),
    replicate: new Verb(
      'replicate <ticket>',
      "send its resources' configuration to the other sites",
      'muster ticket replicate shop',
    )
      .option('--dry-run', 'print the differences and change nothing')
      .option('--force', "overwrite another site's own changes"),
  } satisfies Record<ActionName, Verb>).map(calling),
})

export const certificates: Verb = new Verb(
  'certificates <booth.conf> <folder>',
  'make trial TLS certificates for the members of a booth.conf',
  'muster certificates booth.conf tls',
)
  .option(...json)
  .action(async (file, folder, options) => setExitCode((await import('../certificates.ts')).run(file, folder, options)))
