import { until } from '../launch/until.ts'
import { viewRows } from '../report/views-text.ts'
import { Refusal } from '../runtime/control/control.ts'
import type { Status } from '../runtime/control/event-log.ts'
import type { ViewStatus } from '../runtime/groups/view-status.ts'
import { type Ask, nodeAt } from './shared/live.ts'

interface ViewOptions {
  readonly state: string
  readonly json?: boolean
}

const choiceLimitMs = 20_000

/** `muster view list`. */
export function list(options: ViewOptions): Promise<number> {
  return printing(options, {}, groupsOf)
}

/** `muster view choose`: lets the state of one node's process continue, and waits for the next view. */
export function choose(group: string, side: string, options: ViewOptions): Promise<number> {
  return printing(options, { changed: true }, async node => {
    const current = async (): Promise<readonly ViewStatus[]> =>
      (await groupsOf(node)).filter(one => one.group === group)
    if ((await current()).length === 0) throw new Error('this node has no such group; muster view list shows them')
    await node({ do: 'view-name', group, node: await idOf(node, side) })
    const isDecided = (groups: readonly ViewStatus[]): boolean =>
      groups.some(one => one.phase === 'stable' && !one.superseded)
    const after = await until(current, choiceLimitMs, 100, isDecided)
    if (isDecided(after)) return after
    throw new Refusal(
      `the group has no new view: it is ${[after[0]?.phase, after[0]?.reason].filter(Boolean).join(', ')}`,
    )
  })
}

async function groupsOf(node: Ask): Promise<readonly ViewStatus[]> {
  return (await node<Status>({ do: 'status' })).viewGroups ?? []
}

async function idOf(node: Ask, side: string): Promise<number> {
  const { ring: nodes } = await node<{ readonly ring: readonly { readonly node: number; readonly name?: string }[] }>({
    do: 'nodes',
  })
  const found = nodes.find(one => String(one.node) === side) ?? nodes.find(one => one.name === side)
  if (!found) throw new Error(`there is no ring node with the name or nodeid ${side}`)
  return found.node
}

/** Exit codes: 0 done, 1 refused, 4 misuse or no node answers. */
async function printing(
  { state, json }: ViewOptions,
  more: { readonly changed?: true },
  action: (node: Ask) => Promise<readonly ViewStatus[]>,
): Promise<number> {
  try {
    const groups = await action(nodeAt(state))
    const texts = groups.map(one =>
      viewRows(one)
        .map(([name, value]) => `${name.padEnd(18)}${value}\n`)
        .join(''),
    )
    process.stdout.write(
      json ? `${JSON.stringify({ ...more, groups })}\n` : texts.join('\n') || 'No group has views here.\n',
    )
    return 0
  } catch (error) {
    const { message } = error as Error
    process.stderr.write(`muster view: ${message}\n`)
    return error instanceof Refusal ? 1 : 4
  }
}
