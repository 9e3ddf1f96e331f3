import { forAnyChange, refusingIdleTimeout, timeout } from './changes.ts'
import { deviceActions, listProperties, resourceActions } from './configure.ts'
import { Noun } from './noun.ts'
import { onNode } from './on-node.ts'
import { state, watch } from './operating.ts'
import { json, Verb } from './verb.ts'

/* The commands for resources, nodes, properties and fencing. */

const operations = () => import('../resources/operations.ts')
const reports = () => import('../resources/status.ts')

function change(name: keyof Awaited<ReturnType<typeof operations>>, verb: Verb): Verb {
  return onNode(refusingIdleTimeout(forAnyChange(verb)), operations, name)
}

function placing(verb: Verb): Verb {
  return verb
    .option('--promoted', 'only the promoted role')
    .option('--lifetime <duration>', 'end after this duration, such as 30m, 2h or P1D')
}

const force = ['--force', 'set a name or value that looks mistyped'] as const

const status = onNode(
  refusingIdleTimeout(
    new Verb('status', 'show nodes, resources and failures', 'muster resource status --watch')
      .option(...watch)
      .option('--wait', 'first wait until the cluster is idle')
      .option(...timeout)
      .option(...state)
      .option(...json),
  ),
  reports,
  'status',
)

export const resource: Noun = new Noun('resource', 'show, create, move and change the resources of a running cluster', {
  otherwise: status,
  actions: [
    status,
    change(
      'move',
      placing(
        new Verb(
          'move <resource> [node]',
          'move it to this node, or away from where it is',
          'muster resource move web beta --dry-run',
        ),
      ),
    ),
    change(
      'ban',
      placing(
        new Verb(
          'ban <resource> [node]',
          'keep it off this node, or off where it is',
          'muster resource ban web alpha --lifetime 30m',
        ),
      ),
    ),
    change(
      'clear',
      new Verb('clear <resource> [node]', 'remove the constraints of move and ban', 'muster resource clear web'),
    ),
    change('enable', new Verb('enable <resource>', 'allow it to run', 'muster resource enable web --wait')),
    change(
      'disable',
      new Verb('disable <resource>', 'stop it, and keep it stopped', 'muster resource disable web --wait'),
    ),
    onNode(
      forAnyChange(
        new Verb('restart <resource> [node]', 'stop and start it, and wait for that', 'muster resource restart web'),
      ),
      operations,
      'restart',
    ),
    change(
      'setParameters',
      new Verb(
        'set <resource> <name=value...>',
        'set its parameters; name= deletes one',
        'muster resource set address ip=192.0.2.7 --wait',
      ).option(...force),
    ),
    change(
      'setMeta',
      new Verb(
        'meta <resource> <name=value...>',
        'set its meta-attributes; name= deletes one',
        'muster resource meta web migration-threshold=3',
      ).option(...force),
    ),
    change(
      'cleanup',
      new Verb(
        'cleanup [resource] [node]',
        'clear its fail counts and probe it again (default: all that have failed)',
        'muster resource cleanup web',
      ).option('--node <node>', 'only on this node, for a cleanup that names no resource'),
    ),
    change(
      'confirmRole',
      new Verb(
        'confirm <resource> <node> <role>',
        'declare it stopped or unpromoted there; if it is not, it runs twice',
        'muster resource confirm db alpha stopped',
      ),
    ),
    ...resourceActions,
  ],
})

/** The actions of `muster node` that change a running cluster. */
export const nodeActions: readonly Verb[] = [
  change(
    'standby',
    new Verb('standby <node>', 'move its resources away, also across restarts', 'muster node standby beta --wait'),
  ),
  change('online', new Verb('online <node>', 'take it out of standby', 'muster node online beta')),
  onNode(
    forAnyChange(
      new Verb('stop-all', 'stop all resources without a failover, and then all ring nodes', 'muster node stop-all'),
    ).hook('preAction', verb => void verb.setOptionValue('wait', false)),
    operations,
    'stopAll',
  ),
  change(
    'setAttributes',
    new Verb(
      'attribute <node> <name=value...>',
      'set its attributes; name= deletes one',
      'muster node attribute beta rack=2',
    )
      .option('--transient', 'only until the node leaves the cluster')
      .option(...force),
  ),
]

export const property: Noun = new Noun('property', 'list or change the properties of a running cluster', {
  actions: [
    listProperties,
    change(
      'setProperties',
      new Verb(
        'set <name=value...>',
        'set cluster properties; name= deletes one',
        'muster property set no-quorum-policy=freeze',
      ).option(...force),
    ),
  ],
})

function maintenanceAction(mode: 'on' | 'off', about: string): Verb {
  const verb = new Verb(mode, about, `muster maintenance ${mode}`, `muster maintenance ${mode} --resource web`)
    .option('--node <node>', 'only the resources on this node')
    .option('--resource <resource>', 'only this resource')
  return change(mode === 'on' ? 'beginMaintenance' : 'endMaintenance', verb)
}

export const maintenance: Noun = new Noun('maintenance', 'stop or resume the management of resources', {
  actions: [
    maintenanceAction('on', 'leave resources as they are, and do not monitor them'),
    maintenanceAction('off', 'manage resources again'),
  ],
})

export const fence: Noun = new Noun('fence', 'fence or unfence a node, and configure fence devices', {
  actions: [
    change('reboot', new Verb('reboot <node>', 'reboot the node with its fence device', 'muster fence reboot beta')),
    change('powerOff', new Verb('off <node>', 'power the node off with its fence device', 'muster fence off beta')),
    change(
      'unfence',
      new Verb('on <node>', 'unfence the node: restore its power and its access to storage', 'muster fence on beta'),
    ),
    change(
      'confirmFenced',
      new Verb(
        'confirm <node>',
        'declare that a lost node is off; if it is not, resources run twice',
        'muster fence confirm beta',
      ),
    ),
    onNode(
      new Verb('history', 'list completed, failed and pending fencing', 'muster fence history')
        .option(...state)
        .option(...json),
      reports,
      'fenceHistory',
    ),
    ...deviceActions,
  ],
})
