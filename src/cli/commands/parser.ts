import type { Command } from 'commander'
import { packageVersion } from '../../spec-loader/project.ts'
import { withJsonRefusal } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import { type Definition, Program } from './noun.ts'

export const about = 'High-availability cluster protocols: model-check them, run them, and check their traces'

/** A list of commands is easier to read without `[options]` on each line. */
function termOf(command: Command): string {
  return `${command.name()} ${command.usage().replace(/^\[options\] ?/, '')}`.trim()
}

/** Builds the parser of a command line with these commands, grouped by use. The help omits the `unlisted` ones. */
export function parserOf(
  commands: Readonly<Record<string, readonly Definition[]>>,
  unlisted: readonly Definition[] = [],
): Command {
  const muster = new Program('muster')
    .description(about)
    .version(packageVersion())
    .configureHelp({ subcommandTerm: termOf })
    .exitOverride()
    .showHelpAfterError('(muster --help lists the commands)')
    .addHelpText('after', '\nmuster COMMAND --help shows its actions, options and examples.')
  for (const [use, group] of Object.entries(commands)) {
    muster.commandsGroup(`${use}:`)
    for (const command of group) muster.addCommand(command.copyInheritedSettings(muster))
  }
  for (const command of unlisted) muster.addCommand(command.copyInheritedSettings(muster), { hidden: true })
  return muster.helpCommand(true)
}

/** Runs a command line and sets the exit code. */
export function execute(parser: Command, argv: readonly string[]): Promise<void> {
  return argv.includes('--json') ? withJsonRefusal(() => parse(parser, argv)) : parse(parser, argv)
}

async function parse(parser: Command, argv: readonly string[]): Promise<void> {
  // The reader of the output may close the pipe early, as `head` does.
  process.stdout.on('error', (error: { code?: string }) => {
    if (error.code === 'EPIPE') process.exit()
    throw error
  })
  try {
    await parser.parseAsync(argv)
  } catch (error) {
    const failed = error as { code?: string; exitCode?: number; message?: string }
    if (failed.code?.startsWith('commander.')) process.exitCode = failed.exitCode === 0 ? 0 : misuse
    else if (failed.code === 'MUSTER_NO_SPECS' || failed.code === 'MUSTER_UNREADABLE')
      process.exitCode = refuse(String(failed.message))
    else {
      process.stderr.write(`muster: ${(error as Error).stack ?? String(error)}\n`)
      process.exitCode = 70
    }
  }
}
