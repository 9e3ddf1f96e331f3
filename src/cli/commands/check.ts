import { Option } from 'commander'
import { json, promises, repeated, setExitCode, spec, Verb, wholeNumber, workers } from './verb.ts'

export const check: Verb = new Verb(
  'check [targets...]',
  'check a corosync.conf, a CIB, a booth.conf or a model, within bounds',
  'muster check corosync.conf --fix',
  'muster check cib.xml --faults 2',
  'muster check cib.xml corosync.conf /etc/sysconfig/sbd',
  'muster check --live',
  'muster check pcs-status.txt',
  'muster check booth.conf cib.xml',
  'muster check Raft3211',
)
  .option(...json)
  .option('--report <format[=file]>', 'junit, sarif, json, html, itf, shiviz or mermaid; may be repeated', repeated)
  .option('--faults <k>', 'maximum number of faults (default: 2 for a corosync.conf, 1 for a CIB)', wholeNumber)
  .option('--max-states <n>', 'stop after this many distinct states', wholeNumber)
  .option('--max-depth <n>', 'stop at this depth', wholeNumber)
  .option('--max-memory <mb>', 'stop when the process uses this many MB', wholeNumber)
  .option('--max-seconds <s>', 'stop after this many seconds', wholeNumber)
  .option(
    '--workers <n>',
    'search threads, 1 to 8, at most one per CPU; with --matrix, processes (default: one per CPU); does not affect the result',
    workers,
  )
  .optionsGroup('For a corosync.conf:')
  .option('--commands <n>', 'how many of the faults may be operator commands', wholeNumber)
  .option('--abandoned <n>', 'maximum number of interrupted membership changes', wholeNumber)
  .addOption(promises('corosync31'))
  .option('--search-only', 'skip the proof; search all histories with up to --faults faults')
  .option('--fix', 'propose the smallest change of options that removes the findings')
  .optionsGroup('For a CIB:')
  .option('--live', 'check the CIB and status of the running cluster')
  .option('--state <folder>', 'the state folder of its node; implies --live')
  .option('--exact', 'explore all resources and nodes together, without reductions')
  .optionsGroup('For all combinations of votequorum options:')
  .option('--matrix', 'print the minimum number of faults that leads to each finding')
  .option('--nodes <range>', 'cluster sizes, such as 4 or 2..8')
  .option('--candidates', 'instead list, by cause, the histories with split brain or disagreement on quorum')
  .optionsGroup('For models:')
  .option(...spec)
  .option('--path <indices>', 'replay a path such as 0/3/1 instead of searching')
  .option('--must-hold', 'with --path: exit 1 if that run violates a property (the default)')
  .addOption(
    new Option(
      '--search <how>',
      'breadth-first finds a shortest counterexample; depth-first reaches deep states sooner',
    )
      .choices(['breadth', 'depth'])
      .default('breadth'),
  )
  .addOption(
    new Option('--engine <name>', 'how successor states are computed; does not affect the result')
      .choices(['webassembly', 'javascript', 'reference'])
      .default('webassembly'),
  )
  .option('--symmetry', 'symmetry reduction: merge states that differ only by a permutation of identical nodes')
  .option('--partial-order', 'partial-order reduction: explore one order of independent actions')
  .option('--coverage [folder]', 'print the combined coverage of the models; with a folder, also write annotated specs')
  .option('--strict', 'exit 3 (vacuous) if a condition, assignment or input is covered by no model')
  .option('--checkpoint <file>', 'write a checkpoint every few minutes, at a limit and on Ctrl-C')
  .option('--resume <file>', 'resume from a checkpoint')
  .option('--nightly', 'check the shipped models of over a million states, which are skipped by default')
  .option('--expect', 'exit 0 if every model matches its `expect`, otherwise 1')
  .action(async (targets, options) => setExitCode((await import('../check/check.ts')).run(targets, options)))
