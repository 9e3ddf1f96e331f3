import { InvalidArgumentError } from 'commander'
import { json, promises, setExitCode, Verb, wholeNumber } from './verb.ts'

function daemon(verb: Verb): Verb {
  return verb
    .option('--state <folder>', 'folder for persistent state and the control socket')
    .option('--control <path>', 'path of the control socket (default: in the state folder)')
    .option('--trace <file>', 'record a trace')
    .option('--trace-limit <size>', 'keep about this much of the trace, such as 200M, in FILE and FILE.1', size)
    .option('--seed <n>', 'seed for randomised timeouts', wholeNumber)
    .option('--json', 'log JSON lines')
    .hook('preAction', () => {
      const { trace, traceLimit } = verb.opts()
      if (traceLimit !== undefined && trace === undefined) verb.error('error: --trace-limit requires --trace')
    })
}

function size(text: string): number {
  const [, digits, unit = ''] = /^([1-9]\d{0,5})([MG])$/.exec(text) ?? []
  if (digits === undefined) throw new InvalidArgumentError('Expected a size such as 200M or 2G.')
  return Number(digits) * 2 ** (unit === 'G' ? 30 : 20)
}

export const node: Verb = daemon(
  new Verb(
    'node',
    'run one node of a corosync.conf, or one member of a booth.conf',
    'muster node --config corosync.conf --id 1',
  )
    .option(
      '--config <file>',
      'the corosync.conf or booth.conf (default: /etc/corosync/corosync.conf, with state in /var/lib/muster)',
    )
    .option('--id <nodeid>', 'nodeid of this node (default: by its address, else by its host name)', wholeNumber),
)
  .option('--authkey <files...>', 'key files; the first is used for sending (default: `keyfile`, if crypto is enabled)')
  .option(
    '--metrics <[address:]port>',
    'serve a status page, and Prometheus metrics at /metrics (default address: loopback)',
  )
  .option('--watchdog <device>', 'let this device reset the machine, for stonith-watchdog-timeout')
  .option('--corosync-ipc', "serve corosync's client libraries, for Pacemaker and corosync's tools")
  .option('--views <group>', 'join this group with views (virtual synchrony)')
  .option('--view-nodes <ids>', 'nodes of that group, such as 1,2 (default: all)')
  .option('--satellites <file>', 'a satellites file, in place of the satellites section of the corosync.conf')
  .addOption(promises('manual'))
  .option('--trace-secrets', 'with --trace: also record each CIB in clear, with its passwords')
  .option(
    '--cib <file>',
    "run the resources of this CIB; for a booth.conf: the command, or a node's state folder, that receives ticket changes",
  )
  .option('--registry', 'for a booth.conf: never two owners of a ticket, if all members use this option')
  .option(
    '--floating',
    'with --registry: the member is a cluster resource, and its site keeps its tickets when it moves',
  )
  .option('--tls <folder>', 'with --registry: use mutual TLS, with ca.pem, cert.pem and key.pem from this folder')
  .option('--tls-port <port>', "TCP port for --tls on all members (default: the booth.conf's port + 1)", wholeNumber)
  .option('--replication <file>', 'for a booth.conf: what this site replicates and accepts, and its own values')
  .action(async options => {
    const { loadFrugally } = await import('../node/v8-tuning.ts')
    return setExitCode((await loadFrugally(() => import('../node/node.ts'))).run(options))
  })

export const satellite: Verb = daemon(
  new Verb(
    'satellite',
    'run a node outside the ring, attached to a parent in it',
    'muster satellite --config corosync.conf --id 101',
  )
    .requiredOption('--config <file>', 'the corosync.conf, or a satellites file')
    .option('--id <nodeid>', 'nodeid of this satellite (default: by its address, else by its host name)', wholeNumber)
    .option('--metrics <[address:]port>', 'serve Prometheus metrics at /metrics (default address: loopback)')
    .option('--resources', "run the resources that the ring's CIB places here")
    .option('--corosync-ipc', "serve corosync's client libraries, except libvotequorum"),
).action(async options => setExitCode((await import('../satellite.ts')).run(options)))

export const cluster: Verb = new Verb(
  'cluster',
  'run all nodes of a corosync.conf on loopback, inject faults, and check the traces',
  'muster cluster --config corosync.conf --seed 7',
)
  .option('--config <file>', 'the corosync.conf; required, except with --simulate')
  .option('--faults <script>', 'fault script, with lines such as `2s kill 3`')
  .option('--seed <n>', 'inject random faults from this seed', wholeNumber)
  .option('--duration <seconds>', 'how long to run', wholeNumber)
  .option('--directory <folder>', 'folder for traces and state')
  .option('--views <group>', 'add this group with views, and run one member process per node')
  .option('--cib <file>', 'run the resources of this CIB; use fence_muster as its fence agent')
  .option('--simulate', 'run in simulated time with simulated agents; without --config and --cib, random clusters')
  .option('--runs <n>', 'with --simulate: number of consecutive seeds (default: 100)', wholeNumber)
  .option('--steer', 'with --simulate: also run variants of the schedules that reach new branches of the specs')
  .option('--variant <numbers>', 'with --simulate: run this variant of the seed, as a steered search prints it')
  .option('--logs', 'with --simulate: print the logs of the last run')
  .option('--mutant <name>', 'with --simulate: run with this named mutant of the shipped specs')
  .option(...json)
  .action(async (options, verb) => {
    if (options.simulate) return setExitCode((await import('../cluster/simulate.ts')).run(options))
    if (options.config === undefined) verb.error("error: required option '--config <file>' not specified")
    for (const flag of ['runs', 'steer', 'variant', 'logs', 'mutant'])
      if (flag in options) verb.error(`error: --${flag} requires --simulate`)
    return setExitCode((await import('../cluster/cluster.ts')).run(options))
  })
