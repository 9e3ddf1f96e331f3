import { Option } from 'commander'
import { forAnyChange } from './changes.ts'
import { Noun } from './noun.ts'
import { calling, onNode } from './on-node.ts'
import { state } from './operating.ts'
import { json, Verb, wholeNumber } from './verb.ts'

/* The commands that show and change the configuration without XML. */

const text = () => import('../resources/configure/text.ts')
const objects = () => import('../resources/configure/objects.ts')
const satellites = () => import('../resources/configure/satellites.ts')
const listings = () => import('../resources/configure/listings.ts')

function query(verb: Verb): Verb {
  return verb.option(...state).option(...json)
}

function change(name: keyof Awaited<ReturnType<typeof objects>>, verb: Verb): Verb {
  return onNode(forAnyChange(verb), objects, name)
}

const force = [
  '--force',
  'accept names that look mistyped, missing parameters, and agents that this node lacks',
] as const
const noStop = ['--no-stop', 'delete unmanaged and blocked resources too, and do not wait for any stop'] as const
const unbinding = ['--allow-delete', 'let a resource run without its ticket, without asking'] as const
const showSecrets = ['--show-secrets', 'do not mask passwords'] as const
const score = ['--score <score>', 'an integer, INFINITY or -INFINITY (default: INFINITY)'] as const
const id = ['--id <id>', 'its name (default: made from the operands)'] as const

function applying(name: 'apply' | 'edit', verb: Verb): Verb {
  const complete = verb
    .option('--allow-delete', 'delete what the text lacks without asking')
    .option(...noStop)
    .option(...force)
    .option('--message <text>', 'describe the change for the history')
  return onNode(forAnyChange(complete), text, name)
}

export const textActions: readonly Verb[] = [
  onNode(
    query(
      new Verb('show', "print the configuration in crmsh's syntax", 'muster cib show > cluster.crm')
        .option(...showSecrets)
        .option('--epoch <n>', 'print this version from the history', wholeNumber),
    ),
    text,
    'show',
  ),
  onNode(
    query(
      new Verb(
        'diff <file>',
        'print what apply would change, and exit 1 if there is any change',
        'muster cib diff cluster.crm',
      ).option(...showSecrets),
    ),
    text,
    'diff',
  ),
  applying(
    'apply',
    new Verb(
      'apply <file>',
      'make this text the configuration, keeping standby, moves and bans; - reads standard input',
      'muster cib apply cluster.crm --dry-run',
    ),
  ),
  applying(
    'edit',
    new Verb('edit', 'open the text in $VISUAL or $EDITOR, and apply it', 'muster cib edit --wait').option(
      ...showSecrets,
    ),
  ),
]

export const satelliteNodeActions: readonly Verb[] = [
  onNode(
    forAnyChange(
      new Verb(
        'add <satellite>',
        'make it a node of the CIB, which runs resources',
        'muster satellite add compute1 --wait',
      ),
    ),
    satellites,
    'add',
  ),
  onNode(
    forAnyChange(
      new Verb('remove <satellite>', 'delete a stopped or fenced one from the CIB', 'muster satellite remove compute1'),
    ),
    satellites,
    'remove',
  ),
]

export const resourceActions: readonly Verb[] = [
  change(
    'create',
    new Verb(
      'create <id> <agent> [name=value...]',
      'create a resource; meta and op may follow its parameters',
      'muster resource create address IPaddr2 ip=192.0.2.100 --group site',
      'muster resource create web systemd:nginx op monitor interval=10s meta migration-threshold=3',
    )
      .option('--group <group>', 'append it to this group, which is created if necessary')
      .option('--disabled', 'keep it stopped until it is enabled')
      .option(...force),
  ),
  change(
    'remove',
    new Verb(
      'delete <resource...>',
      'delete it with its members and constraints, and wait until it has stopped',
      'muster resource delete web',
    ).option(...noStop),
  ),
  change(
    'group',
    new Verb(
      'group <group> <resource...>',
      'append resources to a new or existing group',
      'muster resource group site address web',
    ),
  ),
  change(
    'ungroup',
    new Verb(
      'ungroup <group>',
      'delete a group and its constraints, but keep its members',
      'muster resource ungroup site',
    ).option(...unbinding),
  ),
  change(
    'clone',
    new Verb(
      'clone <resource> [name=value...]',
      'run it on several nodes, with these meta-attributes',
      'muster resource clone disk --promotable notify=true',
    )
      .option('--promotable', 'promote one of the instances')
      .option('--id <id>', 'the name of the clone (default: RESOURCE-clone)')
      .option(...force),
  ),
  change(
    'unclone',
    new Verb(
      'unclone <resource>',
      'delete a clone and its constraints, but keep the resource',
      'muster resource unclone ping',
    ).option(...unbinding),
  ),
]

export const deviceActions: readonly Verb[] = [
  onNode(query(new Verb('list', 'list the fence devices and levels', 'muster fence list')), listings, 'devices'),
  change(
    'createDevice',
    new Verb(
      'create <id> <fence-agent> [name=value...]',
      'create a fence device',
      'muster fence create fence-beta fence_ipmilan ip=203.0.113.2 username=fence password=secret pcmk_host_list=beta',
    ).option(...force),
  ),
  change(
    'removeDevices',
    new Verb(
      'delete <device...>',
      'delete a fence device, and the levels that use it',
      'muster fence delete fence-beta',
    ).option(...noStop),
  ),
  change(
    'createLevel',
    new Verb(
      'create-level <node> <level> <device...>',
      'create a fencing level from 1 to 9, all of whose devices must succeed',
      'muster fence create-level beta 2 left-supply right-supply',
    ),
  ),
  change(
    'removeLevel',
    new Verb('delete-level <node> <level>', 'delete a fencing level', 'muster fence delete-level beta 2'),
  ),
]

export const listProperties: Verb = onNode(
  query(new Verb('list', 'list the properties that are set', 'muster property list')),
  listings,
  'properties',
)

const listConstraints = onNode(
  query(new Verb('list', 'list the constraints, including moves and bans', 'muster constraint list')),
  listings,
  'constraints',
)

export const constraint: Noun = new Noun('constraint', 'list, create and delete constraints', {
  otherwise: listConstraints,
  actions: [
    listConstraints,
    change(
      'location',
      new Verb(
        'location <resource> <node>',
        'prefer this node, or avoid it with a negative score',
        'muster constraint location site alpha --score 50',
      )
        .option(...score)
        .option(...id)
        .option(...force),
    ),
    change(
      'colocation',
      new Verb(
        'colocation <resource> <with-resource>',
        'run the first where the second runs; each may end in :ROLE',
        'muster constraint colocation site disk-clone:Promoted',
      )
        .option(...score)
        .option(...id),
    ),
    change(
      'order',
      new Verb(
        'order <first-resource> <then-resource>',
        'start the second after the first; each may end in :ACTION',
        'muster constraint order disk-clone:promote site',
      )
        .addOption(
          new Option('--kind <kind>', 'how strict it is')
            .choices(['Mandatory', 'Optional', 'Serialize'])
            .default('Mandatory'),
        )
        .option(...id),
    ),
    change(
      'ticket',
      new Verb(
        'ticket <resource> <ticket>',
        'run it, or its :ROLE, only while this site has the ticket',
        'muster constraint ticket site shop --loss-policy fence',
      )
        .addOption(
          new Option('--loss-policy <policy>', 'what happens when the ticket is lost (default: stop)').choices([
            'stop',
            'demote',
            'fence',
            'freeze',
          ]),
        )
        .option(...id),
    ),
    change(
      'unconstrain',
      new Verb('delete <constraint...>', 'delete constraints', 'muster constraint delete site-prefers-alpha').option(
        ...unbinding,
      ),
    ),
  ],
})

export const agent: Noun = new Noun('agent', 'list and describe agents, and configure alert agents', {
  actions: [
    calling(
      query(
        new Verb(
          'list [text]',
          'list the installed agents, or those with this text in their name',
          'muster agent list fence',
        ),
      ),
      async () => (await listings()).agents,
    ),
    calling(
      query(
        new Verb('describe <agent>', 'show its parameters and suggested timeouts', 'muster agent describe IPaddr2'),
      ),
      async () => (await listings()).describe,
    ),
    change(
      'createAlert',
      new Verb(
        'create-alert <id> <path> [settings...]',
        "call this program at each event; the settings have crmsh's syntax",
        'muster agent create-alert log /usr/local/bin/alert_file.sh to /var/log/cluster-alerts',
      ).option(...force),
    ),
    onNode(
      query(
        new Verb('test-alert <id>', 'call it on this node, once for each recipient', 'muster agent test-alert log'),
      ),
      objects,
      'testAlert',
    ),
    change('removeAlert', new Verb('delete-alert <id>', 'delete an alert', 'muster agent delete-alert log')),
  ],
})

export const names: Verb = calling(
  new Verb('names <kind>', 'list names, for the completion scripts').option(...state),
  async () => (await listings()).names,
)
