import { type Command, InvalidArgumentError, Option } from 'commander'

function seconds(text: string): number {
  const ms = Math.round(Number(text.replace(/s$/, '')) * 1000)
  if (!Number.isSafeInteger(ms) || ms <= 0) throw new InvalidArgumentError('a number of seconds above 0 is wanted')
  return ms
}

function addresses(text: string, before: Readonly<Record<number, string>> = {}): Record<number, string> {
  const pairs = text.split(',').map(one => {
    const [, node, address] = /^(\d+)=(.+)$/.exec(one) ?? []
    if (node === undefined) throw new InvalidArgumentError('a node and its address are wanted, as 2=beta:7400')
    return [Number(node), address]
  })
  return { ...before, ...Object.fromEntries(pairs) }
}

export function withRunOptions(verb: Command, wholeNumber: (text: string) => number): Command {
  const real = (flags: string, about: string) =>
    new Option(flags, about).conflicts('simulate').helpGroup('A real node:')
  const simulated = (flags: string, about: string) => new Option(flags, about).conflicts('node').helpGroup('Simulated:')
  return verb
    .option('--app <module>', 'your JavaScript: it exports any of app, codec, externs, machines, migrate, beforeRun')
    .option('--trace <file>', 'record a trace')
    .option('--duration <seconds>', 'stop after this long; with --simulate, the length of each run', seconds)
    .option('--spec <folder>', "specs to use instead of the project's")
    .option('--json', 'log JSON lines; with --simulate, print JSON')
    .addOption(real('--node <id>', 'which node of the model to be').argParser(wholeNumber))
    .addOption(
      real('--signal <signal>', 'a signal for its start, as on stdin: Put(n: 1), or JSON; may be repeated').argParser(
        (text, before: readonly string[] = []) => [...before, text],
      ),
    )
    .addOption(
      real('--address <id=host[:port]>', 'where a node is, if not on 127.0.0.1; may be repeated').argParser(addresses),
    )
    .addOption(real('--port <base>', 'node N has this port plus N (default: 7400)').argParser(wholeNumber))
    .addOption(real('--listen <host[:port]>', 'bind there instead of at its own address'))
    .addOption(real('--transport <name>', "instead of what follows from the model's links").choices(['udp', 'tcp']))
    .addOption(real('--state <folder>', 'where durable state lives (default: .muster/MODEL)'))
    .addOption(simulated('--simulate', "run all nodes in simulated time, with the faults of the model's world"))
    .addOption(simulated('--seed <n>', 'the same seed, the same runs').argParser(wholeNumber))
    .addOption(simulated('--runs <n>', 'how many runs (default: 100)').argParser(wholeNumber))
    .addOption(simulated('--max-seconds <s>', 'begin no further run after this long').argParser(wholeNumber))
    .addOption(simulated('--operator', "the world's operator gives its signals although there is an app"))
}
