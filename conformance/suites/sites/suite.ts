import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { recheckSites } from '../../lab/hosts/recheck.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { storesFlushed } from '../../lab/recheck.ts'
import { selected } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { scenarios } from './scenarios.ts'
import { Sites } from './sites.ts'

const suite = 'sites'
/** The scenarios that run without MUSTER_NIGHTLY or MUSTER_SCENARIOS. */
const defaultScenarios = [
  'member_moves',
  'documented',
  'shutdown',
  'pause',
  'reboot',
  'node_dies',
  'cut_while_busy',
  'maintenance_holds',
]

interface Outcome {
  readonly name: string
  readonly lines: readonly string[]
  readonly checks: number
  readonly notes: readonly string[]
}

/** A service that depends on a ticket, at two sites under faults, watched by an observer outside both. */
export async function sites(): Promise<SuiteResult> {
  const { MUSTER_LABS, MUSTER_KEEP } = process.env
  const missing = missingForNamespaces('nft', 'corosync', 'pacemakerd', 'crm_ticket', 'redis-server', 'openssl', 'pcs')
  if (missing !== undefined) return skipped(suite, missing)
  const names = selected(Object.keys(scenarios), defaultScenarios)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-sites-'))
  const outcomes: Outcome[] = []
  const queue = names.values()
  await Promise.all(
    names.slice(0, Number(MUSTER_LABS) || 8).map(async (_, i) => {
      // The starts are staggered, because booting is expensive.
      await sleep(i * 3000)
      for (const name of queue) outcomes.push(await play(name, folder))
    }),
  )
  const failures = outcomes.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  const kept = failures.length > 0 || Boolean(MUSTER_KEEP)
  if (!kept) rmSync(folder, { recursive: true })
  return {
    suite,
    matched: names.length - failures.length,
    played: names.length,
    failures,
    leftOut: [],
    looks: outcomes.reduce((sum, one) => sum + one.checks, 0),
    told: [
      ...outcomes.flatMap(({ name, notes }) => notes.map(note => `${name}: ${note}`)),
      ...(kept ? [`journals, logs and traces are in ${folder}`] : []),
    ],
  }
}

async function play(name: string, folder: string): Promise<Outcome> {
  const scenario = Object.hasOwn(scenarios, name) ? scenarios[name] : undefined
  if (!scenario)
    return { name, lines: [`no such scenario; there are ${Object.keys(scenarios).join(', ')}`], checks: 0, notes: [] }
  const both = new Sites(
    mkdtempSync(path.join(folder, `${name}-`)),
    process.env.MUSTER_CHECKOUT ?? packageRoot(),
    scenario,
  )
  const lines: string[] = []
  try {
    if (!scenario.bare) await both.setUp()
    await scenario.play(both)
    await storesFlushed()
  } catch (error) {
    lines.push((error as Error).message)
  } finally {
    await both.lab.close()
  }
  // Without fencing, nothing keeps the nodes of one site apart.
  const counts = (hosts: readonly string[]): boolean => scenario.fencing !== false || hosts.includes(both.b.name)
  const twice = both.lab.samples.find(({ active: { shop = [] } }) => shop.length > 1 && counts(shop))
  if (twice) lines.push(`shop is active on ${twice.active.shop?.join(' and ')}`)
  lines.push(...(await recheckSites([both.first, [both.b]], both.lab.hosts, scenario.expected)))
  return { name, lines, checks: both.checks, notes: both.notes }
}
