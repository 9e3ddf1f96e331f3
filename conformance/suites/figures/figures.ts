/*
 * `slow_changes` counts new rings, fencings and needless starts while each fsync takes 10 s, and times the acknowledgement of a
 * change. `failover` and `slow_failover` time a failover on healthy disks, and while each fsync takes 5 s. `costly_plan` counts
 * new rings during runs of the scheduler that take several CPU seconds on each node. `large` starts 5,000 resources, and measures
 * what one change then costs, since the scheduler always runs on the whole CIB. `throughput` counts messages of 1 KiB a second,
 * among nodes that run resources.
 */

import { mkdtempSync, rmSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { firstCib, type Stack } from '../../lab/hosts/stack.ts'
import { selected } from '../selection.ts'
import { Cluster } from '../services/cluster.ts'
import { attributes, costlyPlan, failover, installSlowFsync, slowChanges, throughput } from './grey-rows.ts'
import { idle, large, type Report, type Row, start } from './rows.ts'
import { installAgents, workload } from './workload.ts'

const rows: Readonly<Record<string, Row>> = {
  idle,
  start,
  large,
  attributes,
  slow_changes: slowChanges,
  slow_failover: failover(5),
  failover: failover(0),
  costly_plan: costlyPlan,
  throughput,
}
const withoutPacemaker: readonly Row[] = [large, costlyPlan, throughput]

/**
 * Benchmarks Muster and then the installed corosync and Pacemaker on three lab hosts, and needs root. MUSTER_SCENARIOS and MUSTER_STACKS
 * select benchmarks and stacks. The stack `baseline` is the built checkout that MUSTER_BASELINE names.
 */
export async function benchBesidePacemaker(line: (what: string, value: string) => void): Promise<void> {
  const { MUSTER_STACKS, MUSTER_BASELINE } = process.env
  const others = [...(MUSTER_BASELINE ? [muster('baseline', MUSTER_BASELINE)] : []), pacemaker]
  for (const name of selected(Object.keys(rows))) {
    const row = rows[name] as Row
    // A fast machine plans every CIB that is accepted within a few seconds. Without its optimising compiler, it is like a slow one.
    const stacks = [withoutTrace(row === costlyPlan ? ['--no-opt'] : []), ...others]
    const names = MUSTER_STACKS?.split(',') ?? [
      'muster',
      'baseline',
      ...(withoutPacemaker.includes(row) ? [] : ['pacemaker']),
    ]
    const ours = new Map<string, number>()
    for (const stack of stacks.filter(one => names.includes(one.name)))
      await measure(stack, row, (figure, value) => {
        const known = value === 0 ? undefined : ours.get(figure)
        if (stack.name === 'muster') ours.set(figure, value)
        const ratio = known === undefined ? '' : `; Muster has ${(known / value).toFixed(3)} of that`
        line(`${stack.name}, ${figure}`, `${Number(value.toPrecision(3))}${ratio} (load ${loadavg()[0]?.toFixed(1)})`)
      })
  }
}

/** Runs one benchmark. The lab's folder is kept after a failure, and with MUSTER_VERBOSE. */
async function measure(stack: Stack, row: Row, report: Report): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-figures-'))
  const lab = new Lab(folder, 3)
  try {
    installAgents(lab)
    installSlowFsync(lab)
    const cluster = new Cluster(lab, stack)
    await cluster.up(workload(0, 'Light'))
    await row(cluster, report)
  } catch (error) {
    throw new Error(`${(error as Error).message}; the logs are in ${folder}`)
  } finally {
    await lab.close()
  }
  if (!process.env.MUSTER_VERBOSE) rmSync(folder, { recursive: true })
}

/** Muster as installed. MUSTER_NODE_FLAGS go to Node, such as `--cpu-prof`; MUSTER_FLAGS go to the daemon, such as `--trace`. */
function withoutTrace(nodeFlags: readonly string[]): Stack {
  const flags = (name: string): string[] => process.env[name]?.split(' ') ?? []
  const cli = [process.execPath, ...nodeFlags, ...flags('MUSTER_NODE_FLAGS'), mainProgram]
  const files = ['--config', '/etc/corosync/corosync.conf', '--state', '/var/lib/muster', '--cib', firstCib]
  return {
    ...muster('muster', packageRoot()),
    start: host => host.daemon('muster', ...cli, 'node', ...files, '--id', String(host.id), ...flags('MUSTER_FLAGS')),
  }
}
