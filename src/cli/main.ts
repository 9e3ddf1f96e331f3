#!/usr/bin/env node
import { Command, InvalidArgumentError, Option } from 'commander'
import { withPolicyOptions } from './policy/options.ts'
import { addProjectVerbs } from './project-verbs.ts'
import { withRunOptions } from './run/options.ts'
import { refuse } from './shared/refuse.ts'

/** Exit codes, the same for every verb; README.md has the table. */
const misuse = 4

/** Options come in as text; a number that is none is misuse, not NaN. */
function wholeNumber(text: string): number {
  const value = Number(text)
  if (!Number.isSafeInteger(value) || value < 0) throw new InvalidArgumentError('a whole number is wanted')
  return value
}

function workers(text: string): number {
  const value = wholeNumber(text)
  if (value < 1 || value > 8) throw new InvalidArgumentError('1 to 8 are wanted')
  return value
}

/** An option that may be given several times. */
function several(text: string, before: readonly string[]): readonly string[] {
  return [...before, text]
}

function promises(about: string, usual: 'manual' | 'corosync31'): Option {
  return new Option('--promises <whose>', about).choices(['manual', 'corosync31']).default(usual)
}

/** The verbs are loaded when they are called, so that `muster --help` answers at once. */
function program(): Command {
  const muster = new Command('muster')
    .description('High-availability cluster protocols: check them, run them, recheck what they did.')
    .version('0.1.0')
    .exitOverride()
    .showHelpAfterError('(muster --help lists the verbs)')
  const verb = (usage: string, about: string, example: string) =>
    muster.command(usage).description(about).addHelpText('after', `\nExample:\n  ${example}`)

  verb(
    'check [targets...]',
    'explore models, or the configuration in a corosync.conf, exhaustively within bounds; say what a CIB survives',
    'muster check Raft3211',
  )
    .option('--json', 'print JSON')
    .option(
      '--faults <k>',
      'at most this many faults in all (default: 2 for a corosync.conf, 1 for a CIB)',
      wholeNumber,
    )
    .option('--exact', 'for a CIB: explore all resources together and every node, however large it is')
    .option('--commands <n>', "for a corosync.conf: how many of the faults may be an operator's commands", wholeNumber)
    .option('--abandoned <n>', 'for a corosync.conf: rings given up before their members heard each other', wholeNumber)
    .addOption(
      promises(
        'for a corosync.conf: where corosync 3.1 differs from votequorum(5), whose nodes they are',
        'corosync31',
      ),
    )
    .option('--matrix', 'the table of options of votequorum: the fewest faults to each finding')
    .option('--nodes <range>', 'for --matrix: how many nodes, as 4 or 2..8')
    .option(
      '--candidates',
      'for --matrix: instead, the histories with two quorate views or one that disagrees, by cause',
    )
    .option('--search-only', 'for a corosync.conf: prove nothing, search all histories with up to --faults')
    .option('--fix', 'for a corosync.conf: propose the smallest change of options that removes the findings')
    .option('--spec <folder>', "specs to use instead of the project's or the shipped ones")
    .option('--path <indices>', 'replay a path such as 0/3/1 instead of exploring')
    .option('--max-states <n>', 'stop after this many distinct states', wholeNumber)
    .option('--max-depth <n>', 'stop at this depth', wholeNumber)
    .option('--max-memory <mb>', 'stop when the search holds this much, in MB', wholeNumber)
    .option('--max-seconds <s>', 'stop after this long', wholeNumber)
    .option(
      '--report <format[=file]>',
      'junit, sarif, json, html, itf, shiviz or mermaid; may be repeated',
      several,
      [],
    )
    .addOption(
      new Option('--search <how>', 'breadth finds a shortest way; depth gets deep at once')
        .choices(['breadth', 'depth'])
        .default('breadth'),
    )
    .option(
      '--workers <n>',
      'threads that search, 1 to 8, no more than processors; of --matrix processes with rows of their own, all processors if not said; the result is the same for any number',
      workers,
    )
    .addOption(
      new Option('--engine <name>', 'what finds the successors; the result is the same')
        .choices(['webassembly', 'javascript', 'reference'])
        .default('webassembly'),
    )
    .option('--symmetry', 'keep one of all states that differ only by which of like nodes is which')
    .option('--partial-order', 'take one order of actions that do not concern each other')
    .option('--coverage [folder]', 'what all models together went through; with a folder, also as annotated specs')
    .option('--strict', 'vacuous (exit 3) while any condition, assignment or input was gone through by no model')
    .option('--checkpoint <file>', 'put the search away there when a limit or Ctrl-C ends it, and every few minutes')
    .option('--resume <file>', 'go on where a checkpoint was written')
    .option('--nightly', 'the shipped models of more than a million states, which are left out without a name')
    .option('--expect', 'exit 0 when every model does what its `expect` says, else 1')
    .action(async (targets, options) => leave((await import('./check/check.ts')).run(targets, options)))
  verb(
    'simulate <models...>',
    'walk at random through models, deep, and shrink what goes wrong',
    'muster simulate LowestMoves',
  )
    .option('--seed <n>', 'the same seed, the same walks', wholeNumber)
    .option('--runs <n>', 'how many walks', wholeNumber)
    .option('--depth <n>', 'how many steps each', wholeNumber)
    .option('--max-seconds <s>', 'stop after this long', wholeNumber)
    .option('--max-memory <mb>', 'stop when the walks hold this much, in MB', wholeNumber)
    .option('--spec <folder>', "specs to use instead of the project's or the shipped ones")
    .option('--json', 'print JSON')
    .action(async (models, options) => leave((await import('./simulate/simulate.ts')).run(models, options)))
  verb(
    'mutate <machines...>',
    'put small faults into machines and see which the models notice',
    'muster mutate Manager',
  )
    .option('--model <name>', 'run this model only; may be repeated', several, [])
    .option('--operators <names>', 'only these, separated by commas', text => text.split(','))
    .option('--sample <n>', 'so many of the mutants, drawn by the seed', wholeNumber)
    .option('--seed <n>', 'the same seed, the same sample', wholeNumber)
    .option('--max-states <n>', 'run models that are pinned to at most so many states', wholeNumber)
    .option('--spec <folder>', "specs to use instead of the project's or the shipped ones")
    .option('--json', 'print JSON')
    .action(async (machines, options) => leave((await import('./mutate/mutate.ts')).run(machines, options)))
  verb(
    'conform [files...]',
    "say what happened by corosync's logs, and judge logs, captures of the wire, recorded traces, and pe-input files with their log",
    'journalctl -u corosync | muster conform -',
  )
    .option('--json', 'print JSON')
    .option('--model <name>', 'judge the properties of this model')
    .option('--app <file>', "of traces: the module with the spec's extern functions, as for run")
    .option('--map <file>', "of a program's plain traces: translates its names to those of the spec")
    .option('--config <file>', 'of logs: the corosync.conf of their cluster')
    .option(
      '--authkey <file>',
      'of captures: the key of a ring over knet; may be repeated',
      (file, before: readonly string[] = []) => several(file, before),
    )
    .option('--explain', 'of captures: say step by step how the machine of the ring would have sent them')
    .option('--schema', 'print the JSON Schema of trace files')
    .option('--spec <folder>', "specs to use instead of the project's or the shipped ones")
    .action(async (files, options) => leave((await import('./conform/conform.ts')).run(files, options)))
  verb(
    'show <files...>',
    'draw recorded runs, or what logs tell',
    'muster show traces/split-and-heal.accepted.jsonl --report html=run.html',
  )
    .requiredOption('--report <format[=file]>', 'html, shiviz or mermaid; may be repeated', several, [])
    .action(async (files, options) => leave((await import('./show.ts')).run(files, options)))
  withRunOptions(
    verb(
      'run <model>',
      'run one node of a model on real sockets, or all in simulated time',
      'muster run Lock --node 1',
    ),
    wholeNumber,
  ).action(async (model, options) => leave((await import('./run/run.ts')).run(model, options)))
  verb('node', 'run one node of a corosync.conf', 'muster node --config corosync.conf --id 1')
    .requiredOption('--config <file>', 'the corosync.conf')
    .option('--id <nodeid>', 'which node of its nodelist to be', wholeNumber)
    .option('--state <folder>', 'where durable state and the control socket live')
    .option('--trace <file>', 'record a trace')
    .option('--control <path>', 'the control socket, when it is not to be in the state folder')
    .option(
      '--authkey <files...>',
      'keys, the first to seal with; by default the `keyfile` of a configuration that encrypts',
    )
    .option('--metrics <[address:]port>', 'answer Prometheus there, at /metrics; on loopback without an address')
    .option('--views <group>', 'take part in this group with views (virtual synchrony)')
    .option('--view-nodes <ids>', 'the nodes that take part in it, as in 1,2, when not all do')
    .option('--satellites <file>', 'which satellites there are; the same file on every node of the ring')
    .addOption(promises('where corosync 3.1 differs from votequorum(5), which of both to keep to', 'manual'))
    .option('--seed <n>', 'for ranged timers', wholeNumber)
    .option(
      '--cib <file>',
      'the CIB whose resources the cluster runs; of a booth.conf: the command, or the state folder of a node, that hears of tickets',
    )
    .option('--registry', 'of a booth.conf: never two owners, if all members are run so')
    .option('--json', 'log JSON lines')
    .action(async options => leave((await import('./node/node.ts')).run(options)))
  verb(
    'satellite',
    'run a node beyond the ring, which has a parent there',
    'muster satellite --config satellites --id 101',
  )
    .requiredOption('--config <file>', 'which satellites there are')
    .option('--id <nodeid>', 'which of them to be', wholeNumber)
    .option('--state <folder>', 'where durable state and the control socket live')
    .option('--control <path>', 'the control socket, when it is not to be in the state folder')
    .option('--trace <file>', 'record a trace')
    .option('--seed <n>', 'for ranged timers', wholeNumber)
    .option('--json', 'log JSON lines')
    .action(async options => leave((await import('./satellite.ts')).run(options)))
  verb(
    'cluster',
    'run every node of a corosync.conf here on loopback, with faults, and recheck what they did',
    'muster cluster --config corosync.conf --seed 7',
  )
    .requiredOption('--config <file>', 'the corosync.conf')
    .option('--faults <script>', 'a file of acts such as `2s kill 3`')
    .option('--seed <n>', 'random faults from this seed', wholeNumber)
    .option('--duration <seconds>', 'how long to run', wholeNumber)
    .option('--directory <folder>', 'where traces and state go')
    .option('--views <group>', 'give the nodes this group with views, and run a process in it beside each')
    .option('--cib <file>', 'the nodes run the resources of this CIB; its device fence_muster fences them')
    .option('--json', 'print JSON')
    .action(async options => leave((await import('./cluster/cluster.ts')).run(options)))
  verb('status', 'ask a running node how it is', 'muster status --state /var/lib/muster/1')
    .option('--state <folder>', "the node's state folder; by default that of the one in .muster")
    .option('--json', 'print JSON')
    .action(async options => leave(withState(options, (await import('./status.ts')).run)))
  verb(
    'quorum',
    'show or change how a running node counts votes, as corosync-quorumtool does',
    'muster quorum --state /var/lib/muster/1',
  )
    .option('--state <folder>', "the node's state folder; by default that of the one in .muster")
    .option('--watch', 'stay, and print every change')
    .option('--expected <votes>', 'expect so many votes from now on, on every node', wholeNumber)
    .option('--votes <votes>', 'give --node so many votes, or the node that is asked', wholeNumber)
    .option('--node <nodeid>', 'for --votes', wholeNumber)
    .option('--cancel-wait-for-all', 'wait for nobody any more, on every node')
    .option('--json', 'print JSON')
    .action(async options => leave(withState(options, (await import('./quorum.ts')).run)))
  verb(
    'ticket <act> [ticket]',
    'list, grant or revoke the tickets of a running member of booth',
    'muster ticket grant shop --state .muster/a',
  )
    .option('--state <folder>', "the member's state folder; by default that of the one in .muster")
    .option('--immediate', 'grant although a site that does not answer may own the ticket')
    .option('--json', 'print JSON')
    .action(async (act, ticket, options) =>
      leave(withState(options, async all => (await import('./ticket.ts')).run(act, ticket, all))),
    )
  verb(
    'resources',
    'show what runs where, or change it, on a node with a CIB',
    'muster resources --state /var/lib/muster/1 --watch',
  )
    .option('--state <folder>', "the node's state folder; by default that of the one in .muster")
    .option('--watch', 'stay, and print every change')
    .option('--replace <cib>', 'give the cluster this CIB')
    .option('--cleanup <resource>', 'forgive its failures, and look for it anew')
    .option('--standby <node>', 'run nothing there any more')
    .option('--online <node>', 'let resources run there again')
    .option('--json', 'print JSON')
    .action(async options => leave(withState(options, (await import('./resources.ts')).run)))
  verb(
    'reload',
    'let a running node read its corosync.conf and its keys anew',
    'muster reload --state /var/lib/muster/1',
  )
    .option('--state <folder>', "the node's state folder; by default that of the one in .muster")
    .action(async options => leave(withState(options, (await import('./reload.ts')).run)))
  withPolicyOptions(
    verb(
      'policy [cib]',
      'what a Pacemaker cluster with this CIB would do, and where',
      'muster policy cib.xml --why database',
    ),
  ).action(async (cib, options) => leave((await import('./policy/policy.ts')).run(cib, options)))
  addProjectVerbs(verb, leave)
  verb('explain <code>', 'say more about a diagnostic', 'muster explain MU012').action(async code =>
    leave((await import('./explain.ts')).run(code)),
  )
  verb(
    'tour',
    'what `npm start` does: check the models, run a cluster through faults, recheck its traces',
    'muster tour',
  )
    .option('--json', 'print JSON')
    .action(async options => leave((await import('./tour/tour.ts')).run(options)))
  return muster
}

/** For a verb that asks a running node: without `--state` the one that there is. */
async function withState<T extends { readonly state: string }>(
  options: T & { readonly state?: string },
  run: (options: T) => Promise<number>,
): Promise<number> {
  if (options.state !== undefined) return run(options)
  const found = (await import('./shared/state-folder.ts')).stateFolder()
  if ('state' in found) return run({ ...options, ...found })
  process.stderr.write(`muster: ${found.wrong}\n`)
  return misuse
}

/** Waits for a verb and leaves with its exit code, once everything it printed is out. */
async function leave(code: Promise<number>): Promise<void> {
  process.exitCode = await code
}

// Whoever reads the output may stop reading, as `head` does.
process.stdout.on('error', (error: { code?: string }) => {
  if (error.code === 'EPIPE') process.exit()
  throw error
})
try {
  await program().parseAsync()
} catch (error) {
  const failed = error as { code?: string; exitCode?: number; message?: string }
  if (failed.code?.startsWith('commander.')) process.exitCode = failed.exitCode === 0 ? 0 : misuse
  else if (failed.code === 'MUSTER_NO_SPECS') process.exitCode = refuse(String(failed.message))
  else {
    process.stderr.write(`muster: ${(error as Error).stack ?? String(error)}\n`)
    process.exitCode = 70
  }
}
