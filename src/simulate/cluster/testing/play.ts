import { factsOf } from '../cib.ts'
import type { Spec } from '../daemons.ts'
import { runSchedule } from '../run.ts'
import { mutatedSpec, simulatedMutants } from '../spec.ts'
import type { Scheduled } from '../variants.ts'
import { kindOf } from '../world.ts'

/** The property whose violation has ended a run, if any, the kinds of its lapses, and its log. */
export async function play(
  trial: Scheduled,
  faults = trial.faults,
): Promise<{ property: string | undefined; lapses: string[]; log: string }> {
  const lines: string[] = []
  const { violation, lapses } = await runSchedule(trial, faults, line => lines.push(line))
  return { property: violation?.property, lapses: lapses.map(kindOf), log: lines.join('\n') }
}

/** The spec with one change in a machine, for a fault that needs clocks or a cluster, and that no model catches. */
export async function mutant(machine: string, from: string, to: string): Promise<Spec> {
  const like = (await simulatedMutants()).find(one => one.machine.name === machine)
  const [change] = like?.decl.changes ?? []
  if (!like || !change) throw new Error(`${machine} has no named mutant`)
  return mutatedSpec({ ...like, decl: { ...like.decl, changes: [{ ...change, from, to }] } })
}

export function withCibs(trial: Scheduled, edit: (cib: string) => string): Scheduled {
  const sites = trial.setup.sites.map(site => ({ ...site, cib: edit(site.cib) }))
  return { ...trial, setup: { ...trial.setup, sites }, facts: sites.map(factsOf) }
}
