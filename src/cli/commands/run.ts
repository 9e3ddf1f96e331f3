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

/** Adds the options that a real node and a simulation share. */
export function runOptions(verb: Verb, duration: string): Verb {
  return verb
    .option('--app <module>', 'JavaScript module that exports any of app, codec, externs, machines, migrate, beforeRun')
    .option('--trace <file>', 'record a trace')
    .option('--duration <seconds>', duration, seconds)
    .option(...spec)
}

export const run: Verb = runOptions(
  new Verb('run <model>', 'run one node of a model on real sockets', 'muster run Lock --node 1'),
  'stop after this long',
)
  .option('--json', 'log JSON lines')
  .option('--node <id>', 'which node of the model to run', wholeNumber)
  .option(
    '--signal <signal>',
    'signal to deliver at startup, as on stdin: Put(n: 1), or JSON; may be repeated',
    repeated,
  )
  .option('--address <id=host[:port]>', 'address of a node (default: 127.0.0.1); may be repeated', addresses)
  .option('--port <base>', 'node N listens on this port plus N (default: 7400)', wholeNumber)
  .option('--listen <host[:port]>', 'bind to this address instead of its own')
  .addOption(
    new Option('--transport <name>', "override the transport implied by the model's links").choices(['udp', 'tcp']),
  )
  .option(
    '--authkey <file>',
    'key file; may be repeated, and the first is used for sending (default beyond loopback: .muster/authkey)',
    repeated,
  )
  .option('--plaintext', 'use no key, also beyond loopback')
  .option('--state <folder>', 'folder for persistent state (default: .muster/MODEL)')
  .action(async (model, options) => setExitCode((await import('../run/run.ts')).run(model, options)))
