import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { selected } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { clientScenarios } from './clients.ts'
import { failoverTime } from './failover-time.ts'
import { memberChangeScenarios } from './member-changes.ts'
import { migration } from './migration.ts'
import { mixedScenarios } from './mixed.ts'
import { replicationScenarios } from './replication.ts'
import { robustnessScenarios } from './robustness.ts'
import { Checks, type Scenario } from './scenario.ts'

const suite = 'tickets-live'
const programs = ['boothd', 'setpriv', 'gcc', 'openssl', 'tcpdump', 'nft', 'corosync', 'pacemakerd']
/** The longest first. */
const scenarios: Readonly<Record<string, Scenario>> = {
  ...replicationScenarios,
  ...memberChangeScenarios,
  migration,
  ...robustnessScenarios,
  ...mixedScenarios,
  ...clientScenarios,
  failover_time: failoverTime,
}

/** Members of Muster beside boothd, booth's clients and Pacemaker. */
export async function ticketsLive(): Promise<SuiteResult> {
  const { MUSTER_LABS, MUSTER_KEEP } = process.env
  const missing = missingForNamespaces(...programs)
  if (missing !== undefined) return skipped(suite, missing)
  const usual = Object.keys(scenarios).filter(name => !scenarios[name]?.nightly)
  const names = selected(Object.keys(scenarios), usual)
  const folder = mkdtempSync(path.join(tmpdir(), 'tickets-'))
  chmodSync(folder, 0o755)
  const failures: { name: string; lines: string[] }[] = []
  const told: string[] = []
  let looks = 0
  const queue = [...names.entries()].values()

  async function work(): Promise<void> {
    for (const [i, name] of queue) {
      const checks = new Checks()
      // boothd limits the length of the paths in its file.
      const own = path.join(folder, String(i))
      mkdirSync(own)
      try {
        if (!Object.hasOwn(scenarios, name))
          throw new Error(`no such scenario; there are ${Object.keys(scenarios).join(', ')}`)
        await scenarios[name]?.play(checks, own)
      } catch (error) {
        failures.push({ name, lines: [...(error as Error).message.split('\n'), `logs are in ${own}`] })
      }
      looks += checks.count
      told.push(...checks.notes.map(note => `${name}: ${note}`))
    }
  }

  await Promise.all(Array.from({ length: Number(MUSTER_LABS) || 4 }, work))
  if (failures.length === 0 && !MUSTER_KEEP) rmSync(folder, { recursive: true })
  return { suite, matched: names.length - failures.length, played: names.length, looks, failures, leftOut: [], told }
}
