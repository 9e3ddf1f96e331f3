import type { Command } from 'commander'

type Verb = (usage: string, about: string, example: string) => Command

/** The verbs for whoever writes specs. */
export function addProjectVerbs(verb: Verb, leave: (code: Promise<number>) => Promise<void>): void {
  const spec = ['--spec <folder>', "specs to use instead of the project's"] as const
  verb('new <folder>', 'make a project for a protocol of your own', 'muster new lock').action(async folder =>
    leave((await import('./new.ts')).run(folder)),
  )
  verb('test', "check a project's models, play its scenarios, try its mutants and recheck its traces", 'muster test')
    .option('--app <module>', 'for traces: your JavaScript that exports `externs`')
    .option('--map <file>', "for traces: the mapping from a program's names to the spec's")
    .option(...spec)
    .action(async options => leave((await import('./test/project.ts')).run(options)))
  verb('gen', 'write gen/ from spec/, or a model as a TLA+ module', 'muster gen --tla TwoPhase3 --out /tmp')
    .option('--check', 'say what differs instead of writing; exit 1 if anything does')
    .option('--tla <model>', 'write MODEL.tla and MODEL.cfg, for TLC, instead')
    .option('--out <folder>', 'write there instead of gen/; with --tla instead of here')
    .option(...spec)
    .action(async ({ tla, ...options }) =>
      leave(
        tla === undefined
          ? (await import('./gen/gen.ts')).run(options)
          : (await import('./gen/tla.ts')).run(tla, options.out ?? '.', options.spec),
      ),
    )
  verb('fmt [files...]', "give specs their one layout; by default the project's", 'muster fmt spec/evs.mu')
    .option('--check', 'say which files differ instead of writing; exit 1 if any does')
    .action(async (files, options) => leave((await import('./fmt.ts')).run(files, options)))
  verb('lsp', 'the language server, for editors', 'muster lsp')
    .option('--stdio', 'use standard input and output, as it does anyway')
    .option('--clientProcessId <pid>', 'end when this process does')
    .action(async () => leave((await import('./lsp.ts')).run()))
}
