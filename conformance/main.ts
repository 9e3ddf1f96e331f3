import { Command } from 'commander'
import { archiveSpecs } from '../src/spec-loader/earlier.ts'
import { run, suites } from './suites/run.ts'

// Muster refuses state and keys that a group may write. Many systems give their users the umask 002.
process.umask(0o022)

const command = new Command('conformance')
  .description(`Compares Muster with other programs and with recorded runs. Suites: ${Object.keys(suites).join(', ')}.`)
  .argument('[suites...]', 'suites to run (default: all but the long ones, which run at night)')
  .option('--corpus <dir>', 'outside data to add to conformance/corpus (default: MUSTER_CORPUS, or ../shared/corpus)')
  .option('--daemons', 'only suites that run daemons and mostly wait')
  .option('--no-daemons', 'only the others, which compute')
  .option('--release', 'only suites that CI leaves to the check before a release')
  .option('--no-release', 'only the others, which CI runs')
  .option('--json', 'print JSON')
  .option('--record', 'record the traces in traces/ again, after a change of the specs')
  .option('--keep <date>', 'archive the specs of a release, so that later releases can check its traces')
  .action(async (names: string[], options) => {
    const write = (text: string) => void process.stdout.write(text)
    if (options.keep) return write(`${await archiveSpecs(options.keep)}\n`)
    process.exitCode = await run(names, { ...options, write, maySkip: process.env.MUSTER_MAY_SKIP?.split(',') })
  })
await command.parseAsync()
