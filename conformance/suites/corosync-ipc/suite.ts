import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Lab } from '../../lab/hosts/lab.ts'
import { recheckCluster } from '../../lab/hosts/recheck.ts'
import { storesFlushed } from '../../lab/recheck.ts'
import { selectedOf } from '../selection.ts'
import { cannotRun, inLabs, obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { cfg } from './cfg.ts'
import { cmap } from './cmap.ts'
import { cpg } from './cpg.ts'
import { qdevice } from './qdevice.ts'
import { quorum } from './quorum.ts'
import { replacements } from './replace.ts'
import { Ring } from './ring.ts'
import type { Scenario } from './scenario.ts'

const suite = 'corosync-ipc'
/** The longest first. */
const scenarios = [...replacements, ...qdevice, ...cfg, ...quorum, ...cmap, ...cpg]

const packages = {
  gcc: '/usr/bin/gcc',
  pcs: '/usr/sbin/pcs',
  systemd: '/usr/bin/systemd-analyze',
  'corosync-qdevice': '/usr/sbin/corosync-qdevice',
  'corosync-qnetd': '/usr/bin/corosync-qnetd',
  ...Object.fromEntries(
    ['cfg', 'cmap', 'cpg', 'quorum', 'votequorum'].map(name => [`lib${name}-dev`, `/usr/include/corosync/${name}.h`]),
  ),
}

interface Outcome {
  readonly name: string
  readonly lines: readonly string[]
  readonly looks: number
  readonly told: string
}

/** Debian's programs for corosync, on Muster. */
export async function corosyncIpc(): Promise<SuiteResult> {
  const { CI, MUSTER_KEEP } = process.env
  const obstacle = obstacleTo(packages)
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)
  const chosen = selectedOf(scenarios, one => !one.nightly)
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const outcomes = await inLabs(chosen, 3, one => play(one, folder))
  const failures = outcomes.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  const told = outcomes.map(one => one.told)
  if (failures.length === 0 && !MUSTER_KEEP) rmSync(folder, { recursive: true })
  else told.push(`journals, logs and traces are in ${folder}`)
  const looks = outcomes.reduce((sum, one) => sum + one.looks, 0)
  return { suite, matched: chosen.length - failures.length, played: chosen.length, looks, failures, leftOut: [], told }
}

async function play({ name, run }: Scenario, folder: string): Promise<Outcome> {
  const rings: Ring[] = []
  const started = performance.now()
  const result = await run(async options => {
    const ring = new Ring(new Lab(path.join(folder, `${name}-${rings.length + 1}`), options.hosts.length), options)
    rings.push(ring)
    await ring.open()
    return ring
  }).catch((error: Error) => error)
  const lines = result instanceof Error ? result.message.split('\n') : []
  await storesFlushed()
  for (const { lab } of rings) {
    if (result instanceof Error) lab.log(result.stack ?? result.message)
    await lab.close()
  }
  for (const { hosts } of lines.length === 0 ? rings : []) lines.push(...(await recheckCluster(hosts)))
  const seconds = Math.round((performance.now() - started) / 1000)
  const told = `${name} (${seconds} s)${typeof result === 'string' ? `: ${result}` : ''}`
  if (process.env.MUSTER_VERBOSE) console.error([told, ...lines].join('\n  '))
  return { name, lines, looks: rings.reduce((sum, ring) => sum + ring.checks, 0), told }
}
