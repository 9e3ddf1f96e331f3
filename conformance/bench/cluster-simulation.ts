import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Tally } from '../../src/simulate/cluster/simulate.ts'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { builtRelease } from '../suites/installed/releases.ts'

const baseline = 'eee2db0e'
const runs = 60

const reportsCpuTime = "process.on('exit', () => console.error(JSON.stringify(process.cpuUsage())))"

/** Runs the same seeds of `muster simulate cluster` with this checkout and with release 0.6.0, at the same time. Each draws its own faults. */
export async function benchClusterSimulation(line: (what: string, value: string) => void): Promise<void> {
  const [before, now] = await Promise.all([simulate(await builtRelease(baseline)), simulate(packageRoot())])
  const compare = (what: string, figure: (one: typeof now) => number): void =>
    line(
      what,
      `${figure(before).toFixed(1)} with ${baseline}, ${figure(now).toFixed(1)} now, ratio ${(figure(now) / figure(before)).toFixed(2)}`,
    )
  compare('faults and commands per CPU second', one => one.faults / one.seconds)
  compare('faults and commands per seed', one => one.faults / one.runs)
  compare('CPU seconds per seed', one => one.seconds / one.runs)
  compare('thousands of events per CPU second', one => one.steps / one.seconds / 1000)
}

async function simulate(folder: string): Promise<Tally & { readonly seconds: number }> {
  const command = [
    `${folder}/dist/src/cli/main.js`,
    'simulate',
    'cluster',
    '--seed',
    '1',
    '--runs',
    String(runs),
    '--json',
  ]
  const preload = `data:text/javascript,${encodeURIComponent(reportsCpuTime)}`
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ['--import', preload, ...command])
  const { user, system } = JSON.parse(stderr.trim().split('\n').at(-1) ?? '') as NodeJS.CpuUsage
  return { ...(JSON.parse(stdout) as Tally), seconds: (user + system) / 1e6 }
}
