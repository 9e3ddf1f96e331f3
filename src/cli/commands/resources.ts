import { InvalidArgumentError, Option } from 'commander'
import { state, watch, withState } from './operating.ts'
import { json, refusingRepeats, setExitCode, Verb, wholeNumber } from './verb.ts'

function seconds(text: string): number {
  const value = wholeNumber(text)
  if (value < 1 || value > 86_400) throw new InvalidArgumentError('Expected 1 to 86400 seconds.')
  return value
}

function forAnyChange(verb: Verb): Verb {
  const complete = verb
    .optionsGroup('With any change:')
    .option('--dry-run', 'change nothing; print what would stop or move, and which faults would no longer be survived')
    .option('--wait', 'wait until the cluster is idle; exit 3 if the change did not have its effect')
    .option('--timeout <seconds>', 'how long to wait (default: 600)', seconds)
  return refusingRepeats(complete)
}

export const resources: Verb = forAnyChange(
  new Verb(
    'resources [name=value...]',
    'show or manage the resources of a running cluster',
    'muster resources --watch',
    'muster resources --move web --node beta --dry-run',
    'muster resources --set address ip=192.0.2.7 --wait',
  )
    .option(...state)
    .option(...watch)
    .option(...json)
    .optionsGroup('For a resource, group or clone:')
    .option('--move <resource>', 'move it to --node, or away from where it is')
    .option('--ban <resource>', 'keep it off --node, or off where it is')
    .option('--clear <resource>', 'remove the constraints of --move and --ban')
    .option('--enable <resource>', 'allow it to run')
    .option('--disable <resource>', 'stop it, and keep it stopped')
    .option('--restart <resource>', 'stop and start it, and wait for that')
    .option('--set <resource>', 'set its parameters to name=value; name= deletes one')
    .option('--meta <resource>', 'set its meta-attributes likewise')
    .option('--cleanup [resource]', 'clear its fail counts and probe it again (default: all that have failed)')
    .option('--node <node>', 'the node for --move, --ban, --clear, --restart, --cleanup or --maintenance')
    .option('--promoted', 'move or ban only the promoted role')
    .option('--lifetime <duration>', 'end the move or ban after this duration of ISO 8601, such as PT30M or P1D')
    .optionsGroup('For nodes and the cluster:')
    .option('--standby <node>', 'put the node in standby, also across restarts')
    .option('--online <node>', 'take the node out of standby')
    .addOption(
      new Option('--maintenance <mode>', 'leave resources as they are: all, those of --node, or --resource').choices([
        'on',
        'off',
      ]),
    )
    .option('--resource <resource>', 'the resource for --maintenance')
    .option('--attribute <node>', 'set its attributes to name=value; name= deletes one')
    .option('--transient', 'with --attribute: only until the node leaves the cluster')
    .option('--property', 'set cluster properties likewise')
    .option('--force', 'with --meta, --attribute or --property: set a name or value that looks mistyped')
    .option('--replace <cib>', "replace the cluster's CIB, without the version check of muster cib")
    .optionsGroup('Fencing:')
    .option('--fence <node>', 'reboot the node with its fence device')
    .option('--off', 'with --fence: power it off instead')
    .option('--confirm-fenced <node>', 'declare that a lost node is off; if it is not, resources run twice')
    .option('--fence-history', 'list completed, failed and pending fencing'),
).action(async (pairs, options) => {
  const { run } = await import('../resources/resources.ts')
  return setExitCode(withState(options, given => run(given, pairs), ['node']))
})

export const cib: Verb = forAnyChange(
  new Verb(
    'cib',
    'export or change the CIB of a running cluster',
    'muster cib > cib.xml',
    'muster cib --replace cib.xml --dry-run',
    'muster cib --rollback 41 --wait',
  )
    .option(...state)
    .option('--no-status', 'export the configuration only')
    .option('--epoch <n>', 'export this version from the history', wholeNumber)
    .option('--history', 'list the last changes')
    .option(...json)
    .optionsGroup('Changes:')
    .option('--replace <cib>', "replace the CIB, unless it has changed since the file's epoch; - reads standard input")
    .option('--patch <patchset>', 'apply the output of crm_diff, unless the CIB has changed since its source version')
    .option('--rollback <epoch>', 'restore the configuration of this epoch, as a new change', wholeNumber)
    .option('--if-epoch <n>', 'refuse the change unless the CIB has this epoch', wholeNumber)
    .option('--force', 'accept agents that this node lacks, and skip the version check unless --if-epoch is given')
    .option('--message <text>', 'describe the change for the history'),
).action(async options => setExitCode(withState(options, (await import('../resources/cib.ts')).run, ['node'])))

export const tools: Verb = new Verb(
  'tools',
  "make pcs and crmsh work on Muster, by wrapping Pacemaker's tools",
  'muster tools --install',
  'muster tools --remove',
)
  .addOption(new Option('--install', "put Pacemaker's tools aside, and wrappers in their place").conflicts('remove'))
  .option('--remove', "restore Pacemaker's tools")
  .option('--folder <folder>', 'where the tools are', '/usr/sbin')
  .option('--state <folder>', 'state folder of the node that the wrappers call (default: the installed one)')
  .action(async options => setExitCode((await import('../tools.ts')).run(options)))
