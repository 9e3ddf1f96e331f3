import { Command } from 'commander'
import { packageVersion } from '../../specs/project.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import type { Verb } from './verb.ts'

/** Builds the parser of a command line with these verbs, grouped by use. */
export function parserOf(verbs: Readonly<Record<string, readonly Verb[]>>): Command {
  const muster = new Command('muster')
    .description('High-availability cluster protocols: model-check them, run them, and check their traces.')
    .version(packageVersion())
    .exitOverride()
    .showHelpAfterError('(muster --help lists the commands)')
    .addHelpText('after', '\nmuster COMMAND --help shows its options and examples.')
  for (const [use, group] of Object.entries(verbs)) {
    muster.commandsGroup(`${use}:`)
    for (const verb of group) muster.addCommand(verb.copyInheritedSettings(muster))
  }
  return muster.helpCommand(true)
}

/** Runs a command line and sets the exit code. */
export async function execute(parser: Command, argv: readonly string[]): Promise<void> {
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
    else if (failed.code === 'MUSTER_NO_SPECS') process.exitCode = refuse(String(failed.message))
    else {
      process.stderr.write(`muster: ${(error as Error).stack ?? String(error)}\n`)
      process.exitCode = 70
    }
  }
}
