import { json, repeated, setExitCode, spec, Verb, wholeNumber } from './verb.ts'

export const newProject: Verb = new Verb('new <folder>', 'create a project for your own protocol', 'muster new lock')
  .option(...json)
  .action(async (folder, options) => setExitCode((await import('../new.ts')).run(folder, options)))

export const test: Verb = new Verb(
  'test',
  "check a project's models, scenarios, mutants and traces",
  'muster test',
  'muster test --report junit=reports/junit.xml --report html=reports/counterexample.html',
)
  .option('--skip <model>', 'leave out this model; may be repeated', repeated)
  .option(
    '--max-states <n>',
    'fail a search after this many states (default: 2 million, or twice what it expects)',
    wholeNumber,
  )
  .option('--report <format[=file]>', 'junit, sarif, json, html, itf, shiviz or mermaid; may be repeated', repeated)
  .option('--app <module>', 'for traces: JavaScript module that exports `externs`')
  .option('--map <file>', "for traces: mapping from a program's names to those of the spec")
  .option(...spec)
  .option(...json)
  .action(async options => setExitCode((await import('../test/project.ts')).run(options)))

export const evidence: Verb = new Verb(
  'evidence [machines...]',
  "run a project's models and scenarios, and tabulate what they establish",
  'muster evidence Manager',
  'muster evidence --mutants 20 --page README.md --write',
)
  .option('--uncovered', 'instead list the conditions and operands that were not taken both ways')
  .option('--strict', 'exit 1 unless each guarantee consists of claims, whose searches have the deployed settings')
  .option('--mutants <n>', 'try this many random mutants of each machine', wholeNumber)
  .option('--seed <n>', 'random seed of the mutants (default: a new one)', wholeNumber)
  .option('--max-seconds <s>', 'CPU seconds of searches and walks for each mutant', wholeNumber)
  .option('--budget <seconds>', 'choose the models that cover most in this CPU time', wholeNumber)
  .option('--deferred', 'instead search the models that are left out for their cost, and print no table')
  .option('--page <file>', 'exit 1 if the table in this Markdown file is stale; may be repeated', repeated)
  .option('--write', 'update the pages, and record the counts, the mutants and the choice in evidence.json')
  .option('--cache <folder>', 'keep results there, and repeat only the checks whose files have changed')
  .option(...spec)
  .option(...json)
  .action(async (machines, options) => setExitCode((await import('../evidence.ts')).run(machines, options)))

export const mutate: Verb = new Verb(
  'mutate <machines...>',
  'mutation testing: report which faults in a machine, or in a folder of specs, its models catch',
  'muster mutate Manager',
)
  .option('--model <name>', 'use only this model; may be repeated', repeated, [])
  .option('--operators <names>', 'use only these mutation operators, separated by commas', text => text.split(','))
  .option('--sample <n>', 'test a random sample of this many mutants', wholeNumber)
  .option('--seed <n>', 'random seed, to reproduce the sample', wholeNumber)
  .option('--max-states <n>', 'use only models that expect at most this many states', wholeNumber)
  .option('--weak', 'only list the mutants that never have another value, from one run of the checks')
  .option('--cache <folder>', 'keep results there, and repeat only the checks whose files have changed')
  .option(...spec)
  .option(...json)
  .action(async (machines, options) => setExitCode((await import('../mutate/mutate.ts')).run(machines, options)))

export const gen: Verb = new Verb(
  'gen',
  'generate gen/ from spec/, or export a model to TLA+',
  'muster gen --tla TwoPhase3 --out /tmp',
)
  .option('--check', 'write nothing; list outdated files and exit 1 if there are any')
  .option('--tla <model>', 'write MODEL.tla and MODEL.cfg for TLC')
  .option('--out <folder>', 'output folder (default: gen/, or with --tla the current folder)')
  .option(...spec)
  .option(...json)
  .action(async ({ tla, ...options }) =>
    setExitCode(
      tla === undefined
        ? (await import('../gen/gen.ts')).run(options)
        : (await import('../gen/tla.ts')).run(tla, options.out ?? '.', options),
    ),
  )

export const fmt: Verb = new Verb(
  'fmt [files...]',
  "format specs (default: the project's)",
  'muster fmt spec/totem/evs.mu',
)
  .option('--check', 'write nothing; list unformatted files and exit 1 if there are any')
  .option(...json)
  .action(async (files, options) => setExitCode((await import('../fmt.ts')).run(files, options)))

export const lsp: Verb = new Verb('lsp', 'run the language server for editors', 'muster lsp')
  .option('--stdio', 'use standard input and output (the default)')
  .option('--clientProcessId <pid>', 'exit when this process exits')
  .action(async () => setExitCode((await import('../lsp.ts')).run()))
