import { forAnyChange, refusingIdleTimeout } from './changes.ts'
import { textActions } from './configure.ts'
import { Noun } from './noun.ts'
import { onNode } from './on-node.ts'
import { state } from './operating.ts'
import { json, setExitCode, Verb, wholeNumber } from './verb.ts'

const xml = () => import('../resources/cib.ts')

function editing(name: 'replace' | 'patch' | 'rollback', verb: Verb): Verb {
  const complete = verb
    .option('--if-epoch <n>', 'refuse the change unless the CIB has this epoch', wholeNumber)
    .option('--force', 'accept unknown agents and parameters, and skip the version check unless --if-epoch is given')
    .option('--no-stop', 'delete unmanaged and blocked resources too')
    .option('--allow-delete', 'delete what the new configuration lacks without asking')
    .option('--message <text>', 'describe the change for the history')
  return onNode(refusingIdleTimeout(forAnyChange(complete)), xml, name)
}

export const cib: Noun = new Noun('cib', 'show or change the configuration of a running cluster', {
  actions: [
    ...textActions,
    onNode(
      new Verb('export', 'print the CIB as XML', 'muster cib export --no-status > cib.xml')
        .option('--no-status', 'export the configuration only')
        .option('--satellites-as-nodes', 'for crm_simulate, which otherwise takes satellites for lost nodes')
        .option('--epoch <n>', 'export this version from the history', wholeNumber)
        .option(...state)
        .option(...json),
      xml,
      'exportCib',
    ),
    editing(
      'replace',
      new Verb(
        'replace <cib>',
        "replace the CIB, unless it has changed since the file's epoch; - reads standard input",
        'muster cib replace cib.xml --dry-run',
      ),
    ),
    editing(
      'patch',
      new Verb(
        'patch <patchset>',
        'apply the output of crm_diff, unless the CIB has changed since its source version',
        'muster cib patch change.xml',
      ),
    ),
    onNode(
      new Verb('history', 'list the last changes', 'muster cib history').option(...state).option(...json),
      xml,
      'showHistory',
    ),
    editing(
      'rollback',
      new Verb(
        'rollback',
        'restore an earlier configuration, as a new change',
        'muster cib rollback 41 --wait',
      ).argument('<epoch>', '', wholeNumber),
    ),
  ],
})

function wrapping(name: 'list' | 'install' | 'remove', verb: Verb): Verb {
  return verb
    .option('--folder <folder>', 'where the tools are', '/usr/sbin')
    .option('--state <folder>', 'state folder of the node that the wrappers call (default: the installed one)')
    .option(...json)
    .action(async options => setExitCode((await import('../tools.ts'))[name](options)))
}

const listTools = wrapping('list', new Verb('list', 'show which tools are wrapped', 'muster tools list'))

export const tools: Noun = new Noun('tools', "make pcs and crmsh work on Muster, by wrapping Pacemaker's tools", {
  otherwise: listTools,
  actions: [
    listTools,
    wrapping(
      'install',
      new Verb('install', "put Pacemaker's tools aside, and wrappers in their place", 'muster tools install'),
    ),
    wrapping('remove', new Verb('remove', "restore Pacemaker's tools", 'muster tools remove')),
  ],
})
