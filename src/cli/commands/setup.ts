import { Option } from 'commander'
import { refusingRepeats, setExitCode, Verb } from './verb.ts'

export const setup: Verb = refusingRepeats(
  new Verb(
    'setup [name=address...]',
    'write the corosync.conf, key and first CIB of a new cluster, or add or remove a node',
    'muster setup alpha=192.0.2.1 beta=192.0.2.2 gamma=192.0.2.3',
    'muster setup --name shop alpha=192.0.2.1,198.51.100.1 beta=192.0.2.2,198.51.100.2',
    'muster setup --add delta=192.0.2.4',
  )
    .addOption(new Option('--name <name>', 'name of the new cluster (default: muster)').conflicts(['add', 'remove']))
    .addOption(new Option('--add <name=address>', 'add this node to the files').conflicts('remove'))
    .option('--remove <name>', 'remove this node from the files')
    .option('--root <folder>', 'use etc/corosync and etc/muster below this folder', '/')
    .option(
      '--force',
      "replace existing files, keeping numbered backups; change the nodes despite the check's findings",
    )
    .option('--dry-run', 'print and check the files, and write nothing'),
).action(async (nodes, options) => setExitCode((await import('../setup/setup.ts')).run(nodes, options)))
