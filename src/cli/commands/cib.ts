import { Option } from 'commander'
import { forAnyChange } from './changes.ts'
import { textActions } from './configure.ts'
import { Noun } from './noun.ts'
import { state, withState } from './operating.ts'
import { json, released, setExitCode, Verb, wholeNumber } from './verb.ts'

/** `operand` is the option of `cli/resources/cib.ts` that receives the verb's operand, or `true` if it has none. */
function calling(verb: Verb, operand?: string): Verb {
  return verb.action(async () => {
    const options = { status: true, ...verb.opts(), ...(operand && { [operand]: verb.processedArgs[0] ?? true }) }
    return setExitCode(withState(options as never, (await import('../resources/cib.ts')).run, ['node']))
  })
}

function editing(verb: Verb): Verb {
  const complete = verb
    .option('--if-epoch <n>', 'refuse the change unless the CIB has this epoch', wholeNumber)
    .option('--force', 'accept agents that this node lacks, and skip the version check unless --if-epoch is given')
    .option('--message <text>', 'describe the change for the history')
  return calling(forAnyChange(complete), verb.name())
}

function exporting(verb: Verb): Verb {
  return verb
    .option('--no-status', 'export the configuration only')
    .option('--satellites-as-nodes', 'for crm_simulate, which otherwise takes satellites for lost nodes')
    .option('--epoch <n>', 'export this version from the history', wholeNumber)
}

/** Without an action, `muster cib` exports. Up to release 0.2.0, each other action was an option. */
const withoutAction = released(
  exporting(new Verb('cib', 'export the CIB')),
  ...['--history', '--replace <cib>', '--patch <patchset>', '--force', '--message <text>'],
  ...['--rollback <epoch>', '--if-epoch <n>'].map(flags => new Option(flags).argParser(wholeNumber)),
)

export const cib: Noun = new Noun('cib', 'show or change the configuration of a running cluster', {
  otherwise: calling(forAnyChange(withoutAction)),
  actions: [
    ...textActions,
    calling(
      exporting(new Verb('export', 'print the CIB as XML', 'muster cib export --no-status > cib.xml'))
        .option(...state)
        .option(...json),
    ),
    editing(
      new Verb(
        'replace <cib>',
        "replace the CIB, unless it has changed since the file's epoch; - reads standard input",
        'muster cib replace cib.xml --dry-run',
      ),
    ),
    editing(
      new Verb(
        'patch <patchset>',
        'apply the output of crm_diff, unless the CIB has changed since its source version',
        'muster cib patch change.xml',
      ),
    ),
    calling(
      new Verb('history', 'list the last changes', 'muster cib history').option(...state).option(...json),
      'history',
    ),
    editing(
      new Verb(
        'rollback',
        'restore an earlier configuration, as a new change',
        'muster cib rollback 41 --wait',
      ).argument('<epoch>', '', wholeNumber),
    ),
  ],
})

function wrapping(verb: Verb, action?: 'install' | 'remove'): Verb {
  return verb
    .option('--folder <folder>', 'where the tools are', '/usr/sbin')
    .option('--state <folder>', 'state folder of the node that the wrappers call (default: the installed one)')
    .action(async options =>
      setExitCode((await import('../tools.ts')).run({ ...options, ...(action && { [action]: true }) })),
    )
}

const listTools = wrapping(
  released(
    new Verb('list', 'show which tools are wrapped', 'muster tools list'),
    new Option('--install').conflicts('remove'),
    '--remove',
  ),
)

export const tools: Noun = new Noun('tools', "make pcs and crmsh work on Muster, by wrapping Pacemaker's tools", {
  otherwise: listTools,
  actions: [
    listTools,
    wrapping(
      new Verb('install', "put Pacemaker's tools aside, and wrappers in their place", 'muster tools install'),
      'install',
    ),
    wrapping(new Verb('remove', "restore Pacemaker's tools", 'muster tools remove'), 'remove'),
  ],
})
