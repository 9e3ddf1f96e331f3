import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { random } from '../../../src/core/random.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { selected } from '../selection.ts'
import type { Cluster } from '../services/cluster.ts'
import { obstacleTo } from '../services/lab-suite.ts'
import { play } from '../services/play.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { settle } from './audit.ts'
import { DrivenCluster } from './cluster.ts'
import { configurationOf, prepareAgents } from './configuration.ts'
import { type Scenario, scenarios, shuffled, startAll } from './scenarios.ts'

const suite = 'cts'

/**
 * Plays the scenarios on one cluster of five nodes, in rounds of a random order, for 30 minutes or MUSTER_MINUTES. The first failed audit
 * ends the run. As in every lab, nothing may be active twice, and the traces have to be accepted.
 */
export async function cts(): Promise<SuiteResult> {
  const { MUSTER_MINUTES = 30, MUSTER_SEED = 1, MUSTER_KEEP } = process.env
  const obstacle = obstacleTo({ 'iputils-ping': '/bin/ping' })
  if (obstacle !== undefined) return skipped(suite, obstacle)
  const names = selected(Object.keys(scenarios))
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const begun: string[] = []

  async function run({ lab, stack, hosts }: Cluster): Promise<{ readonly fenced: typeof hosts }> {
    const c = new DrivenCluster(lab, stack, random(Number(MUSTER_SEED)))
    const end = performance.now() + 60_000 * Number(MUSTER_MINUTES)
    prepareAgents(lab)
    await c.install(configurationOf(lab))
    await startAll(c)
    for (let round: string[] = []; performance.now() < end;) {
      if (round.length === 0) round = shuffled(c, names)
      begun.push(round.pop() as string)
      await playAndAudit(c, begun.at(-1) as string)
    }
    // Each scenario has accounted for its fencings.
    return { fenced: hosts.filter(host => lab.power.fenced.has(host.name)) }
  }

  const scenario = { name: suite, clones: ['stateful'], run }
  const { failures: lines, checks } = await play({ scenario, nodes: 5, stack: muster('muster', packageRoot()) }, folder)
  const failures = lines.length > 0 ? [{ name: `up to scenario ${begun.length}, ${begun.at(-1)}`, lines }] : []
  const isKept = failures.length > 0 || Boolean(MUSTER_KEEP)
  if (!isKept) rmSync(folder, { recursive: true })
  const told = [
    `seed ${MUSTER_SEED}: ${begun.length} scenarios of ${new Set(begun).size} kinds`,
    ...(isKept ? [`the journal, logs and traces are in ${folder}`] : []),
  ]
  const played = Math.max(1, begun.length)
  return { suite, played, matched: played - failures.length, looks: checks + begun.length, failures, leftOut: [], told }
}

/** After the scenario, a change is made that no later one may lose. */
async function playAndAudit(c: DrivenCluster, name: string): Promise<void> {
  const [node, before] = [c.random.pick(c.hosts), c.lab.power.requests.length]
  c.lab.log(`scenario ${name}, with ${node.name}`)
  if (process.env.MUSTER_VERBOSE) console.error(`${name}, with ${node.name}`)
  await (scenarios[name] as Scenario)(c, node)
  await settle(c)
  if (c.hasQuorum(c.running)) {
    await c.tool(c.random.pick([...c.running]), 'crm_attribute', '-n', 'serial', '-v', String(c.serial + 1))
    c.serial++
  }
  const targets = c.lab.power.requests.slice(before).map(one => one.target)
  const allowed = [...c.mayBeFenced].map(host => host.name)
  c.expect(
    `at most ${allowed.join(', ') || 'no node'} is fenced, once each, but ${targets.join(', ')} was`,
    new Set(targets).size === targets.length && targets.every(one => allowed.includes(one)),
  )
  c.mayBeFenced.clear()
  c.mayFail.clear()
}
