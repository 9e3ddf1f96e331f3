import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { loadLibqb } from '../../../src/runtime/ipc/libqb.ts'
import { addNamespace, missingForNamespaces, namespaceName, removeNamespace } from '../../lab/namespaces.ts'
import { recheckStores } from '../../lab/recheck.ts'
import { selected } from '../selection.ts'
import { cannotRun } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { TestCluster } from './cluster.ts'
import { bursts, type Listener, listeners } from './layout.ts'

const suite = 'listeners'
/** V8 lets the young generation of a node that carries traffic grow to this size. */
const youngMb = 64
/** Under the long bursts of a nightly run the heap grows further before it levels off. */
const maxGrowthMb = youngMb + (process.env.MUSTER_NIGHTLY ? 48 : 18)
const maxDescriptors = 1000

interface Run {
  readonly folder: string
  readonly namespace: string
  readonly burstMs: number
  readonly seed: number
}

interface Outcome {
  readonly name: string
  readonly lines: readonly string[]
  readonly told: string
}

/** No client can starve the ring, or make a daemon grow. MUSTER_BURST is in ms. */
export async function listenersLive(): Promise<SuiteResult> {
  const { CI, MUSTER_NIGHTLY, MUSTER_SEED = '1' } = process.env
  const obstacle =
    missingForNamespaces('openssl') ??
    (await loadLibqb().then(
      () => undefined,
      (error: Error) => error.message,
    ))
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)
  const chosen = listeners.filter(one => selected(listeners).includes(one))
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  // In nightly runs a burst outlasts the token timeout, the ticket's lease and the listeners' own timeouts.
  const run = {
    folder,
    namespace: namespaceName(),
    burstMs: Number(process.env.MUSTER_BURST ?? (MUSTER_NIGHTLY ? 12_000 : 700)),
    seed: Number(MUSTER_SEED),
  }
  // Memory freed after one listener's load would hide the growth under the next, so nightly runs start new daemons for each.
  const groups = MUSTER_NIGHTLY ? chosen.map(one => [one]) : [chosen]
  const outcomes: Outcome[] = []
  for (const group of groups)
    outcomes.push(...(await play(group, { ...run, folder: path.join(folder, group[0] ?? '') })))
  const failures = outcomes.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  const told = [`seed ${run.seed}, bursts of ${run.burstMs} ms`, ...outcomes.map(one => `${one.name}: ${one.told}`)]
  if (failures.length === 0) rmSync(folder, { recursive: true })
  else told.push(`the logs are in ${folder}`)
  const played = outcomes.length
  return {
    suite,
    matched: played - failures.length,
    played,
    looks: played * bursts.length,
    failures,
    leftOut: [],
    told,
  }
}

async function play(group: readonly Listener[], run: Run): Promise<readonly Outcome[]> {
  mkdirSync(run.folder, { recursive: true })
  addNamespace(run.namespace)
  const cluster = new TestCluster(run.folder, run.namespace)
  const outcomes: Outcome[] = []
  try {
    await cluster.start()
    for (const listener of group) outcomes.push(await load(cluster, listener, run))
  } catch (error) {
    outcomes.push({ name: group[outcomes.length] ?? suite, lines: [(error as Error).message], told: 'failed' })
  } finally {
    await cluster.stop()
    removeNamespace(run.namespace)
  }
  const lines = await recheckStores([run.folder])
  return [...outcomes, { name: 'the traces', lines, told: lines.length > 0 ? 'failed' : 'accepted' }]
}

async function load(
  cluster: TestCluster,
  listener: Listener,
  { folder, namespace, burstMs, seed }: Run,
): Promise<Outcome> {
  const lines: string[] = []
  const told: string[] = []
  const { growth, descriptors, stop } = cluster.watchUsage()
  let before = await cluster.snapshot()
  for (const burst of bursts) {
    const program = [
      process.execPath,
      path.join(import.meta.dirname, 'load.js'),
      folder,
      listener,
      burst,
      burstMs,
      seed,
    ]
    const options = { timeout: burstMs + 60_000, killSignal: 'SIGKILL' } as const
    const { stdout } = await promisify(execFile)('ip', ['netns', 'exec', namespace, ...program.map(String)], options)
    // Gives the listener time to notice that its clients are gone.
    await sleep(200)
    const after = await cluster.snapshot()
    if (Number(stdout) === 0) lines.push(`${burst}: no request arrived`)
    if (JSON.stringify(after) !== JSON.stringify(before))
      lines.push(`${burst}: ${JSON.stringify(before)} became ${JSON.stringify(after)}`)
    before = after
    told.push(`${Number(stdout)} ${burst} (${Math.round(Math.max(...growth.values()))} MB)`)
  }
  stop()
  for (const [name, mb] of growth) if (!(mb < maxGrowthMb)) lines.push(`${name} grew by ${Math.round(mb)} MB`)
  for (const [name, count] of descriptors) if (count > maxDescriptors) lines.push(`${name} had ${count} open files`)
  return { name: listener, lines, told: told.join(', ') }
}
