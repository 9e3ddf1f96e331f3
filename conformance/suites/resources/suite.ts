import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Judgement } from '../../checker/traces/judgement.ts'
import { report } from '../../checker/traces/report.ts'
import type { SuiteResult } from '../suite.ts'
import { cibOf, type Resource } from './cib.ts'
import { growingCluster } from './growing.ts'
import { type Nodes, startNodes } from './nodes.ts'
import { type Expect, resourcesIn, type Scene, scenesOf, serviceFile, unfenced } from './scenes.ts'
import { leaksIn } from './secrets.ts'

const dummy = '/usr/lib/ocf/resource.d/heartbeat/Dummy'

/** Real agents on real processes, through what goes wrong with machines and agents. */
export async function resourcesLive(): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-resources-'))
  const missing = existsSync(dummy) ? [] : ['service']
  const all = scenesOf(folder)
  const scenes = all.filter(scene => !scene.needs.some(one => missing.includes(one)))
  const reason = `there is no ${dummy} (package resource-agents)`
  const leftOut = all.filter(scene => !scenes.includes(scene)).map(({ name }) => ({ name, reason }))
  const failures: { name: string; lines: readonly string[] }[] = []
  const told: string[] = []
  let looks = 0

  /** On a cluster of their own, one after the other. */
  async function play(net: number, cib: string, scenes: readonly Scene[], dynamic?: true): Promise<Nodes> {
    const home = path.join(folder, `cluster-${net}`)
    const lost = (node: string) => rmSync(serviceFile(folder, node), { force: true })
    const nodes = await startNodes({ folder: home, net, cib, ...(dynamic ? { dynamic } : { lost }) })
    try {
      for (const { name, play } of scenes) {
        const lines: string[] = []
        const expect: Expect = async (what, holds) => {
          looks++
          if (!(await nodes.until(holds))) lines.push(`not in time: ${what}`)
        }
        const began = performance.now()
        await play(nodes, expect).catch((error: Error) => lines.push(error.message))
        if (lines.length > 0) failures.push({ name, lines })
        told.push(`${((performance.now() - began) / 1000).toFixed(1)} s: ${name}`)
      }
    } finally {
      await nodes.stop()
      writeFileSync(path.join(home, 'log'), nodes.log.join('\n'))
    }
    if (nodes.surprises().length > 0)
      failures.push({ name: 'nodes that ended by themselves', lines: nodes.surprises() })
    const leaks = leaksIn(home)
    if (leaks.length > 0) failures.push({ name: 'secrets', lines: leaks })
    return nodes
  }

  function judge(name: string, judgement: Judgement, fine: boolean): void {
    looks++
    if (!fine) failures.push({ name, lines: report(judgement).trim().split('\n') })
    told.push(`${name}: ${report(judgement).trim().split('\n').slice(0, 2).join(';')}`)
  }

  const resources = resourcesIn(folder).filter(one => !missing.includes(one.id))
  const growing = growingCluster(folder)
  const [first, second, third] = await Promise.all([
    play(1, cibOf({}, resources), scenes),
    play(2, cibOf({ 'stonith-enabled': 'false' }, [slowToStop(folder)]), [unfenced]),
    play(3, growing.cib, growing.scenes, true),
  ])
  // Checking traces blocks this process, and requests to a cluster that still runs would time out.
  const [fenced, without, grown] = await Promise.all([first.judge(), second.judge(), third.judge()])
  judge('with fencing', fenced, fenced.judgement === 'accepted')
  judge('with a dynamic nodelist', grown, grown.judgement === 'accepted')
  // A judge that sees nothing here would prove nothing above.
  const seen = without.judgement === 'rejected' && without.rejection.why.startsWith('once does not hold')
  judge('without fencing', without, seen)
  if (failures.length === 0) rmSync(folder, { recursive: true })
  else told.push(`traces and logs are in ${folder}`)
  const played = scenes.length + growing.scenes.length + 4
  return { suite: 'resources', matched: played - failures.length, played, looks, failures, leftOut, told }
}

function slowToStop(folder: string): Resource {
  const on = (node: string): Record<string, string> => (node === 'alpha' ? { delay: '4s' } : {})
  return { id: 'web', agent: 'ocf:muster:Trial', parameters: { state: `${folder}/unfenced/` }, on, likes: 'alpha' }
}
