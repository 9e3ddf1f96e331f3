import type { Command } from 'commander'
import { check } from './check.ts'
import { cluster, node, satellite } from './daemons.ts'
import { conform, show } from './incidents.ts'
import { explain, tour } from './learning.ts'
import { quorum, reload, satellites, status } from './operating.ts'
import { parserOf } from './parser.ts'
import { policy } from './policy.ts'
import { fmt, gen, lsp, mutate, newProject, simulate, test } from './protocols.ts'
import { cib, resources, tools } from './resources.ts'
import { run } from './run.ts'
import { setup } from './setup.ts'
import { certificates, ticket } from './ticket.ts'
import type { Verb } from './verb.ts'

/** All verbs by use, in the order of `muster --help` and of the command reference. */
export const verbs: Readonly<Record<string, readonly Verb[]>> = {
  'Check a cluster or a model': [check, policy],
  'Explain an incident': [conform, show],
  'Run a cluster': [
    setup,
    node,
    satellite,
    cluster,
    status,
    quorum,
    satellites,
    resources,
    cib,
    tools,
    ticket,
    certificates,
    reload,
  ],
  'Write a protocol': [newProject, test, simulate, mutate, run, gen, fmt, lsp],
  'Get help': [tour, explain],
}

/** Builds the parser of the command line. */
export function program(): Command {
  return parserOf(verbs)
}
