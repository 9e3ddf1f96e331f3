import { execute } from './commands/parser.ts'
import { program } from './commands/program.ts'

export function run(argv: readonly string[]): Promise<void> {
  return execute(program(), argv)
}
