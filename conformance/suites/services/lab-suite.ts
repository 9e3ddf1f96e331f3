import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { muster, withoutPacemaker } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { chosenRelease, obstacleToRelease } from '../../lab/hosts/release.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { selected } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { type Outcome, play, type Run } from './play.ts'
import type { Compared, Scenario } from './scenario.ts'

interface LabSuite {
  readonly suite: string
  readonly scenarios: readonly Scenario[]
  readonly compared: readonly Compared[]
  /** The scenarios that run without MUSTER_NIGHTLY or MUSTER_SCENARIOS, separated by commas. */
  readonly defaultScenarios: string
  readonly nightlyStacks: string
  /** The number of labs that run at once. */
  readonly labs: number
  /** Hides the programs of Pacemaker and corosync from the hosts that run Muster. */
  readonly hidesPacemaker?: true
  readonly packages?: typeof packages
  /** Makes the stack for a checkout; `muster` by default. */
  readonly musterOf?: (name: string, checkout: string) => Stack
}

/** A file of each Debian package that these suites need. */
const packages: Readonly<Record<string, string>> = {
  nftables: '/usr/sbin/nft',
  kmod: '/sbin/modprobe',
  psmisc: '/usr/bin/pstree',
  e2fsprogs: '/sbin/mkfs.ext4',
  corosync: '/usr/sbin/corosync',
  pacemaker: '/usr/sbin/pacemakerd',
  'pacemaker-cli-utils': '/usr/sbin/crm_mon',
  'resource-agents': '/usr/lib/ocf/resource.d/heartbeat/IPaddr2',
  'nginx-light': '/usr/sbin/nginx',
  'redis-server': '/usr/bin/redis-server',
}

/** Runs the scenarios that the environment selects, each in a lab of its own. */
export async function labSuite(given: LabSuite): Promise<SuiteResult> {
  const { suite, defaultScenarios, nightlyStacks } = given
  const { CI, MUSTER_NIGHTLY, MUSTER_STACKS, MUSTER_KEEP } = process.env
  const obstacle = obstacleTo(given.packages)
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)

  let runs: readonly Run[]
  try {
    const stacks = (MUSTER_STACKS ?? (MUSTER_NIGHTLY ? nightlyStacks : 'muster'))
      .split(',')
      .map(name => stackOf(name, given))
    runs = planOf(given, stacks, defaultScenarios.split(','))
  } catch (error) {
    return cannotRun(suite, (error as Error).message)
  }
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const outcomes = await playAll(runs, folder, given.labs)
  const told = tableOf(outcomes)
  const results = outcomes.map(one => ({ name: titleOf(one), lines: one.failures, looks: one.checks }))
  for (const { scenario, stack } of runs.filter(run => run.stack !== pacemaker)) {
    const comparison = given.compared.find(one => one.on(stack) === scenario)?.compare(stack, pacemaker)
    if (!comparison) continue
    const { differences: lines, looks } = comparison
    results.push({ name: `${scenario.name} of ${stack.name} beside Pacemaker's`, lines, looks })
    told.push(`${stack.name}: ${comparison.summary} compared with Pacemaker's`)
  }
  const failures = results.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  if (failures.length === 0 && !MUSTER_KEEP) rmSync(folder, { recursive: true })
  else told.push(`journals, logs and traces are in ${folder}`)
  const looks = results.reduce((sum, one) => sum + one.looks, 0)
  return {
    suite,
    matched: results.length - failures.length,
    played: results.length,
    looks,
    failures,
    leftOut: [],
    told,
  }
}

/** Why this machine cannot run a lab with these further packages, if it cannot. */
export function obstacleTo(more: typeof packages = {}): string | undefined {
  const missing = Object.entries({ ...packages, ...more }).flatMap(([name, file]) => (existsSync(file) ? [] : [name]))
  return missing.length > 0
    ? `not installed: ${missing.join(', ')}`
    : (missingForNamespaces('unshare', 'nsenter', 'setpriv') ?? obstacleToRelease(chosenRelease))
}

function planOf({ scenarios, compared }: LabSuite, stacks: readonly Stack[], usual: readonly string[]): readonly Run[] {
  const all: Run[] = [
    ...compared.flatMap(one =>
      [...new Set([...stacks, pacemaker])].map(stack => ({ scenario: one.on(stack), nodes: 3, stack })),
    ),
    ...scenarios.flatMap(scenario =>
      (scenario.nodes ?? [3, 2]).flatMap(nodes => stacks.map(stack => ({ scenario, nodes, stack }))),
    ),
  ]
  const namesOf = ({ scenario, nodes }: Run): string[] => ['all', scenario.name, `${scenario.name}/${nodes}`]
  const names = selected(all.flatMap(namesOf), usual)
  return all.filter(run => namesOf(run).some(name => names.includes(name)))
}

function stackOf(name: string, { hidesPacemaker, musterOf = muster }: LabSuite): Stack {
  if (name === 'pacemaker') return pacemaker
  const stack = musterOf(name, name === 'muster' ? packageRoot() : name)
  return hidesPacemaker ? withoutPacemaker(stack) : stack
}

function playAll(runs: readonly Run[], folder: string, atOnce: number): Promise<Outcome[]> {
  return inLabs(runs, atOnce, async run => {
    const outcome = await play(run, path.join(folder, titleOf(run).replace(/\W+/g, '-')))
    if (process.env.MUSTER_VERBOSE) console.error([titleOf(run), ...cellsOf(outcome), ...outcome.failures].join('  '))
    return outcome
  })
}

/** Labs mostly wait, so several run at once. Their starts are staggered, because booting is expensive. */
export async function inLabs<R, O>(runs: readonly R[], atOnce: number, playOne: (run: R) => Promise<O>): Promise<O[]> {
  const outcomes: O[] = []
  const queue = runs.entries()
  async function worker(_: unknown, place: number): Promise<void> {
    await sleep(place * 4000)
    for (const [i, run] of queue) outcomes[i] = await playOne(run)
  }
  const labs = Math.max(1, Number(process.env.MUSTER_LABS) || atOnce)
  await Promise.all(runs.slice(0, labs).map(worker))
  return outcomes
}

function titleOf({ scenario, nodes, stack }: Run): string {
  return `${scenario.name}/${nodes} on ${stack.name}`
}

export function cannotRun(suite: string, reason: string): SuiteResult {
  return { suite, matched: 0, played: 1, looks: 0, failures: [{ name: 'cannot run', lines: [reason] }], leftOut: [] }
}

/** A table in Markdown: a row for each scenario and size, and for each stack the outcome and the time without service. */
function tableOf(outcomes: readonly Outcome[]): string[] {
  const stacks = [...new Set(outcomes.map(one => one.stack.name))]
  const headOf = ({ scenario, nodes }: Outcome): string => `\`${scenario.name}\` | ${nodes}`
  const rows = [...new Set(outcomes.map(headOf))].map(head => {
    const found = stacks.map(stack => outcomes.find(one => headOf(one) === head && one.stack.name === stack))
    return [head, ...found.flatMap(one => (one ? cellsOf(one) : ['', '']))]
  })
  const titles = ['scenario', 'nodes', ...stacks.flatMap(stack => [stack, 'down'])]
  return [titles, titles.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`)
}

function cellsOf({ failures, missed, fenced, remark, downtime }: Outcome): string[] {
  const verdict = failures.length > 0 ? 'FAILED' : missed ? 'missed' : 'ok'
  const details = [
    verdict,
    ...(fenced.length > 0 ? [`${fenced.join(' and ')} fenced`] : []),
    ...(remark ? [remark] : []),
  ]
  return [details.join(', '), downtime === undefined || verdict !== 'ok' ? '' : `${downtime.toFixed(1)} s`]
}
