import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connectGroup, type GroupClient } from '../../../src/client/index.ts'
import { loadSpecs } from '../../../src/specs/load.ts'
import { conform } from '../../checker/traces/conform.ts'
import { lawsOf } from '../../checker/traces/laws.ts'
import { report } from '../../checker/traces/report.ts'
import type { SuiteResult } from '../suite.ts'
import { firstSatellite, type Scene, startScene } from './scene.ts'

const satellites = 50
const token = Number(process.env.MUSTER_TOKEN ?? 3_000)
/** Milliseconds between two messages, each of the next satellite. */
const pause = 200
const patience = 60_000

/** A client of a satellite, or of a node of the ring, and what it heard. */
interface Listener {
  readonly node: number
  readonly client: GroupClient
  readonly heard: string[]
  members: number
  missed: number
}

/** A parent is killed while its satellites speak: others adopt them, and all hear everything once and in one order. */
export async function satellitesLive(): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-satellites-'))
  const lines: string[] = []
  const told: string[] = []
  let looks = 0
  const expect = (holds: boolean, what: string) => {
    looks++
    if (!holds) lines.push(what)
  }
  const scene = await startScene({ folder, satellites, token })
  const listeners: Listener[] = []
  try {
    expect(await until(() => scene.attached.size === satellites), `${scene.attached.size} satellites found a parent`)
    for (const node of [2, ...Array.from({ length: satellites }, (_, i) => firstSatellite + i)])
      listeners.push(await listen(scene, node))
    expect(await until(() => listeners.every(one => one.members === listeners.length)), 'not all see all members')

    let sent = 0
    const speaking = setInterval(() => {
      const next = listeners[1 + (sent % satellites)] as Listener
      sent++
      next.client.send(Buffer.from(String(sent))).catch((error: Error) => lines.push(`${next.node}: ${error.message}`))
    }, pause)
    await sleep(2_000)
    const orphans = [...scene.attached].filter(([, parent]) => parent === 1).map(([id]) => id)
    const killed = performance.now()
    await scene.parents[0]?.kill()
    const adopted = () => orphans.every(id => (scene.attached.get(id) ?? 1) !== 1)
    expect(await until(adopted), 'not all are adopted')
    const { attached, ring } = scene.latest()
    await sleep(2_000)
    clearInterval(speaking)
    await until(() => listeners.every(one => one.heard.length >= sent))

    const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
    told.push(
      `${orphans.length} of ${satellites} satellites lost their parent; the last was adopted ${seconds(attached - killed)} after its death, ` +
        `${seconds(attached - ring)} after the new ring (token timeout ${token} ms)`,
      `${sent} messages, ${listeners.length * sent} deliveries`,
    )
    const order = (listeners[0] as Listener).heard.join(' ')
    for (const { node, heard, missed } of listeners) {
      expect(heard.length === sent, `node ${node} heard ${heard.length} of ${sent} messages`)
      expect(new Set(heard).size === heard.length, `node ${node} heard something twice`)
      expect(heard.join(' ') === order, `node ${node} heard another order than node 2`)
      expect(missed === 0, `node ${node} was told that something is missing`)
    }
  } finally {
    for (const { client } of listeners) await client.close()
    for (const one of scene.satellites) one.stop()
    await Promise.all([...scene.satellites.map(one => one.ended), ...scene.parents.slice(1).map(one => one.stop())])
  }
  const { program } = await loadSpecs()
  if (!program) throw new Error('the specs have errors')
  const judgement = conform(scene.traces, await lawsOf(program))
  expect(judgement.judgement === 'accepted', report(judgement))
  told.push(report(judgement).trim().replace(/\n */g, '; '))
  if (lines.length === 0) rmSync(folder, { recursive: true })
  else told.push(`traces are in ${folder}`)
  const failures = lines.length > 0 ? [{ name: 'a parent is killed', lines: lines.slice(0, 20) }] : []
  return { suite: 'satellites', matched: 1 - failures.length, played: 1, looks, failures, leftOut: [], told }
}

async function listen(scene: Scene, node: number): Promise<Listener> {
  const heard: string[] = []
  const client = await connectGroup({
    socket: scene.socketOf(node),
    pid: 1,
    onEvent: event => {
      if (event.event === 'deliver') heard.push(Buffer.from(event.body).toString())
      if (event.event === 'configuration') listener.members = event.members.length
      // Only satellites say it.
      if ((event.event as string) === 'missed') listener.missed++
    },
  })
  const listener: Listener = { node, client, heard, members: 0, missed: 0 }
  await client.join('scene')
  return listener
}

async function until(holds: () => boolean): Promise<boolean> {
  for (const end = performance.now() + patience; performance.now() < end; await sleep(50)) if (holds()) return true
  return holds()
}
