import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type CorosyncConf, readCorosyncConf } from '../formats/corosync-conf.ts'
import type { Setup } from '../simulate/cluster/setup.ts'
import { simulateClusters } from '../simulate/cluster/simulate.ts'
import { shippedSpec } from '../simulate/cluster/spec.ts'
import { packageRoot } from '../spec-loader/load.ts'

const runs = 40

/** Measures simulated time per CPU time for whole clusters with faults. The first seeds include JIT compilation. */
export async function benchClusterSimulation(line: (what: string, value: string) => void): Promise<void> {
  const example = (file: string): string => readFileSync(path.join(packageRoot(), 'conformance/examples', file), 'utf8')
  const text = example('three-nodes.conf').replace(/^ *token.*\n/gm, '')
  const conf = readCorosyncConf(text, 'three-nodes.conf', 'Muster').conf as CorosyncConf
  const sites = [{ conf, cib: example('cib/trial.xml'), switches: new Map() }]
  const three: Setup = { sites, summary: 'three nodes with default timeouts' }
  const spec = await shippedSpec()
  for (const [setup, seed] of [
    [three, 1],
    [three, 1 + runs],
    [three, 1 + 2 * runs],
    [undefined, 1],
  ] as const) {
    const before = process.cpuUsage()
    const { simulated, found } = await simulateClusters({ spec, setup, seed, runs })
    if (found) throw new Error(`seed ${found.seed}: ${found.violation.text}`)
    const { user, system } = process.cpuUsage(before)
    const ms = (user + system) / 1000
    const what = `${setup?.summary ?? 'random clusters'}, seeds ${seed} to ${seed + runs - 1}`
    line(what, `${Math.round(simulated / ms)} times real time, ${Math.round(ms / runs)} ms a seed`)
  }
}
