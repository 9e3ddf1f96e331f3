import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import type { Judgement } from '../../checker/traces/judgement.ts'
import { report } from '../../checker/traces/report.ts'
import { checkTraces } from '../../lab/check-traces.ts'
import { exitOnSignals } from '../../lab/hosts/lab.ts'
import { selected } from '../selection.ts'
import { inLabs } from '../services/lab-suite.ts'
import type { SuiteResult } from '../suite.ts'
import { faults, figures, type PlantedFault } from './faults.ts'
import { patchedCopy } from './patched-copy.ts'
import { Stage } from './stage.ts'
import { mockAgents, protocolSpec, type WorkloadName, workloads } from './workloads.ts'

interface Outcome {
  /** The failures. */
  readonly lines: readonly string[]
  readonly told: string
}

const suite = 'planted'
const sample = [
  'timers_at_half_delay',
  'saved_after_sending',
  'datagrams_delivered_twice',
  'stop_never_runs',
  'failed_fencing_succeeds',
  'previous_state_saved',
  'wrong_plug',
  'resources',
]
/** A faulty run ends when its fault is noticed, or after this time. */
const faultMs = 60_000
/** A control continues for this long after its workload, so that timers fire and leases are renewed. */
const controlMs = 4000

/** Plants faults in the runtime of real processes, whose traces have to show them. Each workload also runs without one, as a control. */
export async function planted(): Promise<SuiteResult> {
  const { MUSTER_KEEP, MUSTER_VERBOSE } = process.env
  const all = [...Object.keys(workloads), ...Object.keys(faults)]
  const names = selected(all, sample)
  exitOnSignals()
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const outcomes = await inLabs(names, 2, async name => {
    const outcome = await play(name, path.join(folder, name))
    if (MUSTER_VERBOSE) console.error([`${name}: ${outcome.told}`, ...outcome.lines].join('\n  '))
    return { name, ...outcome }
  })
  const failures = outcomes.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  const told = outcomes.map(one => `${one.name}: ${one.told}`)
  if (failures.length === 0 && !MUSTER_KEEP) rmSync(folder, { recursive: true })
  else told.push(`logs and traces are in ${folder}`)
  const played = names.length
  return { suite, played, matched: played - failures.length, looks: played, failures, leftOut: [], told }
}

async function play(name: string, folder: string): Promise<Outcome> {
  const [fault, copy] = [faults[name], `${folder}.build`]
  mkdirSync(folder)
  try {
    const stage = new Stage(folder, await patchedCopy(copy, fault ? [mockAgents, fault] : [mockAgents]))
    return await (fault ? playFault(stage, fault) : playControl(stage, name as WorkloadName)).finally(() =>
      stage.close(),
    )
  } catch (error) {
    return { lines: [(error as Error).message], told: 'failed' }
  } finally {
    rmSync(copy, { recursive: true, force: true })
  }
}

async function playControl(stage: Stage, workload: WorkloadName): Promise<Outcome> {
  await workloads[workload](stage)
  await sleep(controlMs)
  await stage.close()
  const judgement = await judgementOf(stage, workload)
  const { events, runtime } = judgement
  return judgement.judgement === 'accepted' && runtime?.saves && figures.every(figure => runtime[figure] === 0)
    ? { lines: [], told: `${events} events without a fault are accepted` }
    : { lines: report(judgement).trim().split('\n'), told: 'the control has failed' }
}

async function playFault(stage: Stage, { workload, shows }: PlantedFault): Promise<Outcome> {
  // The fault may keep the workload from its goal.
  const errors = workloads[workload](stage).then(
    () => [],
    (error: Error) => [error.message],
  )
  const isOver = (one: Judgement): boolean => one.judgement === 'rejected' || findingIn(one, shows) !== undefined
  await until(() => judgementOf(stage, workload), faultMs, 1000, isOver)
  await stage.close()
  const judgement = await judgementOf(stage, workload)
  const finding = findingIn(judgement, shows)
  if (finding !== undefined) return { lines: [], told: finding }
  const lines = [`expected: ${Object.values(shows).join(' ')}`, ...report(judgement).trim().split('\n')]
  return { lines: [...lines, ...(await errors)], told: 'not noticed with its cause' }
}

function judgementOf(stage: Stage, workload: WorkloadName): Promise<Judgement> {
  return checkTraces({ files: stage.traces(), mixed: false, ...(workload === 'protocol' && { spec: protocolSpec }) })
}

/** Describes how the fault shows, if it does so as expected. */
function findingIn(judgement: Judgement, shows: PlantedFault['shows']): string | undefined {
  if ('figure' in shows) {
    const count = judgement.runtime?.[shows.figure]
    return judgement.judgement === 'accepted' && count ? `accepted, with ${count} ${shows.figure}` : undefined
  }
  if (judgement.judgement !== 'rejected') return undefined
  const { rule, why } = judgement.rejection
  return rule === shows.rule && shows.why.test(why) ? why : undefined
}
