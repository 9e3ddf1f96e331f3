import { Noun } from './noun.ts'
import { runOptions } from './run.ts'
import { json, setExitCode, spec, Verb, wholeNumber, workers } from './verb.ts'

const walks = new Verb(
  'walks <models...>',
  'run random walks through models or those of a .mu file, and shrink any counterexample',
  'muster simulate walks LowestMoves',
)
  .option('--seed <n>', 'random seed, to reproduce the walks', wholeNumber)
  .option('--runs <n>', 'number of walks', wholeNumber)
  .option('--depth <n>', 'steps per walk', wholeNumber)
  .option('--steer', 'continue from rare states, search around them, and vary the kinds of fault')
  .option('--max-seconds <s>', 'stop after this many seconds', wholeNumber)
  .option('--max-memory <mb>', 'stop when the walks use this many MB', wholeNumber)
  .option(...spec)
  .option(...json)
  .action(async (models, options) => setExitCode((await import('../simulate/simulate.ts')).run(models, options)))

const nodes = runOptions(
  new Verb(
    'nodes <model>',
    "run all nodes of a model and your application in simulated time, with the faults of the model's world",
    'muster simulate nodes Lock --app app.js',
  ),
  'the length of each run',
)
  .option('--seed <n>', 'random seed, to reproduce the runs', wholeNumber)
  .option('--runs <n>', 'number of runs (default: 100)', wholeNumber)
  .option('--max-seconds <s>', 'start no further run after this long', wholeNumber)
  .option('--operator', "send the signals of the world's operator even with --app")
  .option(...json)
  .action(async (model, options) => setExitCode((await import('../run/run.ts')).simulateNodes(model, options)))

const cluster = new Verb(
  'cluster',
  "run Muster's daemons through random faults, in simulated time and with simulated agents",
  'muster simulate cluster --config corosync.conf --cib cib.xml',
)
  .option('--config <file>', 'the corosync.conf (default: a random cluster for each seed)')
  .option('--cib <file>', 'the CIB; required with --config')
  .option('--seed <n>', 'the first seed', wholeNumber)
  .option('--runs <n>', 'number of consecutive seeds (default: 100)', wholeNumber)
  .option('--duration <seconds>', 'the time in which faults begin (default: 60)', wholeNumber)
  .option('--workers <n>', 'processes, 1 to 8, at most one per CPU (default: 1); does not affect the result', workers)
  .option('--steer', 'also run variants of the schedules that reach new branches of the specs')
  .option('--variant <numbers>', 'run this variant of the seed, as a steered search prints it')
  .option('--faulty-scheduler', 'also propose arbitrary starts and promotions, which the gate has to contain')
  .option('--logs', 'print the logs of the last run')
  .option('--mutant <name>', 'run with this named mutant of the shipped specs')
  .option(...json)
  .action(async options => setExitCode((await import('../cluster/simulate.ts')).run(options)))

export const simulate: Noun = new Noun('simulate', 'try random faults on a cluster, a model or an application', {
  otherwise: walks,
  actions: [cluster, walks, nodes],
})
