import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { NodeId } from '../../../src/core/machine.ts'
import { diagnose } from '../../../src/diagnose/diagnosis.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { logSourcesIn } from './log-sources.ts'
import { reportedCases } from './reported.ts'

interface InjectedEvent {
  readonly ev: string
  readonly node?: NodeId
  readonly sig?: string
}

/**
 * Compares the diagnosis of a cluster's logs with the faults that were injected. It must report killed nodes as crashed or lost, stopped
 * nodes as stopped, and network cuts as partitions. The suite also runs the composed incidents.
 */
export async function incidents({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'incidents'
  const folder = path.join(corpus, 'corosync', 'logs')
  const runs = readdirSync(folder).filter(name => existsSync(path.join(folder, name, 'events.json')))
  const failures: { name: string; lines: readonly string[] }[] = []
  for (const name of runs.sort()) {
    const run = path.join(folder, name)
    const logs = readdirSync(run).filter(file => file.endsWith('.log.gz'))
    const { answers, causes } = diagnose(await logSourcesIn(logs.sort().map(file => path.join(run, file))))
    const lines = compared(
      [...answers, ...causes].map(({ text }) => text),
      JSON.parse(readFileSync(path.join(run, 'events.json'), 'utf8')) as readonly InjectedEvent[],
    )
    if (lines.length > 0) failures.push({ name, lines })
  }
  const reported = []
  for (const name of ['incidents', 'incidents-2', 'incidents-3'])
    reported.push(await reportedCases(path.join(corpus, name)))
  failures.push(...reported.flatMap(one => one.failures))
  const played = reported.reduce((sum, one) => sum + one.played, runs.length)
  return {
    suite,
    matched: played - failures.length,
    played,
    looks: reported.reduce((sum, one) => sum + one.looks, 3 * runs.length),
    failures,
    leftOut: [],
  }
}

function compared(diagnoses: readonly string[], injected: readonly InjectedEvent[]): string[] {
  // A daemon that refused its configuration was not running when it was to be killed.
  const refused = new Set(nodesIn(diagnoses, /corosync on node (\d+) exited with status/))
  const nodes = (wanted: (one: InjectedEvent) => boolean) =>
    unique(injected.flatMap(one => (one.node !== undefined && wanted(one) && !refused.has(one.node) ? [one.node] : [])))
  const killed = nodes(({ ev, sig }) => ev === 'signal' && sig === 'SIGKILL')
  const asked = nodes(({ ev, sig }) => (ev === 'signal' && sig === 'SIGTERM') || ev === 'cfgtool -H')
  const cut = injected.some(({ ev }) => ev.startsWith('cut') || ev.startsWith('link down'))
  const diagnosed = {
    killed: nodesIn(diagnoses, /^The log of node (\d+) breaks off/),
    stopped: nodesIn(diagnoses, /[Nn]ode (\d+) was (?:asked to shut|shut) down/),
    cut: diagnoses.some(text => text.includes('were partitioned')),
  }
  return Object.entries({ killed, stopped: asked, cut }).flatMap(([what, was]) => {
    const is = diagnosed[what as keyof typeof diagnosed]
    return String(was) === String(is) ? [] : [`${what}: ${was}, and the logs tell ${is}`]
  })
}

function nodesIn(diagnoses: readonly string[], pattern: RegExp): NodeId[] {
  return unique(diagnoses.flatMap(text => pattern.exec(text)?.[1] ?? []).map(Number))
}

function unique(ids: readonly NodeId[]): NodeId[] {
  return [...new Set(ids)].sort((a, b) => a - b)
}
