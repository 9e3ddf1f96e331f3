import { state, withState } from './operating.ts'
import { json, setExitCode, Verb } from './verb.ts'

export const ticket: Verb = new Verb(
  'ticket <action> [operands...]',
  'manage booth tickets: list, grant, revoke, release, bid, attribute, replicate',
  'muster ticket grant shop --state .muster/a',
  'muster ticket bid shop 100 --failback',
)
  .option(...state)
  .option('--immediate', 'grant even though an unreachable site may own the ticket')
  .option('--failback', 'bid: take the ticket back from an owner with a lower bid')
  .option('--delete', 'attribute: delete it')
  .option('--dry-run', 'replicate: print the differences and change nothing')
  .option('--force', "replicate: overwrite another site's own changes")
  .option(...json)
  .action(async (action, operands, options) =>
    setExitCode(
      withState(options, async all => (await import('../ticket/ticket.ts')).run(action, operands, all), ['ticket']),
    ),
  )

export const certificates: Verb = new Verb(
  'certificates <booth.conf> <folder>',
  'make trial TLS certificates for the members of a booth.conf',
  'muster certificates booth.conf tls',
).action(async (file, folder) => setExitCode((await import('../certificates.ts')).run(file, folder)))
