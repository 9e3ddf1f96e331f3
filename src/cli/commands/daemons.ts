import { InvalidArgumentError, Option } from 'commander'
import { satelliteNodeActions } from './configure.ts'
import { Noun } from './noun.ts'
import { satelliteActions } from './operating.ts'
import { nodeActions } from './resources.ts'
import { json, promises, setExitCode, Verb, wholeNumber } from './verb.ts'

function daemon(verb: Verb): Verb {
  return verb
    .option('--state <folder>', 'folder for persistent state and the control socket')
    .option('--control <path>', 'path of the control socket (default: in the state folder)')
    .option('--trace <file>', 'also record a full trace, with the results of each step')
    .option('--trace-limit <size>', 'keep about this much of the trace, such as 200M, in FILE and FILE.1', size)
    .addOption(
      new Option('--record <size|off>', 'the limit on the trace store in the state folder')
        .env('MUSTER_RECORD')
        .default(size('256M'), '256M')
        .argParser(text => (text === 'off' ? 0 : size(text))),
    )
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

const runNode: Verb = daemon(
  new Verb(
    'run',
    'run one node of a corosync.conf, or one member of a booth.conf',
    'muster node run --config corosync.conf --id 1',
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
  .option(
    '--views <group>',
    'serve this group with views (virtual synchrony); may be repeated',
    (group: string, earlier: readonly string[] = []) => [...earlier, group],
  )
  .option('--view-nodes <ids>', 'nodes that take part in views, such as 1,2 (default: all)')
  .option('--early-views', 'install a view before a lost member has been fenced')
  .option('--satellites <file>', 'a satellites file, in place of the satellites section of the corosync.conf')
  .addOption(promises('manual'))
  .option('--trace-secrets', 'with --trace: also record each CIB in clear, with its passwords')
  .option('--cib <file>', 'run the resources of this CIB')
  .option('--standby', 'join in standby, and take resources only after muster node online')
  .optionsGroup('For a booth.conf:')
  .addOption(
    new Option(
      '--ticket-command <command>',
      'the command that receives ticket changes (default: the installed Muster node, else crm_ticket)',
    ).conflicts('cib'),
  )
  .addOption(
    new Option('--site-state <folder>', 'write tickets to the Muster node with this state folder').conflicts([
      'cib',
      'ticketCommand',
    ]),
  )
  .addOption(
    new Option('--booth-protocol', "speak booth's own protocol, beside boothd").conflicts(['registry', 'waitForAll']),
  )
  .option('--registry', "Muster's protocol (the default), also with a state folder from booth's")
  .option('--wait-for-all', 'a member without state counts only when all sites have answered (the default)')
  .option('--floating', 'the member is a cluster resource, and its site keeps its tickets when it moves')
  .option('--plaintext', 'run without authfile and without TLS, also beyond loopback')
  .option('--tls <folder>', 'use mutual TLS, with ca.pem, cert.pem and key.pem from this folder')
  .option('--tls-port <port>', "TCP port for --tls on all members (default: the booth.conf's port + 1)", wholeNumber)
  .option('--replication <file>', 'what this site replicates and accepts, and its own values')
  .action(async options => {
    const hasTarget = (options.ticketCommand ?? options.siteState) !== undefined
    if (hasTarget && !(options.config && (await import('../../formats/input/detect.ts')).isBooth(options.config)))
      runNode.error('error: --ticket-command and --site-state need --config with a booth.conf')
    const { loadFrugally } = await import('../node/v8-tuning.ts')
    return setExitCode((await loadFrugally(() => import('../node/node.ts'))).run(options))
  })

export const node: Noun = new Noun('node', 'run a node, put one in standby, or stop them all', {
  otherwise: runNode,
  startsDaemon: true,
  actions: [runNode, ...nodeActions],
})

const runSatellite = daemon(
  new Verb(
    'run',
    'run a node outside the ring, attached to a parent in it',
    'muster satellite run --config corosync.conf --id 101',
  )
    .option(
      '--config <file>',
      'the corosync.conf, or a satellites file (default: /etc/corosync/corosync.conf, with state in /var/lib/muster)',
    )
    .option('--id <nodeid>', 'nodeid of this satellite (default: by its address, else by its host name)', wholeNumber)
    .option('--metrics <[address:]port>', 'serve Prometheus metrics at /metrics (default address: loopback)')
    .option('--resources', "run the resources that the ring's CIB places here (default: only without --config)")
    .option('--no-resources', 'serve only process groups and quorum')
    .option('--corosync-ipc', "serve corosync's client libraries, except libvotequorum"),
).action(async options => setExitCode((await import('../satellite.ts')).run(options)))

export const satellite: Noun = new Noun('satellite', 'run a node outside the ring, or choose its parent', {
  otherwise: runSatellite,
  startsDaemon: true,
  actions: [runSatellite, ...satelliteActions, ...satelliteNodeActions],
})

export const cluster: Verb = new Verb(
  'cluster',
  'run all nodes of a corosync.conf on loopback, inject faults, and check the traces',
  'muster cluster --config corosync.conf --seed 7',
)
  .option('--config <file>', 'the corosync.conf (required)')
  .option('--fault-script <file>', 'inject these faults, with lines such as `2s kill 3`')
  .option('--seed <n>', 'inject random faults from this seed', wholeNumber)
  .option('--duration <seconds>', 'how long to run', wholeNumber)
  .option('--directory <folder>', 'folder for traces and state')
  .option('--views <group>', 'add this group with views, and run one member process per node')
  .option('--cib <file>', 'run the resources of this CIB, with test agents in the place of its own')
  .option('--real-agents', "call the CIB's own agents and alerts, which act on real services and machines")
  .option(...json)
  .action(async (options, verb) => {
    // As a required option, it would hide the error for a stray operand.
    if (options.config === undefined) verb.error("error: required option '--config <file>' not specified")
    return setExitCode((await import('../cluster/cluster.ts')).run(options))
  })
