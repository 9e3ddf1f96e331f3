import type { NodeProcess } from '../../../src/launch/processes.ts'
import { until } from '../../../src/launch/until.ts'
import { Child } from '../../lab/child.ts'
import { check, cli, same } from '../resources/operator-session.ts'
import type { Application } from './application.ts'
import type { Entry } from './history.ts'

export const ids: readonly number[] = [1, 2, 3, 4, 5]
/** Two groups are configured, and the application opens the third. */
export const groups = [
  { group: 'daemons', opens: false },
  { group: 'db', opens: false },
  { group: 'mount', opens: true },
] as const

export interface Stage {
  readonly nodes: readonly NodeProcess[]
  readonly home: (id: number) => string
  /** For each group, the processes in the order of their nodes. */
  readonly applications: ReadonlyMap<string, readonly Application[]>
  /** The lineages that a choice of the operator has begun. */
  readonly chosen: string[]
}

interface Scene {
  readonly name: string
  readonly play: (stage: Stage) => Promise<void>
}

const at = ({ applications }: Stage, nodes: readonly number[]): Application[] =>
  [...applications.values()].flatMap(all => all.filter((_, i) => nodes.includes(i + 1)))
const latest = ({ history }: Application): Entry | undefined =>
  history.findLast(one => ['view', 'blocked', 'evicted', 'closed', 'nodes'].includes(one.event))

async function expect(
  what: string,
  processes: readonly Application[],
  holds: (entry: Entry, one: Application) => boolean,
): Promise<void> {
  if (await until(() => processes.every(one => holds(latest(one) ?? { event: '' }, one)), 60_000)) return
  throw new Error(`not in time: ${what}\n${processes.map(one => JSON.stringify(latest(one))).join('\n')}`)
}
const inView = (stage: Stage, nodes: readonly number[]): Promise<void> =>
  expect(
    `a view of ${nodes}`,
    at(stage, nodes),
    (entry, one) => entry.event === 'view' && entry.members?.length === nodes.length && one.state() !== undefined,
  )
const blocked = (stage: Stage, nodes: readonly number[], reason: string): Promise<void> =>
  expect(
    `${nodes} are blocked: ${reason}`,
    at(stage, nodes),
    entry => entry.event === 'blocked' && (entry.superseded ? 'superseded' : entry.reason) === reason,
  )

async function split({ nodes }: Stage, ...sides: readonly (readonly number[])[]): Promise<void> {
  for (const node of nodes) await node.ask({ do: 'cut', nodes: sides.filter(side => !side.includes(node.id)).flat() })
}
async function heal({ nodes }: Stage): Promise<void> {
  for (const node of nodes) await node.ask({ do: 'heal' })
}

/** Types the command that the status names, in every group. */
async function choose(stage: Stage, node: number): Promise<void> {
  const muster = (...words: string[]) => new Child([process.execPath, cli, ...words, '--state', stage.home(1)]).ended
  check('muster status', await muster('status'), {
    prints: groups.map(one => new RegExp(`muster view choose ${one.group} NODE`)),
  })
  for (const { group } of groups) {
    check('muster view choose', await muster('view', 'choose', group, `n${node}`), { prints: [/stable/] })
  }
  await inView(stage, ids)
  stage.chosen.push(...at(stage, [node]).map(one => latest(one)?.view?.lineage ?? ''))
}

/** After a ring that has ended before its quorum was known, no side is known to have had quorum throughout. The operator then chooses. */
async function reunite(stage: Stage): Promise<void> {
  const isUndecided = (entry: Entry): boolean => entry.reason === 'several-dirty'
  await expect('the groups settle', at(stage, ids), entry => isUndecided(entry) || entry.members?.length === ids.length)
  if (at(stage, ids).some(one => isUndecided(latest(one) as Entry))) await choose(stage, 1)
  await inView(stage, ids)
}

export const scenes: readonly Scene[] = [
  { name: 'all groups form', play: stage => inView(stage, ids) },
  {
    name: 'the minority of a split blocks, and joins again without state',
    play: async stage => {
      await split(stage, [1, 2, 3], [4, 5])
      await inView(stage, [1, 2, 3])
      await blocked(stage, [4, 5], 'no-quorum')
      await heal(stage)
      await reunite(stage)
    },
  },
  {
    name: 'a daemon is killed, and another is frozen',
    play: async stage => {
      const [killed, frozen] = stage.nodes.slice(3) as [NodeProcess, NodeProcess]
      await killed.kill()
      frozen.pause()
      await inView(stage, [1, 2, 3])
      frozen.resume()
      await killed.start()
      await reunite(stage)
    },
  },
  {
    name: 'no side of a split has quorum, so the operator chooses',
    play: async stage => {
      await split(stage, [1, 2], [3, 4], [5])
      await blocked(stage, ids, 'no-quorum')
      await heal(stage)
      await blocked(stage, ids, 'several-dirty')
      await choose(stage, 3)
    },
  },
  {
    name: 'after a restart of all daemons an empty process comes first, and the others keep their state',
    play: async stage => {
      await Promise.all(stage.nodes.map(one => one.kill()))
      await Promise.all(at(stage, ids).map(one => one.suspend()))
      await Promise.all(stage.nodes.map(one => one.start()))
      const before = at(stage, [2]).map(one => one.state())
      for (const one of at(stage, [1])) {
        one.forget()
        one.resume()
      }
      await inView(stage, [1])
      for (const one of at(stage, [2, 3, 4, 5])) one.resume()
      await blocked(stage, [2, 3, 4, 5], 'superseded')
      same(
        'the states',
        at(stage, [2]).map(one => one.state()),
        before,
      )
      await choose(stage, 2)
      const first = at(stage, [2]).map(({ history }) =>
        history.slice(history.findLastIndex(one => one.superseded)).find(one => one.event === 'view'),
      )
      same(
        'the states that continue',
        first.map(one => one?.state),
        before,
      )
    },
  },
]
