import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { type NodeProcess, nodeProcess } from '../../src/launch/processes.ts'
import { until } from '../../src/launch/until.ts'
import type { Ports } from '../../src/runtime/host/ports.ts'
import { sleep } from '../../src/runtime/host/timer.ts'
import { loadDaemonSpecs } from '../../src/spec-loader/daemons.ts'
import { linkMachines } from '../../src/spec-loader/load.ts'
import { segmentName, segmentsIn, storeFolder } from '../../src/trace/segments.ts'
import { resources } from '../suites/traces/setups.ts'
import { boots, simulateRun } from '../suites/traces/simulate-run.ts'
import { median, rounds } from './figures.ts'
import { measuredCommand } from './measured-check.ts'

type Line = (what: string, value: string) => void

const ids = [1, 2, 3]
const hourMs = 3_600_000
const minutes = Number(process.env.MUSTER_MINUTES ?? 60)

const primitive = (name: string): string => `<primitive id="${name}" class="ocf" provider="muster" type="Trial">
<operations><op id="${name}-monitor" name="monitor" interval="10s" timeout="60s"/></operations></primitive>`
const cib = `<cib validate-with="pacemaker-3.0"><configuration><crm_config/><nodes/><resources>
<primitive id="power" class="stonith" type="fence_muster"/>${['web', 'mail', 'db'].map(primitive).join('')}</resources>
<constraints><rsc_location id="home" rsc="web" node="n3" score="100"/></constraints></configuration></cib>`

/** Three nodes on loopback, with their three resources started. */
interface Cluster {
  readonly nodes: readonly NodeProcess[]
  readonly segments: () => string[]
  /** Resolves with the time at which a node next logs such a line. */
  readonly logged: (pattern: RegExp) => Promise<number>
}

async function inFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-recording-'))
  return await work(folder).finally(() => rmSync(folder, { recursive: true }))
}

function withCluster<T>(record: string, work: (cluster: Cluster) => Promise<T>): Promise<T> {
  return inFolder(async folder => {
    const [config, cibFile] = [path.join(folder, 'corosync.conf'), path.join(folder, 'cib.xml')]
    const list = ids.map(
      id => `node {\nname: n${id}\nnodeid: ${id}\nring0_addr: 127.89.${process.pid % 250}.${id}\n}\n`,
    )
    const totem = 'totem {\nversion: 2\ncluster_name: bench\ntransport: udpu\ntoken: 3000\ntoken_coefficient: 0\n}'
    writeFileSync(config, `${totem}\nnodelist {\n${list.join('')}}\nquorum {\nprovider: corosync_votequorum\n}\n`)
    writeFileSync(cibFile, cib)
    const lines: { readonly text: string; readonly time: number }[] = []
    const log = (text: string): void => void lines.push({ text, time: performance.now() })
    const stateOf = (id: number): string => path.join(folder, `node-${id}`)
    const more = ['--cib', cibFile, '--record', record]
    const nodes = ids.map(id => nodeProcess({ id, config, folder: stateOf(id), seed: id, more, log }))
    async function logged(pattern: RegExp): Promise<number> {
      const from = lines.length
      const time = (): number | undefined => lines.slice(from).find(one => pattern.test(one.text))?.time
      if (!(await until(() => time() !== undefined, 120_000, 100))) throw new Error(`no node logs ${pattern}`)
      return time() as number
    }
    try {
      await Promise.all([logged(/node 3: start of web done/), ...nodes.map(one => one.start())])
      await sleep(3000)
      const segments = (): string[] => ids.flatMap(id => segmentsIn(path.join(storeFolder(stateOf(id)), 'node')))
      return await work({ nodes, segments, logged })
    } finally {
      await Promise.all(nodes.map(one => one.kill()))
      // Agents outlive a killed node, and write into its folder.
      await sleep(2000)
    }
  })
}

function recheck(files: readonly string[]): string {
  const { stdout, cpuSeconds, peakBytes } = measuredCommand(['conform', '--json', ...files])
  return `${JSON.parse(stdout).events} events, ${cpuSeconds.toFixed(1)} CPU s, ${Math.round(peakBytes / 1e6)} MB`
}

/** The growth of the stores of an idle cluster, and the cost of rechecking them. */
export function benchIdleStore(line: Line): Promise<void> {
  return withCluster('256M', async ({ segments }) => {
    const size = (): number => segments().reduce((sum, file) => sum + statSync(file).size, 0) / ids.length
    const before = size()
    line('rechecking the start alone', recheck(segments()))
    await sleep(minutes * 60_000)
    line('idle, for each node', `${(((size() - before) * 60) / minutes / 1e6).toFixed(2)} MB an hour`)
    line(`rechecking ${minutes} idle minutes of three nodes`, recheck(segments()))
  })
}

/** The time from a kill -9 until the node's resource runs elsewhere, and the part of it after the new ring has formed. */
export async function benchRecordedFailover(line: Line): Promise<void> {
  const times = new Map(['off', '256M'].map(record => [record, { whole: [] as number[], rest: [] as number[] }]))
  for (let round = 0; round < rounds; round++)
    for (const [record, { whole, rest }] of times)
      await withCluster(record, async ({ nodes, logged }) => {
        const killed = performance.now()
        const [formed, started] = await Promise.all([
          logged(/formed ring/),
          logged(/start of web done/),
          nodes[2]?.kill(),
        ])
        whole.push(started - killed)
        rest.push(started - formed)
      })
  for (const [record, { whole, rest }] of times)
    line(
      `failover with --record ${record}`,
      `${median(whole).toFixed(0)} ms, ${median(rest).toFixed(0)} after the new ring`,
    )
}

/** Rechecks one idle hour and ten. They are simulated, so their events have no observations. */
export async function benchLongRecheck(line: Line): Promise<void> {
  const { program } = await loadDaemonSpecs()
  if (!program) throw new Error('the specs have errors')
  const machineOf = await linkMachines(program)
  await inFolder(async folder => {
    const folders = ids.map(id => path.join(folder, String(id)))
    const acts = [...boots(0, ...ids), { at: 10 * hourMs + 60_000, kind: 'heal' } as const]
    const timeouts = { token: 3000, tokenRetransmit: 714, hold: 561, consensus: 3600 }
    const store = (id: number): Ports['store'] => simulatedStore(folders[id - 1] as string)
    simulateRun(machineOf, { setup: resources, nodes: 3, seed: 1, acts, timeouts, store })
    for (const hours of [1, 10])
      line(`rechecking ${hours} simulated h`, recheck(folders.flatMap(one => segmentsIn(one).slice(0, 6 * hours))))
  })
}

/** Writes a segment after every ten minutes. */
function simulatedStore(folder: string): Ports['store'] {
  mkdirSync(folder)
  let [number, text] = [0, '']
  return {
    admits: (time, header) => {
      if (time < (number * hourMs) / 6) return true
      if (text)
        writeFileSync(path.join(folder, segmentName({ number, time: ((number - 1) * hourMs) / 6 })), gzipSync(text))
      text = `${[...header({})].join('')}\n`
      number++
      return true
    },
    append: line => {
      text += `${line}\n`
    },
  }
}
