import { shellWord } from '../core/shell.ts'
import { until } from '../launch/until.ts'
import { satellitesText } from '../report/satellites-text.ts'
import { Refusal } from '../runtime/control/control.ts'
import type { SatellitesReport } from '../runtime/satellites/report.ts'
import { type Ask, type NodeRequest, nodeAt } from './shared/live.ts'

interface SatellitesOptions {
  readonly state: string
  /** Seconds to wait for the satellites that move. */
  readonly timeout?: number
  readonly json?: boolean
}

class Misuse extends Error {}

export function list(options: SatellitesOptions): Promise<number> {
  return withReport(options, async (_, report) => {
    process.stdout.write(options.json ? `${JSON.stringify(report, null, 2)}\n` : satellitesText(report))
    return 0
  })
}

export function move(options: SatellitesOptions, satellite: string, parent: string): Promise<number> {
  return steer(options, report => ({
    do: 'satellites-move',
    satellite: idOf(satellite, report.satellites, 'satellite'),
    parent: parentId(parent, report),
  }))
}

export function drain(options: SatellitesOptions, parent: string): Promise<number> {
  return steer(options, report => ({ do: 'satellites-drain', parent: parentId(parent, report), on: true }))
}

export function undrain(options: SatellitesOptions, parent: string): Promise<number> {
  return steer(options, report => ({ do: 'satellites-drain', parent: parentId(parent, report), on: false }))
}

export function rebalance(options: SatellitesOptions): Promise<number> {
  return steer(options, () => ({ do: 'satellites-rebalance' }))
}

function steer(options: SatellitesOptions, requestOf: (report: SatellitesReport) => NodeRequest): Promise<number> {
  return withReport(options, (node, report) => moveSatellites(node, requestOf(report), report, options))
}

/** Exit codes: 0 done, 1 refused or not all satellites have moved, 4 misuse or no node answers. */
async function withReport(
  options: SatellitesOptions,
  command: (node: Ask, report: SatellitesReport) => Promise<number>,
): Promise<number> {
  try {
    const node = nodeAt(options.state)
    return await command(node, await node<SatellitesReport>({ do: 'satellites' }))
  } catch (error) {
    const { message } = error as Error
    process.stderr.write(`muster satellite: ${message}\n`)
    return error instanceof Refusal ? 1 : 4
  }
}

function parentId(operand: string, { parents }: SatellitesReport): number {
  return idOf(operand, parents, 'ring node')
}

function idOf(
  operand: string,
  rows: readonly { readonly node: number; readonly name?: string }[],
  what: string,
): number {
  const found = rows.find(({ node }) => String(node) === operand) ?? rows.find(({ name }) => name === operand)
  if (found) return found.node
  throw new Misuse(`there is no ${what} with the name or nodeid ${operand}; muster satellite list shows them`)
}

async function moveSatellites(
  node: Ask,
  request: NodeRequest,
  before: SatellitesReport,
  options: SatellitesOptions,
): Promise<number> {
  const { moving } = await node<{ readonly moving: readonly number[] }>(request).catch(error =>
    explained(error, node, request),
  )
  const after = await settled(node, new Set(moving), options.timeout ?? 60)
  const [was, is] = [parentsIn(before), parentsIn(after)]
  const target = request.do === 'satellites-move' ? request.parent : undefined
  const moves = moving.map(satellite => ({
    satellite,
    from: was.get(satellite) ?? null,
    to: is.get(satellite) ?? null,
  }))
  const failed = moves.filter(({ from, to }) => to === null || (target === undefined ? to === from : to !== target))
  const moved = moves.filter(move => !failed.includes(move))
  const drained = request.do === 'satellites-drain' && request.on ? request.parent : undefined
  const remaining = after.parents.find(one => one.node === drained)?.satellites ?? 0
  const name = (id: number | null | undefined) => after.parents.find(one => one.node === id)?.name ?? `node ${id}`
  const problems = [
    ...failed
      .slice(0, 10)
      .map(({ satellite, to }) =>
        to === null
          ? `satellite ${satellite} has no parent yet`
          : `satellite ${satellite} is attached to ${name(to)} instead`,
      ),
    ...(failed.length > 10 ? [`${failed.length - 10} more have not arrived`] : []),
    ...(remaining > 0 ? [`${name(drained)} still has ${remaining} satellites`] : []),
  ]
  const error = problems.length > 0 ? problems.join('; ') : undefined
  const changed = moving.length > 0 || after.parents.some((one, i) => one.drained !== before.parents[i]?.drained)
  if (options.json)
    process.stdout.write(`${JSON.stringify({ changed, moved, failed, parents: after.parents, error })}\n`)
  else {
    const loads = after.parents.filter(one => one.member && one.capacity !== 0)
    const now = loads.map(one => `${name(one.node)} has ${one.satellites}${one.drained ? ' (drained)' : ''}`)
    process.stdout.write(`moved ${moved.length} satellite${moved.length === 1 ? '' : 's'}; ${now.join(', ')}\n`)
    if (error) process.stderr.write(`muster satellite: ${error}\n`)
  }
  return error ? 1 : 0
}

/** A drain that is refused for lack of capacity stays in force. This adds that fact to the error. */
async function explained(error: unknown, node: Ask, request: NodeRequest): Promise<never> {
  if (!(error instanceof Refusal) || request.do !== 'satellites-drain' || !request.on) throw error
  const { parents } = await node<SatellitesReport>({ do: 'satellites' })
  const parent = parents.find(one => one.node === request.parent)
  if (!parent?.drained) throw error
  throw new Refusal(
    `${error.message}. It adopts satellites only as a last resort until: muster satellite undrain ${shellWord(String(parent.name ?? parent.node))}`,
  )
}

/** Polls until none of these satellites is connecting, or until the timeout, and returns the last report. */
function settled(node: Ask, moving: ReadonlySet<number>, seconds: number): Promise<SatellitesReport> {
  const done = ({ satellites }: SatellitesReport): boolean =>
    !satellites.some(one => moving.has(one.node) && one.state === 'connecting')
  return until(() => node<SatellitesReport>({ do: 'satellites' }), 1000 * seconds, 250, done)
}

function parentsIn({ satellites }: SatellitesReport): ReadonlyMap<number, number | undefined> {
  return new Map(satellites.map(({ node, parent }) => [node, parent]))
}
