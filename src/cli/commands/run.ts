import { InvalidArgumentError, Option } from 'commander'
import { repeated, setExitCode, spec, Verb, wholeNumber } from './verb.ts'

function seconds(text: string): number {
  const ms = Math.round(Number(text.replace(/s$/, '')) * 1000)
  if (!Number.isSafeInteger(ms) || ms <= 0) throw new InvalidArgumentError('Expected a number of seconds above 0.')
  return ms
}

function addresses(text: string, before: Readonly<Record<number, string>> = {}): Record<number, string> {
  const pairs = text.split(',').map(one => {
    const [, node, address] = /^(\d+)=(.+)$/.exec(one) ?? []
    if (node === undefined) throw new InvalidArgumentError('Expected a node and its address, such as 2=beta:7400.')
    return [Number(node), address]
  })
  return { ...before, ...Object.fromEntries(pairs) }
}

const real = (flags: string, about: string): Option =>
  new Option(flags, about).conflicts('simulate').helpGroup('For a real node:')
const simulated = (flags: string, about: string): Option =>
  new Option(flags, about).conflicts('node').helpGroup('For a simulation:')

export const run: Verb = new Verb(
  'run <model>',
  'run one node of a model on real sockets, or all nodes in simulated time',
  'muster run Lock --node 1',
)
  .option('--app <module>', 'JavaScript module that exports any of app, codec, externs, machines, migrate, beforeRun')
  .option('--trace <file>', 'record a trace')
  .option('--duration <seconds>', 'stop after this long; with --simulate, the length of each run', seconds)
  .option(...spec)
  .option('--json', 'log JSON lines; with --simulate, print JSON')
  .addOption(real('--node <id>', 'which node of the model to run').argParser(wholeNumber))
  .addOption(
    real(
      '--signal <signal>',
      'signal to deliver at startup, as on stdin: Put(n: 1), or JSON; may be repeated',
    ).argParser(repeated),
  )
  .addOption(
    real('--address <id=host[:port]>', 'address of a node (default: 127.0.0.1); may be repeated').argParser(addresses),
  )
  .addOption(real('--port <base>', 'node N listens on this port plus N (default: 7400)').argParser(wholeNumber))
  .addOption(real('--listen <host[:port]>', 'bind to this address instead of its own'))
  .addOption(real('--transport <name>', "override the transport implied by the model's links").choices(['udp', 'tcp']))
  .addOption(real('--state <folder>', 'folder for persistent state (default: .muster/MODEL)'))
  .addOption(simulated('--simulate', "run all nodes in simulated time, with the faults of the model's world"))
  .addOption(simulated('--seed <n>', 'random seed, to reproduce the runs').argParser(wholeNumber))
  .addOption(simulated('--runs <n>', 'number of runs (default: 100)').argParser(wholeNumber))
  .addOption(simulated('--max-seconds <s>', 'start no further run after this long').argParser(wholeNumber))
  .addOption(simulated('--operator', "send the signals of the world's operator even with --app"))
  .action(async (model, options) => setExitCode((await import('../run/run.ts')).run(model, options)))
