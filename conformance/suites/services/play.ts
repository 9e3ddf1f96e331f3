import { Lab } from '../../lab/hosts/lab.ts'
import { showsFaultyPlan } from '../../lab/hosts/muster.ts'
import { recheckCluster } from '../../lab/hosts/recheck.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { storesFlushed } from '../../lab/recheck.ts'
import { Cluster, namesOf } from './cluster.ts'
import { activeTwice, downtime } from './history.ts'
import type { Scenario } from './scenario.ts'

export interface Run {
  readonly scenario: Scenario
  readonly nodes: number
  readonly stack: Stack
}

export interface Outcome extends Run {
  /** Empty if the run passed. */
  readonly failures: readonly string[]
  /** It ended at an expectation that Pacemaker is known to miss. */
  readonly missed: boolean
  readonly fenced: readonly string[]
  readonly downtime: number | undefined
  readonly remark: string | undefined
  readonly checks: number
}

/** Runs a scenario on new hosts, then checks what holds for all: nothing active twice, who was fenced, the traces. */
export async function play(run: Run, folder: string): Promise<Outcome> {
  const { scenario, nodes, stack } = run
  const lab = new Lab(folder, nodes)
  const cluster = new Cluster(lab, stack)
  const ending = await scenario.run(cluster).catch((error: Error) => error)
  const down = downtime(lab.samples, scenario.service ?? 'http', Date.now())
  if (ending instanceof Error) {
    lab.log(ending.message)
    for (const host of lab.hosts) lab.log(`status of ${host.name}: ${JSON.stringify(await stack.status(host))}`)
  }
  await storesFlushed()
  await lab.close()

  const twice = activeTwice(lab.samples, scenario.clones ?? [])
  const failures = scenario.unsafe ? (twice.length > 0 ? [] : ['expected: a resource is active twice']) : twice
  const fenced = [...lab.power.fenced].sort()
  const known = stack.kind === 'pacemaker' ? scenario.pacemakerMisses : undefined
  const missed = ending instanceof Error && known?.expectation.test(ending.message) === true
  if (ending instanceof Error) {
    if (!missed) failures.push(ending.message)
  } else if (fenced.join(', ') !== namesOf(ending.fenced))
    failures.push(`fenced: ${fenced.join(', ') || 'no node'}; expected: ${namesOf(ending.fenced) || 'no node'}`)

  const caught = lab.hosts.flatMap(host => host.log('muster.log').split('\n').filter(showsFaultyPlan))
  failures.push(...caught.filter(line => !scenario.refusal?.test(line)).slice(0, 3))
  // Another checkout has other specs.
  const isRechecked = stack.name === 'muster'
  if (isRechecked && failures.length === 0) failures.push(...(await recheckCluster(lab.hosts, scenario.traces)))
  const remark = ending instanceof Error ? (missed ? known?.remark : undefined) : ending.remark
  return {
    ...run,
    failures,
    missed,
    fenced,
    downtime: down,
    remark,
    checks: cluster.checks + (isRechecked ? 3 : 2),
  }
}
