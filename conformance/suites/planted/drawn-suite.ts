import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { random } from '../../../src/core/random.ts'
import { checkTraces } from '../../lab/check-traces.ts'
import { exitOnSignals } from '../../lab/hosts/lab.ts'
import { textOf } from '../../lab/members.ts'
import type { SuiteResult } from '../suite.ts'
import { executedMutations, type Mutation, mutatedText, mutationText } from './mutations.ts'
import { patchedCopy, replaceCompiled } from './patched-copy.ts'
import { Stage } from './stage.ts'
import { mockAgents, type WorkloadName, workloads } from './workloads.ts'

interface Play {
  /** What an observer sees who has no trace: the end of the workload, the daemons that run, and the calls of the mocks. */
  readonly facts: readonly string[]
  readonly verdict: string
  readonly isRejected: boolean
}

interface Site {
  readonly mutation: Mutation
  readonly scenes: readonly WorkloadName[]
}

const suite = 'planted-drawn'
const scenes: readonly WorkloadName[] = ['restart', 'ring', 'resources', 'fencing', 'ticket']
/** Timers fire, leases are renewed, and a start that has outlived its timeout ends. */
const afterMs = 4500
/** A workload that has timed out continues until the longest deadline of its configuration has passed, which is that of a fencing. */
const stalledMs = 120_000
/** A play mostly waits, so this many run at once. */
const stages = 3

/**
 * Measures how many faults of the runtime its traces show. It draws MUSTER_ROUNDS mutants from the code that the workloads execute, and
 * plays each in one of those workloads. A mutant does harm if its run looks different from outside. Only a failed control fails the suite.
 */
export async function drawnFaults(): Promise<SuiteResult> {
  const { MUSTER_SEED = 1, MUSTER_ROUNDS = 30, MUSTER_VERBOSE } = process.env
  exitOnSignals()
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const told: string[] = []
  const tell = (line: string): void => void (told.push(line) && MUSTER_VERBOSE && process.stderr.write(`${line}\n`))
  const controls = new Map<WorkloadName, Play>()
  const sites = new Map<string, Site>()
  const failures: { name: string; lines: string[] }[] = []
  for (const scene of scenes) {
    const dumps = path.join(folder, `${scene}.coverage`)
    process.env.NODE_V8_COVERAGE = dumps
    const control = await play(scene, path.join(folder, scene))
    delete process.env.NODE_V8_COVERAGE
    controls.set(scene, control)
    if (control.verdict !== 'accepted' || control.facts[0] !== 'done')
      failures.push({ name: scene, lines: [control.verdict, ...control.facts] })
    // The mocks replace this file, and no run may find the machine's own agents.
    for (const mutation of (await executedMutations(dumps)).filter(
      one => one.file !== mockAgents.file.replace(/ts$/, 'js'),
    )) {
      const name = JSON.stringify(mutation)
      sites.set(name, { mutation, scenes: [...(sites.get(name)?.scenes ?? []), scene] })
    }
  }
  const [r, pool] = [random(Number(MUSTER_SEED)), [...sites.keys()].sort()]
  const counts = { drawn: 0, harmful: 0, rejected: 0, harmlessRejected: 0 }
  const draws = Array.from({ length: failures.length > 0 ? 0 : Math.min(pool.length, Number(MUSTER_ROUNDS)) }, () => {
    const { mutation, scenes } = sites.get(pool.splice(r.between(0, pool.length - 1), 1)[0] as string) as Site
    return { mutation, scene: r.pick(scenes) }
  }).values()
  async function playDraws(): Promise<void> {
    for (const { mutation, scene } of draws) {
      const found = await play(scene, path.join(folder, `${counts.drawn++}`), mutation)
      const harm = differences(controls.get(scene) as Play, found)
      counts.harmful += Math.sign(harm.length)
      if (found.isRejected) counts[harm.length > 0 ? 'rejected' : 'harmlessRejected']++
      tell(
        `${mutationText(mutation)}, in ${scene}: ${harm.length > 0 ? `harm (${harm[0]?.slice(0, 100)})` : 'no harm'}; ${found.verdict}`,
      )
    }
  }
  await Promise.all(Array.from({ length: stages }, playDraws))
  const { drawn, harmful, rejected, harmlessRejected } = counts
  tell(
    `seed ${MUSTER_SEED} draws ${drawn} of ${sites.size} mutants: ${rejected} of the ${harmful} harmful ones are rejected, and ${harmlessRejected} others`,
  )
  if (process.env.MUSTER_KEEP) tell(`logs and traces are in ${folder}`)
  else rmSync(folder, { recursive: true })
  return { suite, played: drawn, matched: drawn, looks: harmful, failures, leftOut: [], told }
}

function differences(control: Play, other: Play): string[] {
  return [
    ...other.facts.filter(one => !control.facts.includes(one)),
    ...control.facts.filter(one => !other.facts.includes(one)).map(one => `lacks ${one}`),
  ]
}

async function play(scene: WorkloadName, folder: string, mutation?: Mutation): Promise<Play> {
  const copy = `${folder}.build`
  mkdirSync(folder)
  const stage = new Stage(folder, await patchedCopy(copy, [mockAgents]))
  if (mutation) replaceCompiled(copy, mutation.file, mutatedText(mutation))
  const end = await workloads[scene](stage).then(
    () => sleep(afterMs, 'done'),
    (error: Error) =>
      sleep(stage.running().includes(1) && error.message.startsWith('timed out') ? stalledMs : 0, error.message),
  )
  const running = `running: ${stage.running()}`
  await stage.close()
  rmSync(copy, { recursive: true })
  const calls = textOf(stage.file('calls')).replaceAll(folder, '').split('\n')
  const active = ['plain', 'killed', 'slow']
    .filter(name => existsSync(stage.file(name)))
    .map(name => `${name} is left active`)
  const judgement = await checkTraces({ files: stage.traces(), mixed: false })
  const { judgement: verdict } = judgement
  const why = verdict === 'rejected' ? [judgement.rejection.why] : verdict === 'undetermined' ? judgement.reasons : []
  return {
    facts: [end, running, ...stage.killed.map(id => `node ${id} did not stop`), ...new Set(calls), ...active],
    verdict: [verdict, ...why].join(': ').slice(0, 200),
    isRejected: verdict === 'rejected',
  }
}
