import { Option } from 'commander'
import { setExitCode, Verb } from './verb.ts'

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
