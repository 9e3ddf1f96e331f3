import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/specs/load.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { type Call, compareCalls } from './calls.ts'
import { type Outcome, play, type Run } from './play.ts'
import { agentCalls } from './scenarios/agent-calls.ts'
import { agents } from './scenarios/agents.ts'
import { changes } from './scenarios/changes.ts'
import { fencing } from './scenarios/fencing.ts'
import { maintenance } from './scenarios/maintenance.ts'
import { cellsOf, tableOf } from './table.ts'

const suite = 'services'
const scenarios = [...maintenance, ...changes, ...fencing, ...agents]
/** What runs on every change. */
const telling =
  'agent_calls,pair_forgets/2,unseen_node/3,state_deleted/3,fence_from_one/3,fence_miswired/2,cloned_ext4/3'

/** A file of each Debian package that the suite needs. */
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

/** Real services under Debian's agents, on Muster and on Pacemaker, checked by an observer outside the cluster. */
export async function services(): Promise<SuiteResult> {
  const { CI, MUSTER_NIGHTLY, MUSTER_STACKS, MUSTER_SCENARIOS, MUSTER_KEEP } = process.env
  const missing = Object.entries(packages).flatMap(([name, file]) => (existsSync(file) ? [] : [name]))
  const obstacle =
    missing.length > 0 ? `not installed: ${missing.join(', ')}` : missingForNamespaces('unshare', 'nsenter', 'setpriv')
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)

  let plan: Plan
  try {
    const stacks = (MUSTER_STACKS ?? (MUSTER_NIGHTLY ? 'muster,pacemaker' : 'muster')).split(',').map(stackOf)
    plan = planOf(stacks, (MUSTER_SCENARIOS ?? (MUSTER_NIGHTLY ? 'all' : telling)).split(','))
  } catch (error) {
    return cannotRun(suite, (error as Error).message)
  }
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-services-'))
  const outcomes = await playAll(plan.runs, folder)
  const told = tableOf(outcomes)
  const results = outcomes.map(one => ({ name: titleOf(one), lines: one.failures, looks: one.checks }))
  const reference = plan.calls.get(pacemaker)
  for (const [stack, record] of plan.calls) {
    if (stack === pacemaker || !reference?.size) continue
    const { calls, variables, differences } = compareCalls(record, reference)
    results.push({ name: `agent calls of ${stack.name}`, lines: differences, looks: variables })
    told.push(`${stack.name}: ${calls} agent calls with ${variables} variables compared with Pacemaker's`)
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

interface Plan {
  readonly runs: readonly Run[]
  /** Filled by the runs of `agent_calls`. */
  readonly calls: ReadonlyMap<Stack, Map<string, Call[]>>
}

function planOf(stacks: readonly Stack[], names: readonly string[]): Plan {
  const calls = new Map([...stacks, pacemaker].map(stack => [stack, new Map<string, Call[]>()]))
  const all: Run[] = [
    ...[...calls].map(([stack, record]) => ({ scenario: agentCalls(record), nodes: 3, stack })),
    ...scenarios.flatMap(scenario =>
      (scenario.nodes ?? [3, 2]).flatMap(nodes => stacks.map(stack => ({ scenario, nodes, stack }))),
    ),
  ]
  const selects = (name: string, { scenario, nodes }: Run): boolean =>
    ['all', scenario.name, `${scenario.name}/${nodes}`].includes(name)
  const unknown = names.find(name => !all.some(run => selects(name, run)))
  if (unknown !== undefined)
    throw new Error(`no scenario ${unknown}; there are ${[...new Set(all.map(run => run.scenario.name))].join(', ')}`)
  return { runs: all.filter(run => names.some(name => selects(name, run))), calls }
}

function stackOf(name: string): Stack {
  return name === 'pacemaker' ? pacemaker : muster(name, name === 'muster' ? packageRoot() : name)
}

/** Labs mostly wait, so several run at once. Booting is what costs, so they start apart. */
async function playAll(runs: readonly Run[], folder: string): Promise<Outcome[]> {
  const outcomes: Outcome[] = []
  const queue = runs.entries()
  async function worker(_: unknown, place: number): Promise<void> {
    await sleep(place * 4000)
    for (const [i, run] of queue) {
      const outcome = await play(run, path.join(folder, titleOf(run).replace(/\W+/g, '-')))
      outcomes[i] = outcome
      if (process.env.MUSTER_VERBOSE) console.error([titleOf(run), ...cellsOf(outcome), ...outcome.failures].join('  '))
    }
  }
  const labs = Math.max(1, Number(process.env.MUSTER_LABS) || 8)
  await Promise.all(runs.slice(0, labs).map(worker))
  return outcomes
}

function titleOf({ scenario, nodes, stack }: Run): string {
  return `${scenario.name}/${nodes} on ${stack.name}`
}

function cannotRun(suite: string, reason: string): SuiteResult {
  return { suite, matched: 0, played: 1, looks: 0, failures: [{ name: 'cannot run', lines: [reason] }], leftOut: [] }
}
