import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { until } from '../../../src/launch/until.ts'
import { type ForkedCrowd, forkCrowd } from '../../suites/satellites/crowd-process.ts'
import { createFleet, type Fleet } from '../../suites/satellites/fleet.ts'
import { measuredNode } from './measured-node.ts'

export type Line = (what: string, value: string) => void

/** Four parents with the default token timeout, and probes of their CPU time and memory. Linux only. */
export interface Rig extends Fleet {
  readonly crowd: (ids: readonly number[], groups: Readonly<Record<number, string>>) => Promise<ForkedCrowd>
  /** Resolves with the time at which the ring of all four was formed. */
  readonly start: () => Promise<number>
  /** The CPU seconds of all parents together. */
  readonly cpu: () => number
  /** The bytes of node 2 after a garbage collection: live JavaScript data, the resident set, and V8's young generation. */
  readonly memory: () => Promise<{ readonly live: number; readonly resident: number; readonly young: number }>
}

export const parents = [1, 2, 3, 4]

export async function withRig<T>(satellites: readonly number[], run: (rig: Rig) => Promise<T>): Promise<T> {
  // Use memory if possible: real satellites have a disk each, whereas here thousands would share one.
  const folder = mkdtempSync(path.join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'muster-bench-'))
  const crowds: Promise<ForkedCrowd>[] = []
  let memory: number[] | undefined
  const fleet = createFleet({
    folder,
    ring: parents,
    satellites,
    cli: measuredNode,
    log: (node, line) => {
      if (line.startsWith('memory ')) memory = line.split(' ').slice(1).map(Number)
      else if (/halted|Error/.test(line)) process.stderr.write(`node ${node}: ${line}\n`)
    },
  })
  const whole = () => [...fleet.rings.values()].find(ring => ring.members === parents.length)
  try {
    return await run({
      ...fleet,
      crowd: (ids, groups) => {
        const crowd = forkCrowd({ config: fleet.config, folder, ids, groups })
        crowds.push(crowd)
        return crowd
      },
      start: async () => {
        await Promise.all(fleet.nodes.map(node => node.start()))
        if (!(await until(() => whole() !== undefined, 30_000, 5))) throw new Error('the parents form no ring')
        return whole()?.at ?? 0
      },
      cpu: () => fleet.nodes.reduce((sum, node) => sum + cpuOf(node.pid()), 0),
      memory: async () => {
        memory = undefined
        process.kill(fleet.nodes[1]?.pid() as number, 'SIGUSR2')
        await until(() => memory !== undefined)
        const [live = Number.NaN, resident = Number.NaN, young = Number.NaN] = memory ?? []
        return { live, resident, young }
      },
    })
  } finally {
    await Promise.allSettled([...fleet.nodes.map(node => node.kill()), ...crowds.map(async one => (await one).stop())])
    rmSync(folder, { recursive: true, force: true })
  }
}

function cpuOf(pid: number | undefined): number {
  const threads = pid === undefined ? [] : readdirSync(`/proc/${pid}/task`)
  const nanoseconds = threads.map(id => Number.parseInt(readFileSync(`/proc/${pid}/task/${id}/schedstat`, 'utf8'), 10))
  return nanoseconds.reduce((sum, one) => sum + one, 0) / 1e9
}

export const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`
