import { compileLate } from '../explore-runner/compile-late.ts'
import { check } from './commands/check.ts'
import { execute, parserOf } from './commands/parser.ts'

/** Runs `muster check`. The build replaces the compiled form of this file with one that loads its bundle. */
export function run(argv: readonly string[]): Promise<void> {
  compileLate('webassembly')
  return execute(parserOf({ Check: [check] }), argv)
}
