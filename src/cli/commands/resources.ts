import { Option } from 'commander'
import type { ResourcesOptions } from '../resources/resources.ts'
import { forAnyChange, timeout } from './changes.ts'
import { deviceActions, listProperties, resourceActions } from './configure.ts'
import { Noun } from './noun.ts'
import { state, watch, withState } from './operating.ts'
import { json, released, setExitCode, Verb } from './verb.ts'

/* The commands for resources, nodes, properties and fencing. Each is translated into the options of `cli/resources/resources.ts`. */

type Request = Omit<ResourcesOptions, 'state'>
type Translate = (...operands: never[]) => Request

/** Operands of the form `name=value` are the last ones, and are passed on as they are. */
function calling(verb: Verb, translate: Translate): Verb {
  return verb.action(async () => {
    const { run } = await import('../resources/resources.ts')
    const request = Object.entries(translate(...(verb.processedArgs as never[]))).filter(([, one]) => one !== undefined)
    const options = { ...verb.opts(), ...Object.fromEntries(request) } as ResourcesOptions
    const pairs = verb.processedArgs.find(Array.isArray)
    const command = verb.parent instanceof Noun ? verb.parent.name() : verb.name()
    return setExitCode(withState(options, given => run(given, pairs, command), ['node']))
  })
}

function change(verb: Verb, translate: Translate): Verb {
  return calling(forAnyChange(verb), translate)
}

function placing(verb: Verb): Verb {
  return verb
    .option('--promoted', 'only the promoted role')
    .option('--lifetime <duration>', 'end after this duration of ISO 8601, such as PT30M or P1D')
}

const force = ['--force', 'set a name or value that looks mistyped'] as const

const status = calling(
  new Verb('status', 'show nodes, resources and failures', 'muster resource status --watch')
    .option(...watch)
    .option('--wait', 'first wait until the cluster is idle')
    .option(...timeout)
    .option(...state)
    .option(...json),
  () => ({}),
)

export const resource: Noun = new Noun('resource', 'show, create, move and change the resources of a running cluster', {
  otherwise: status,
  actions: [
    status,
    change(
      placing(
        new Verb(
          'move <resource> [node]',
          'move it to this node, or away from where it is',
          'muster resource move web beta --dry-run',
        ),
      ),
      (move: string, node: string) => ({ move, node }),
    ),
    change(
      placing(
        new Verb(
          'ban <resource> [node]',
          'keep it off this node, or off where it is',
          'muster resource ban web alpha --lifetime PT30M',
        ),
      ),
      (ban: string, node: string) => ({ ban, node }),
    ),
    change(
      new Verb('clear <resource> [node]', 'remove the constraints of move and ban', 'muster resource clear web'),
      (clear: string, node: string) => ({ clear, node }),
    ),
    change(new Verb('enable <resource>', 'allow it to run', 'muster resource enable web --wait'), (enable: string) => ({
      enable,
    })),
    change(
      new Verb('disable <resource>', 'stop it, and keep it stopped', 'muster resource disable web --wait'),
      (disable: string) => ({ disable }),
    ),
    change(
      new Verb('restart <resource> [node]', 'stop and start it, and wait for that', 'muster resource restart web'),
      (restart: string, node: string) => ({ restart, node }),
    ),
    change(
      new Verb(
        'set <resource> <name=value...>',
        'set its parameters; name= deletes one',
        'muster resource set address ip=192.0.2.7 --wait',
      ),
      (set: string) => ({ set }),
    ),
    change(
      new Verb(
        'meta <resource> <name=value...>',
        'set its meta-attributes; name= deletes one',
        'muster resource meta web migration-threshold=3',
      ).option(...force),
      (meta: string) => ({ meta }),
    ),
    change(
      new Verb(
        'cleanup [resource] [node]',
        'clear its fail counts and probe it again (default: all that have failed)',
        'muster resource cleanup web',
      ).option('--node <node>', 'only on this node, for a cleanup that names no resource'),
      (cleanup: string | undefined, node: string) => ({ cleanup: cleanup ?? true, node }),
    ),
    change(
      new Verb(
        'confirm <resource> <node> <role>',
        'declare it stopped or unpromoted there; if it is not, it runs twice',
        'muster resource confirm db alpha stopped',
      ),
      (confirm: string, node: string, role: string) => ({ confirm, node, role }),
    ),
    ...resourceActions,
  ],
})

/** The actions of `muster node` that change a running cluster. */
export const nodeActions: readonly Verb[] = [
  change(
    new Verb('standby <node>', 'move its resources away, also across restarts', 'muster node standby beta --wait'),
    (standby: string) => ({ standby }),
  ),
  change(
    new Verb('online <node>', 'take it out of standby', 'muster node online beta').alias('unstandby'),
    (online: string) => ({ online }),
  ),
  change(
    new Verb(
      'attribute <node> <name=value...>',
      'set its attributes; name= deletes one',
      'muster node attribute beta rack=2',
    )
      .option('--transient', 'only until the node leaves the cluster')
      .option(...force),
    (attribute: string) => ({ attribute }),
  ),
]

export const property: Noun = new Noun('property', 'list or change the properties of a running cluster', {
  actions: [
    listProperties,
    change(
      new Verb(
        'set <name=value...>',
        'set cluster properties; name= deletes one',
        'muster property set no-quorum-policy=freeze',
      ).option(...force),
      () => ({ property: true }),
    ),
  ],
})

function maintenanceAction(mode: 'on' | 'off', about: string): Verb {
  const verb = new Verb(mode, about, `muster maintenance ${mode}`, `muster maintenance ${mode} --resource web`)
    .option('--node <node>', 'only the resources on this node')
    .option('--resource <resource>', 'only this resource')
  return change(verb, () => ({ maintenance: mode }))
}

export const maintenance: Noun = new Noun('maintenance', 'stop or resume the management of resources', {
  actions: [
    maintenanceAction('on', 'leave resources as they are, and do not monitor them'),
    maintenanceAction('off', 'manage resources again'),
  ],
})

export const fence: Noun = new Noun('fence', 'fence or unfence a node, and configure fence devices', {
  actions: [
    change(
      new Verb('reboot <node>', 'reboot the node with its fence device', 'muster fence reboot beta'),
      (fence: string) => ({ fence }),
    ),
    change(
      new Verb('off <node>', 'power the node off with its fence device', 'muster fence off beta'),
      (fence: string) => ({
        fence,
        off: true,
      }),
    ),
    change(
      new Verb('on <node>', 'unfence the node: restore its power and its access to storage', 'muster fence on beta'),
      (unfence: string) => ({ unfence }),
    ),
    change(
      new Verb(
        'confirm <node>',
        'declare that a lost node is off; if it is not, resources run twice',
        'muster fence confirm beta',
      ),
      (confirmFenced: string) => ({ confirmFenced }),
    ),
    calling(
      new Verb('history', 'list completed, failed and pending fencing', 'muster fence history')
        .option(...state)
        .option(...json),
      () => ({ fenceHistory: true }),
    ),
    ...deviceActions,
  ],
})

/** The form of releases up to 0.2.0, in which each action is an option. */
export const resources: Verb = change(
  released(
    new Verb('resources [name=value...]', 'the earlier form of resource, node, property, maintenance and fence'),
    ...['move', 'ban', 'clear', 'enable', 'disable', 'restart', 'set', 'meta', 'resource'].map(
      one => `--${one} <resource>`,
    ),
    ...['node', 'standby', 'online', 'attribute', 'fence', 'confirm-fenced'].map(one => `--${one} <node>`),
    ...['--watch', '--promoted', '--transient', '--property', '--force', '--off', '--fence-history'],
    ...['--cleanup [resource]', '--lifetime <duration>', '--replace <cib>'],
    new Option('--maintenance <mode>').choices(['on', 'off']),
  ),
  () => ({}),
)
