import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Ports } from '../../../src/runtime/host/ports.ts'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { linkMachines } from '../../../src/spec-loader/load.ts'
import { segmentName } from '../../../src/trace/segments.ts'
import { resources, type Setup } from '../traces/setups.ts'
import { boots, type RunPlan, simulateRun } from '../traces/simulate-run.ts'

export interface Simulated {
  readonly nodes: number
  /** Their number besides `web`, which has no monitor. */
  readonly resources: number
  readonly ms: number
  readonly acts: RunPlan['acts']
  /** The default is node-1, node-2 and so on. */
  readonly names?: readonly string[]
  readonly fencing?: boolean
  /** Replaces the cluster of `web` and its nodes. */
  readonly setup?: () => Setup
  /** The name of each node's store, which is `node` by default. */
  readonly recording?: string
}

const segmentMs = 600_000
const sticky = `<rsc_defaults><meta_attributes id="defaults"><nvpair id="sticky" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>`

const primitive = (_: unknown, i: number): string => `<primitive id="r${i}" class="ocf" provider="muster" type="Trial">
<operations><op id="r${i}-monitor" name="monitor" interval="10s" timeout="60s"/></operations></primitive>`

/** Simulates a cluster with corosync's default timeouts. The store of node N is FOLDER/N/node. */
export async function simulateStores(
  folder: string,
  { nodes, resources: count, ms, acts, names = [], fencing = true, setup, recording = 'node' }: Simulated,
): Promise<void> {
  const { program } = await loadDaemonSpecs()
  if (!program) throw new Error('the specs have errors')
  const segments = new Map<number, { readonly number: number; readonly time: number; text: string }>()
  function flush(node: number): void {
    const segment = segments.get(node)
    const store = path.join(folder, String(node), recording)
    mkdirSync(store, { recursive: true })
    if (segment) writeFileSync(path.join(store, segmentName(segment)), gzipSync(segment.text))
  }
  function store(node: number): Ports['store'] {
    let due = 0
    const append = (line: string): void => {
      const segment = segments.get(node)
      if (segment) segment.text += `${line}\n`
    }
    const admits: NonNullable<Ports['store']>['admits'] = (time, header) => {
      if (time < due) return true
      flush(node)
      due = time + segmentMs
      segments.set(node, { number: (segments.get(node)?.number ?? 0) + 1, time, text: '' })
      append([...header({})].join(''))
      return true
    }
    return { admits, append }
  }
  const ids = Array.from({ length: nodes }, (_, i) => i + 1)
  simulateRun(await linkMachines(program), {
    setup:
      setup ??
      (() => resources(fencing, { more: Array.from({ length: count }, primitive).join(''), sections: sticky, names })),
    nodes,
    seed: 1,
    acts: [...boots(0, ...ids), ...acts, { at: ms, kind: 'heal' }],
    timeouts: { token: 3000, tokenRetransmit: 714, hold: 561, consensus: 3600 },
    store,
  })
  for (const node of ids) flush(node)
}
