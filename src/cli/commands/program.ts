import { Argument, type Command } from 'commander'
import { packageVersion } from '../../spec-loader/project.ts'
import { check } from './check.ts'
import { cib, tools } from './cib.ts'
import { agent, constraint, names } from './configure.ts'
import { cluster, node, satellite } from './daemons.ts'
import { conform, recheck, report, show } from './incidents.ts'
import { explain, tour } from './learning.ts'
import type { Definition } from './noun.ts'
import { quorum, reload, status, view } from './operating.ts'
import { about, parserOf } from './parser.ts'
import { policy } from './policy.ts'
import { evidence, fmt, gen, lsp, mutate, newProject, test } from './protocols.ts'
import { fence, maintenance, property, resource } from './resources.ts'
import { run } from './run.ts'
import { setup } from './setup.ts'
import { simulate } from './simulate.ts'
import { certificates, ticket } from './ticket.ts'
import { Verb } from './verb.ts'

const completion: Verb = new Verb(
  'completion',
  'print the completion script for a shell',
  'source <(muster completion bash)',
)
  .addArgument(new Argument('<shell>', 'which shell').choices(['bash', 'zsh']))
  .action(async (shell: 'bash' | 'zsh') => {
    const scripts = await import('./completion.ts')
    process.stdout.write(scripts[`${shell}Completion`](Object.values(commands).flat()))
  })

const manualPages: Verb = new Verb('manual-pages <folder> <manual>', 'write the manual pages, for a package').action(
  async (folder, manual) =>
    (await import('./manual-pages.ts')).writeManualPages(folder, {
      version: packageVersion(),
      about,
      commands,
      manual,
    }),
)

/** All commands by use, in the order of `muster --help` and of the command reference. */
export const commands: Readonly<Record<string, readonly Definition[]>> = {
  'Check a cluster or a model': [check, policy, simulate, cluster],
  'Explain an incident': [report, explain, conform, show, recheck],
  'Run a cluster': [setup, node, satellite, reload, tools, certificates],
  'Operate a cluster': [status, resource, constraint, agent, maintenance, fence, property, cib, quorum, ticket, view],
  'Write a protocol': [newProject, test, evidence, mutate, run, gen, fmt, lsp],
  'Get help': [tour, completion],
}

/** Builds the parser of the command line. */
export function program(): Command {
  return parserOf(commands, [manualPages, names])
}
