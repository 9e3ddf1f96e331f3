import type { SimulationRuns } from '../simulate/model/runs.ts'
import { type Colours, count, plain } from './check-text.ts'

/** The result of simulation runs as text. The seed determines a run, so the command that reproduces it names the seed. */
export function simulationRunsText(one: SimulationRuns, ink: Colours = plain): string {
  const { model, found, runs, steps, played } = one
  const minutes = count(Math.round(played / 60_000))
  const counts = `${count(runs)} runs, ${minutes} min of simulated time, ${count(steps)} steps`
  const lines = [`${ink.bold(model)}  ${found ? ink.bad('violated') : ink.good('no violation')}  ${ink.dim(counts)}`]
  if (found) {
    const at = found.node === undefined ? '' : `, on node ${found.node}`
    lines.push(
      `  ${ink.bad(found.property)} (${found.why})${at}, ${found.story.length > 0 ? 'after' : 'without a fault'}`,
    )
    lines.push(...found.story.map(act => `    ${act}`))
  }
  lines.push(
    ink.dim(`  reproduce: muster simulate ${model} --seed ${found?.seed ?? one.seed} --runs ${found ? 1 : runs}`),
  )
  return `${lines.join('\n')}\n`
}
