import type { QuorumConf } from '../../formats/corosync-conf.ts'
import type { Matrix, MatrixRow } from '../../report/matrix.ts'
import { type ExploreLimits, exploreConf } from './explore.ts'
import { type ConfFinding, faultsText, type ScheduleStep, statusText } from './finding.ts'
import type { Voters } from './model.ts'
import { proofOf } from './proof.ts'
import type { ListedProperty } from './search.ts'

/** An option that the table switches on and off. */
export interface Dimension {
  readonly name: string
  readonly on: Partial<QuorumConf>
}

const device = { model: 'net', timeout: 10_000, syncTimeout: 30_000 }

/** The quorum devices of the table, each named after the algorithm of corosync-qdevice(8) whose number of votes it has. */
export const devices: readonly Dimension[] = [
  { name: 'qdevice: ffsplit', on: { device: { ...device, votes: 1 } } },
  { name: 'qdevice: lms', on: { device } },
]

/** The options of the table, in the order of its columns. */
export const dimensions: readonly Dimension[] = [
  { name: 'two_node', on: { twoNode: true } },
  { name: 'wait_for_all', on: { waitForAll: true } },
  { name: 'last_man_standing', on: { lastManStanding: true } },
  { name: 'auto_tie_breaker', on: { autoTieBreaker: true } },
]

/** The options that the table omits. */
export const leftOutOfMatrix = ['allow_downscale', 'expected_votes_tracking']

/** No option is on. */
export const plain: QuorumConf = {
  provider: 'corosync_votequorum',
  votes: 1,
  twoNode: false,
  waitForAll: false,
  autoTieBreaker: false,
  autoTieBreakerNode: 'lowest',
  lastManStanding: false,
  lastManStandingWindow: 10_000,
  allowDownscale: false,
  expectedVotesTracking: false,
}

/** The limits for each combination of options and number of faults, so that the table finishes. */
function limitsFor(nodes: number): Omit<ExploreLimits, 'faults'> {
  const maxWork = nodes < 6 ? 2_000_000 : 800_000
  return { maxStates: nodes < 6 ? 50_000 : 25_000, maxOrbits: 20_000, maxWork }
}

/** A row of the table. */
export interface MatrixJob {
  readonly nodes: number
  /** Names of dimensions and devices. */
  readonly options: readonly string[]
}

/** A computed row, and the properties that were checked for it. */
export interface MatrixRowResult {
  readonly row: MatrixRow
  readonly properties: readonly ListedProperty[]
}

/** Every combination of options for every cluster size, with one vote per node. */
export function matrixJobs(sizes: readonly number[]): MatrixJob[] {
  return sizes.flatMap(nodes => choices().map(chosen => ({ nodes, options: chosen.map(one => one.name) })))
}

/** Computes a row: for each violated property, the fewest faults (up to `limits.faults`) that violate it. */
export async function rowOfJob({ nodes, options }: MatrixJob, limits: ExploreLimits): Promise<MatrixRowResult> {
  const chosen = [...dimensions, ...devices].filter(one => options.includes(one.name))
  const quorum = Object.assign({}, plain, ...chosen.map(one => one.on)) as QuorumConf
  const voters: Voters = { quorum, nodes: Array.from({ length: nodes }, (_, i) => ({ id: i + 1, votes: 1 })) }
  const usual = limits.maxStates === undefined ? limitsFor(nodes) : {}
  const { row, properties } = await rowOf(voters, { ...usual, ...limits })
  return { row: { nodes, options, ...row }, properties }
}

/** Assembles the table. Its columns are the properties, in order of first appearance. */
export function matrixOf(all: readonly MatrixRowResult[]): Pick<Matrix, 'rows' | 'columns'> {
  const columns = new Map<string, ListedProperty>()
  for (const { properties } of all) for (const one of properties) if (!columns.has(one.name)) columns.set(one.name, one)
  return { rows: all.map(one => one.row), columns: [...columns.values()] }
}

/** All sets of options without a device, and then with each. */
function choices(): readonly (readonly Dimension[])[] {
  const sets = Array.from({ length: 2 ** dimensions.length }, (_, set) => dimensions.filter((_, i) => (set >> i) & 1))
  return [sets, ...devices.map(one => sets.map(set => [...set, one]))].flat()
}

/** Searches with 0, 1, … faults, and records the first counterexample of each property. */
async function rowOf(
  voters: Voters,
  limits: ExploreLimits,
): Promise<{ row: Omit<MatrixRow, 'nodes' | 'options'>; properties: readonly ListedProperty[] }> {
  const found = new Map<string, MatrixRow['findings'][number]>()
  const properties = new Map<string, ListedProperty>()
  const open = new Set<string>()
  let cpuSeconds = 0
  let optionsOnly = false
  const proof = await proofOf(voters, limits)
  cpuSeconds += proof.cpuSeconds
  for (let faults = 0; faults <= limits.faults; faults++) {
    const only = optionsOnly ? ({ only: 'options' } as const) : { proof: { ...proof, cpuSeconds: 0 } }
    const { explored, ...made } = await exploreConf(voters, { abandoned: 0, ...limits, faults, ...only })
    cpuSeconds += explored.cpuSeconds
    for (const one of explored.findings) if (!found.has(one.property)) found.set(one.property, matrixFinding(one))
    for (const one of made.properties) {
      properties.set(one.name, one)
      if (explored.undecided.includes(one.name)) open.add(one.name)
      else open.delete(one.name)
    }
    if (found.has('refused')) break
    // Once a search has hit a limit, searches with more faults check only the options model, which still finishes.
    optionsOnly ||= explored.stopped
  }
  const undecided = [...open].filter(name => !found.has(name))
  return {
    row: { findings: [...found.values()], undecided, cpuSeconds },
    properties: [...properties.values()],
  }
}

function matrixFinding(finding: ConfFinding) {
  const { property, severity, meaning, remedy, schedule } = finding
  return {
    property,
    severity,
    meaning,
    faults: schedule.filter(one => one.fault).length,
    needs: faultsText(finding),
    ...(remedy !== undefined && { remedy }),
    schedule: schedule.map(({ text, views, nodes }: ScheduleStep) => ({
      text,
      views,
      nodes: nodes.map(node => `node ${node.id}: ${statusText(node)}`),
    })),
  }
}
