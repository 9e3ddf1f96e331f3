import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { recordDaemons, type Store } from '../../../src/simulate/cluster/recording.ts'
import { type Run, runSchedule } from '../../../src/simulate/cluster/run.ts'
import type { Scheduled } from '../../../src/simulate/cluster/variants.ts'
import type { World } from '../../../src/simulate/cluster/world.ts'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { conform } from '../../checker/traces/conform.ts'
import { linkRelease, type Release } from '../../checker/traces/linked-release.ts'
import {
  type CheckFiles,
  checkRecordings,
  type Recording,
  type Verdict,
} from '../../checker/traces/sites/recordings.ts'
import { writeStore } from './write-store.ts'

export interface RecordedRun {
  readonly run: Run
  /** The names of the machines that have a store. */
  readonly machines: readonly string[]
  readonly recordings: readonly Recording[]
  /** Checks the stores as `muster conform` does with the trial's specs, without those of these machines. */
  readonly check: (without?: readonly string[]) => Promise<readonly Verdict[]>
}

let shipped: Promise<Release> | undefined

async function shippedRelease(): Promise<Release> {
  const { program, diagnostics } = await loadDaemonSpecs()
  if (!program) throw new Error(`the specs have errors: ${diagnostics[0]?.message}`)
  return linkRelease(program)
}

/** Runs a trial whose daemons record themselves. The stores are removed when `use` ends, unless MUSTER_KEEP is set. */
export async function withRecordedRun<T>(trial: Scheduled, use: (recorded: RecordedRun) => Promise<T>): Promise<T> {
  let [stores, sites]: [readonly Store[], World['sites']] = [[], []]
  const observe = (world: World): void => {
    stores = recordDaemons(world)
    sites = world.sites
    trial.observe?.(world)
  }
  // An error that is planted in the scheduler is a fault of Muster itself, which the rule `planned` rightly rejects.
  const faults = trial.faults.filter(one => one.kind !== 'plan-throws')
  const run = await runSchedule({ ...trial, observe, records: false }, faults)
  const folder = mkdtempSync(path.join(tmpdir(), `muster-verdicts-${trial.seed}-`))
  const written = stores.map(store => {
    const site = store.machine.site ? sites.indexOf(store.machine.site) : 0
    const recording = store.name === 'node' && site > 0 ? `node:${site + 1}` : store.name
    return { machine: store.machine.name, recording, files: writeStore(store, folder) }
  })

  function recordingsOf(without?: readonly string[]): Recording[] {
    const kept = written.filter(one => !without?.includes(one.machine) && one.files.length > 0)
    return [...new Set(kept.map(one => one.recording))]
      .sort()
      .map((name): Recording => ({ name, files: kept.flatMap(one => (one.recording === name ? one.files : [])) }))
  }

  async function check(without?: readonly string[]): Promise<readonly Verdict[]> {
    shipped ??= shippedRelease()
    const release = { ...(await shipped), machineOf: trial.spec }
    const checkFiles: CheckFiles = async (files, selection) => conform(files, release, selection)
    const verdicts = await checkRecordings(recordingsOf(without), checkFiles)
    if (typeof verdicts === 'string') throw new Error(verdicts)
    return verdicts
  }

  try {
    return await use({
      run,
      machines: [...new Set(written.map(one => one.machine))],
      recordings: recordingsOf(),
      check,
    })
  } finally {
    if (!process.env.MUSTER_KEEP) rmSync(folder, { recursive: true })
  }
}

export function rejectionIn(verdicts: readonly Verdict[]): string | undefined {
  for (const one of verdicts)
    if (one.judgement === 'rejected')
      return `${one.recording}, node ${one.rejection.node}: ${one.rejection.why.slice(0, 300)}`
  return undefined
}

export function doubtIn(verdicts: readonly Verdict[]): string | undefined {
  for (const one of verdicts)
    if (one.judgement === 'undetermined') return `${one.recording}: ${one.reasons[0]?.slice(0, 300)}`
  return undefined
}
