import type { DaemonKind } from '../../runtime/control/state-folder.ts'
import { refuse } from '../shared/refuse.ts'
import { json, setExitCode, Verb, wholeNumber } from './verb.ts'

export const state = [
  '--state <folder>',
  'state folder of the running node (default: the only one in .muster, else the installed one)',
] as const
export const watch = ['--watch', 'keep running and print every change'] as const

export const status: Verb = new Verb(
  'status',
  'show the status of a running node',
  'muster status --state /var/lib/muster/1',
)
  .option(...state)
  .option(...json)
  .action(async options => setExitCode(withState(options, (await import('../status.ts')).run)))

export const quorum: Verb = new Verb(
  'quorum',
  'show quorum or change votes, like corosync-quorumtool',
  'muster quorum --state /var/lib/muster/1',
)
  .option(...state)
  .option(...watch)
  .option('--expected <votes>', 'set expected votes on all nodes', wholeNumber)
  .option('--votes <votes>', 'set the votes of a node', wholeNumber)
  .option('--node <nodeid>', 'the node for --votes (default: the local node)', wholeNumber)
  .option('--cancel-wait-for-all', 'cancel wait_for_all on all nodes')
  .option(...json)
  .action(async options => setExitCode(withState(options, (await import('../quorum.ts')).run)))

export const satellites: Verb = new Verb(
  'satellites <action> [operands...]',
  'manage the parents of satellites: list, move, drain, undrain, rebalance',
  'muster satellites list',
  'muster satellites move compute1 op2',
  'muster satellites drain op1',
)
  .option(...state)
  .option('--timeout <seconds>', 'how long to wait for the satellites that move (default: 60)', wholeNumber)
  .option(...json)
  .action(async (action, operands, options) =>
    setExitCode(
      withState(options, async all => (await import('../satellites.ts')).run(action, operands, all), ['node']),
    ),
  )

export const reload: Verb = new Verb(
  'reload',
  'reload the corosync.conf and keys of a running node',
  'muster reload --state /var/lib/muster/1',
)
  .option(...state)
  .action(async options => setExitCode(withState(options, (await import('../reload.ts')).run)))

/** Fills in the default of `--state`. */
export async function withState<T extends { readonly state: string }>(
  options: T & { readonly state?: string },
  run: (options: T) => Promise<number>,
  kinds: readonly DaemonKind[] = ['node', 'ticket'],
): Promise<number> {
  if (options.state !== undefined) return run(options)
  const found = (await import('../../runtime/control/state-folder.ts')).stateFolder(kinds)
  return 'state' in found ? run({ ...options, ...found }) : refuse(found.wrong)
}
