import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { random } from '../../../src/core/random.ts'
import { type CorosyncConf, readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { confText, printCorosyncConf } from '../../../src/formats/print-conf.ts'
import { onLoopback } from '../../../src/launch/cluster.ts'
import { nodeProcess } from '../../../src/launch/processes.ts'
import { controlPath } from '../../../src/runtime/control/control.ts'
import { recheckStores } from '../../lab/recheck.ts'
import type { SuiteResult } from '../suite.ts'
import { application } from './application.ts'
import { checkHistories, type Entry } from './history.ts'
import { groups, ids, type Stage, scenes } from './scenes.ts'

/** A replicated application in three groups on five nodes, under faults. A checker of its own reads what the processes have seen. */
export async function views(): Promise<SuiteResult> {
  const seed = Number(process.env.MUSTER_SEED ?? 1)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-views-'))
  const stage = await stageIn(folder, seed)
  const failures: { name: string; lines: readonly string[] }[] = []
  const told = [`seed ${seed}`]
  let [played, looks] = [0, 0]
  function record(name: string, lines: readonly string[]): void {
    played++
    if (lines.length > 0) failures.push({ name, lines })
  }
  try {
    await Promise.all(stage.nodes.map(one => one.start()))
    for (const { name, play } of scenes) {
      record(
        name,
        await play(stage).then(
          () => [],
          (error: Error) => [error.message],
        ),
      )
      if (failures.length > 0) break
      await sleep(500)
    }
  } finally {
    await Promise.all([...stage.applications.values()].flat().map(one => one.stop()))
    await Promise.all(stage.nodes.map(one => one.stop()))
  }
  for (const [group, all] of stage.applications) {
    const histories = new Map(all.map((one, i) => [i + 1, one.history]))
    const { violations, views, deliveries } = checkHistories(histories, stage.chosen)
    record(`the histories of ${group}`, violations.slice(0, 20))
    told.push(`${group}: ${deliveries} deliveries in ${views} views`)
    looks += deliveries
    const missed = checkHistories(
      new Map([...histories, [1, withoutOneDelivery(histories.get(1) ?? [])]]),
      stage.chosen,
    )
    record(
      `a lost delivery in ${group} is noticed`,
      missed.violations.length > 0 ? [] : ['the checker has accepted it'],
    )
  }
  record('the traces', await recheckStores([folder]))
  if (failures.length === 0) rmSync(folder, { recursive: true })
  else told.push(`traces and logs are in ${folder}`)
  return { suite: 'views', matched: played - failures.length, played, looks, failures, leftOut: [], told }
}

/** The control: a message is missing from the first view that has all nodes. */
function withoutOneDelivery(history: readonly Entry[]): readonly Entry[] {
  const whole = history.findIndex(one => one.event === 'view' && one.members?.length === ids.length)
  return history.toSpliced(
    history.findIndex((one, i) => i > whole && one.event === 'message'),
    1,
  )
}

async function stageIn(folder: string, seed: number): Promise<Stage> {
  const text = confText({
    totem: { transport: 'udpu', token: Number(process.env.MUSTER_TOKEN ?? 4000), token_coefficient: 0 },
    nodes: ids.map(id => ({ nodeid: id, name: `n${id}`, ring0_addr: `127.95.9.${id}` })),
  })
  const config = path.join(folder, 'corosync.conf')
  writeFileSync(config, printCorosyncConf(await onLoopback(readCorosyncConf(text, config).conf as CorosyncConf)))
  const home = (id: number): string => path.join(folder, `node-${id}`)
  const more = groups.flatMap(one => (one.opens ? [] : ['--views', one.group]))
  const nodes = ids.map(id =>
    nodeProcess({
      id,
      config,
      folder: home(id),
      seed: seed + id,
      more,
      startLimit: 120_000,
      log: line => appendFileSync(path.join(folder, 'log'), `${line}\n`),
    }),
  )
  const applications = new Map(
    groups.map(one => [
      one.group,
      ids.map(node => application({ ...one, node, socket: controlPath(home(node)), random: random(seed + node) })),
    ]),
  )
  return { nodes, home, applications, chosen: [] }
}
