import { check } from './commands/check.ts'
import { cib } from './commands/cib.ts'
import { agent, constraint } from './commands/configure.ts'
import { quorum, status } from './commands/operating.ts'
import { execute, parserOf } from './commands/parser.ts'
import { fence, maintenance, property, resource } from './commands/resources.ts'

/** Runs one of the verbs that `main.ts` lists. The build replaces the compiled form of this file with one that loads its bundle. */
export function run(argv: readonly string[]): Promise<void> {
  return execute(
    parserOf({ Commands: [check, status, quorum, resource, property, maintenance, fence, cib, constraint, agent] }),
    argv,
  )
}
