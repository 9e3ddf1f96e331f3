import type { DaemonKind } from '../../runtime/control/state-folder.ts'
import { refuse } from '../shared/refuse.ts'
import { Noun } from './noun.ts'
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

type Run = (options: never, ...operands: never[]) => Promise<number>

/** Lets a verb call the function `name` of a module, with its options and operands, for a daemon of one of these kinds. */
function withDaemon<Name extends string>(
  verb: Verb,
  load: () => Promise<Record<NoInfer<Name>, Run>>,
  name: Name,
  kinds?: readonly DaemonKind[],
): Verb {
  return verb
    .option(...state)
    .option(...json)
    .action(async () => {
      const run = (await load())[name]
      const operands = verb.processedArgs as never[]
      return setExitCode(
        withState(verb.opts<{ state: string }>(), options => run(options as never, ...operands), kinds),
      )
    })
}

const votes = () => import('../quorum.ts')

const quorumStatus = withDaemon(
  new Verb('status', 'show the votes, and whether there is quorum', 'muster quorum status --watch').option(...watch),
  votes,
  'status',
)

export const quorum: Noun = new Noun('quorum', 'show quorum or change votes, like corosync-quorumtool', {
  otherwise: quorumStatus,
  actions: [
    quorumStatus,
    withDaemon(
      new Verb('expected', 'set the expected votes on all nodes', 'muster quorum expected 1')
        .argument('<votes>', '', wholeNumber)
        .option('--dry-run', 'change nothing; print the present and the new votes'),
      votes,
      'setExpected',
    ),
    withDaemon(
      new Verb('votes', 'set the votes of a node (default: the local one)', 'muster quorum votes 2 3')
        .argument('<votes>', '', wholeNumber)
        .argument('[nodeid]', '', wholeNumber),
      votes,
      'setVotes',
    ),
    withDaemon(
      new Verb(
        'cancel-wait-for-all',
        'stop waiting for absent nodes, on all nodes',
        'muster quorum cancel-wait-for-all',
      ),
      votes,
      'cancelWaitForAll',
    ),
  ],
})

const parents = () => import('../satellites.ts')

function steering(name: 'move' | 'drain' | 'undrain' | 'rebalance', verb: Verb): Verb {
  verb.option('--timeout <seconds>', 'how long to wait for the satellites that move (default: 60)', wholeNumber)
  return withDaemon(verb, parents, name, ['node'])
}

/** The actions of `muster satellite` that are sent to a ring node. */
export const satelliteActions: readonly Verb[] = [
  withDaemon(new Verb('list', 'show the satellites and their parents', 'muster satellite list'), parents, 'list', [
    'node',
  ]),
  steering(
    'move',
    new Verb('move <satellite> <node>', 'give it another parent', 'muster satellite move compute1 beta'),
  ),
  steering(
    'drain',
    new Verb('drain <node>', 'move all satellites off this parent, and keep them off', 'muster satellite drain alpha'),
  ),
  steering('undrain', new Verb('undrain <node>', 'let it be a parent again', 'muster satellite undrain alpha')),
  steering('rebalance', new Verb('rebalance', 'spread the satellites over the parents', 'muster satellite rebalance')),
]

const viewList: Verb = new Verb('list', 'show each group with views, and why it is blocked', 'muster view list')
  .option(...state)
  .option(...json)
  .action(async options => setExitCode(withState(options, (await import('../views.ts')).list, ['node'])))

export const view: Noun = new Noun('view', 'show the groups with views, or choose the side that continues', {
  otherwise: viewList,
  actions: [
    viewList,
    new Verb(
      'choose <group> <node>',
      "continue with the state of this node's process, and evict all processes with another state",
      'muster view choose db beta',
    )
      .option(...state)
      .option(...json)
      .action(async (group, node, options) => {
        const { choose } = await import('../views.ts')
        return setExitCode(withState(options, given => choose(group, node, given), ['node']))
      }),
  ],
})

export const reload: Verb = new Verb(
  'reload',
  'reload the configuration and keys of a running node or ticket member',
  'muster reload --state /var/lib/muster/1',
)
  .option(...state)
  .option(...json)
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
