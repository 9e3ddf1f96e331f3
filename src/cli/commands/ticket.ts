import { Noun } from './noun.ts'
import { state } from './operating.ts'
import { json, released, setExitCode, Verb } from './verb.ts'

/** `cli/ticket/ticket.ts` refuses the options that do not go with an action, so every action accepts them all. */
function calling(verb: Verb, action: readonly string[] = [verb.name()]): Verb {
  const others = ['--immediate', '--failback', '--delete', '--dry-run', '--force'].filter(
    flag => !verb.options.some(one => one.long === flag),
  )
  return released(verb, ...others)
    .option(...state)
    .option(...json)
    .action(async () => {
      const [name = '', ...operands] = [...action, ...verb.args]
      const { run } = await import('../ticket/ticket.ts')
      return setExitCode(run(name, operands, verb.opts()))
    })
}

export const ticket: Noun = new Noun('ticket', 'grant, revoke and list the tickets of several sites', {
  otherwise: calling(new Verb('ticket <action> [operands...]', 'an action that follows its options'), []),
  actions: [
    new Verb('list', 'show the owner and lease of each ticket', 'muster ticket list'),
    new Verb('grant <ticket>', 'grant it to this site', 'muster ticket grant shop')
      .option('--immediate', 'grant even though an unreachable site may own the ticket')
      .option('--force', 'grant a ticket without a member by hand; you have made sure that no other site has it'),
    new Verb(
      'revoke <ticket>',
      'take it from its owner, and give it to no other site',
      'muster ticket revoke shop',
    ).option('--force', 'revoke a ticket without a member at once, so that its loss-policy applies'),
    new Verb(
      'unmanage <ticket>',
      'allow changes by hand, after its members are gone for good',
      'muster ticket unmanage shop',
    ),
    new Verb(
      'release <ticket>',
      'take it from its owner, so that another site can get it',
      'muster ticket release shop',
    ),
    new Verb('bid <ticket> <value>', "set this site's bid for it", 'muster ticket bid shop 100 --failback').option(
      '--failback',
      'take the ticket back from an owner with a lower bid',
    ),
    new Verb(
      'attribute <ticket> [name] [value]',
      'list, show or set its attributes at this site',
      'muster ticket attribute shop replica current',
    ).option('--delete', 'delete the attribute'),
    new Verb(
      'force-members <ticket>',
      'put the members of booth.conf in force after a majority is lost for good',
      'muster ticket force-members shop',
    ),
    new Verb(
      'replicate <ticket>',
      "send its resources' configuration to the other sites",
      'muster ticket replicate shop',
    )
      .option('--dry-run', 'print the differences and change nothing')
      .option('--force', "overwrite another site's own changes"),
  ].map(verb => calling(verb)),
})

export const certificates: Verb = new Verb(
  'certificates <booth.conf> <folder>',
  'make trial TLS certificates for the members of a booth.conf',
  'muster certificates booth.conf tls',
).action(async (file, folder) => setExitCode((await import('../certificates.ts')).run(file, folder)))
