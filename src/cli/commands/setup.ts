import { Noun } from './noun.ts'
import { json, refusingRepeats, setExitCode, Verb } from './verb.ts'

function calling(name: 'create' | 'add' | 'remove' | 'changeKey', verb: Verb): Verb {
  const complete = verb
    .option('--root <folder>', 'use etc/corosync and etc/muster below this folder', '/')
    .option(
      '--force',
      "replace existing files, keeping numbered backups; change the nodes despite the check's findings",
    )
    .option('--dry-run', 'print and check the files, and write nothing')
    .option(...json)
  return refusingRepeats(complete).action(async () =>
    setExitCode((await import('../setup/setup.ts'))[name](verb.processedArgs[0] as never, verb.opts())),
  )
}

const create = calling(
  'create',
  new Verb(
    'create [name=address...]',
    'write the corosync.conf, key and first CIB of a new cluster',
    'muster setup create alpha=192.0.2.1 beta=192.0.2.2 gamma=192.0.2.3',
    'muster setup create --name shop alpha=192.0.2.1,198.51.100.1 beta=192.0.2.2,198.51.100.2',
  ).option('--name <name>', 'name of the cluster (default: muster)'),
)

export const setup: Noun = new Noun('setup', 'write the files of a new cluster, or change its nodes or its key', {
  otherwise: create,
  actions: [
    create,
    calling(
      'add',
      new Verb(
        'add <name=address>',
        'add a node to the files',
        'muster setup add delta=192.0.2.4',
        'muster setup add --satellite compute1=192.0.2.101',
      ).option('--satellite', 'add it as a satellite, outside the ring'),
    ),
    calling(
      'remove',
      new Verb('remove <name>', 'remove a node or a satellite from the files', 'muster setup remove delta'),
    ),
    calling('changeKey', new Verb('key', "replace the ring's key", 'muster setup key')),
  ],
})
