/*
 * These scenarios take the commands for the PostgreSQL cluster from the manual, and run them in three user-mode Linux guests with
 * Debian 12, systemd and Debian's packages. They change the names, the addresses and the fence agent. Because guests are slow,
 * they also raise the token to 10 s, and multiply the operations' intervals and timeouts by five, so their times do not predict
 * those of real machines. A client inserts up to ten numbered rows a second through the floating address. Select them with
 * MUSTER_SCENARIOS='postgresql*' in the suite `guests`.
 */

import path from 'node:path'
import { packageVersion } from '../../../src/spec-loader/project.ts'
import type { Guests } from '../../lab/guests/lab.ts'
import { previousPackage } from '../installed/releases.ts'
import { Section, type Step, stepsOf } from './guide.ts'
import {
  createDatabase,
  emptyMachines,
  failOver,
  formCluster,
  rebuild,
  type Seen,
  switchOver,
  untilReplicating,
  untilStatus,
} from './postgresql-recipe.ts'
import { RowWriter } from './row-writer.ts'
import { expectFenced, type Scenario } from './scenario.ts'

/** The longest time without an acknowledged row in each step, in seconds. */
type Outages = Record<string, number>

/** Sets the guide's cluster up with the release `version`, and plays the steps under a client. No acknowledged row may be lost. */
async function underClient(
  lab: Guests,
  version: string,
  play: (client: RowWriter) => Promise<Outages>,
): Promise<string> {
  await formCluster(lab, version)
  await createDatabase(lab)
  const client = new RowWriter(lab)
  try {
    const outages = await play(client)
    const lost = await client.lost()
    lab.expect(`no acknowledged row is lost; these are: ${lost}`, lost.length === 0)
    await lab.each('muster resource status --wait')
    return `${client.acknowledged.length} rows, none lost; longest outages: ${outagesText(outages)}`
  } finally {
    client.close()
  }
}

function outagesText(outages: Outages): string {
  return Object.entries(outages)
    .map(([step, seconds]) => `${step} ${seconds.toFixed(1)} s`)
    .join(', ')
}

/** Each promotion of PostgreSQL begins a new timeline. */
async function expectPromotions(lab: Guests, primary: number, count: number): Promise<void> {
  const file = await lab.on(
    primary,
    `runuser -l postgres -c "psql -Atc 'SELECT pg_walfile_name(pg_current_wal_lsn())'"`,
  )
  // The first promotion, which follows the first start, begins timeline 2.
  const promotions = Number.parseInt(file.slice(0, 8), 16) - 2
  lab.expect(`the primary has changed ${count} times; it has ${promotions} times`, promotions === count)
}

async function recipe(lab: Guests): Promise<string> {
  await emptyMachines(lab, packageVersion())
  return underClient(lab, packageVersion(), async client => {
    const switchover = await client.outageOf(() => switchOver(lab))
    let primary = 3
    const failover = await client.outageOf(async () => (primary = await failOver(lab, primary)))
    const rebuilding = await client.outageOf(async () => {
      await rebuild(lab, 3)
      await untilReplicating(lab, primary)
    })
    await expectPromotions(lab, primary, 2)
    expectFenced(lab, 'g1', 'g2', 'g3', 'g3')
    return { switchover, failover, rebuilding }
  })
}

/** Runs steps on `node`. A step with a condition is repeated until its output meets it. */
async function follow(lab: Guests, steps: readonly Step[], node: number, other: number): Promise<void> {
  const allPositive = ({ scores }: Seen): boolean => scores.every(score => score > 0)
  const conditions: Record<string, (seen: Seen) => boolean> = {
    'OTHER has 1001 and all scores are positive': seen => seen.scores[other - 1] === 1001 && allPositive(seen),
    "this node's score is negative": ({ scores }) => Number(scores[node - 1]) < 0,
    'no node is offline': ({ online }) => online.length === lab.ids.length,
    'all scores are positive': allPositive,
  }
  for (const { command, until } of steps) {
    const script = command
      .replace('NAME', `g${node}`)
      .replace('OTHER', `g${other}`)
      .replace('VERSION', packageVersion())
    if (until === undefined) await lab.on(node, script)
    else {
      const holds = conditions[until]
      if (holds === undefined) throw new Error(`the scenario does not know the condition "${until}"`)
      await untilStatus(lab, node, `on g${node}, ${until}`, holds, script)
    }
  }
}

/** The primary begins on g1, and each upgrade of its node moves it on: to a node of the old release, and then to one of the new. */
async function upgrade(lab: Guests): Promise<string> {
  const [leave = [], replace = []] = new Section('upgrade.md', 'One node at a time').blocks('sh', 2).map(stepsOf)

  const file = await previousPackage()
  const [, previous = ''] = path.basename(file).split('_')
  await emptyMachines(lab, packageVersion())
  for (const id of lab.ids) await lab.act('put', id, file, `/root/${path.basename(file)}`)
  return underClient(lab, previous, async client => {
    const moves: Outages = {}
    const upgrades: Outages = {}
    for (const [node, other] of [[1, 3], [2], [3, 1]] as const) {
      if (other) moves[`switchover to g${other}`] = await client.outageOf(() => follow(lab, leave, node, other))
      await lab.on(node, `test "$(muster --version)" = ${previous}`)
      upgrades[`upgrade of g${node}`] = await client.outageOf(() => follow(lab, replace, node, node))
      await lab.on(node, `test "$(muster --version)" = ${packageVersion()}`)
    }
    const outages = { ...moves, ...upgrades }
    lab.expect(
      `no outage is longer than a switchover: ${outagesText(outages)}`,
      Math.max(...Object.values(upgrades)) <= Math.min(...Object.values(moves)),
    )
    await expectPromotions(lab, 1, 2)
    expectFenced(lab, 'g1', 'g2', 'g3')
    return outages
  })
}

/** The guide's PostgreSQL cluster from the text of the manual: on this release, and upgraded from the previous one. */
export const postgresqlScenarios: readonly Scenario[] = [
  { name: 'postgresql', guests: 3, run: recipe },
  { name: 'postgresql_upgrade', guests: 3, run: upgrade },
]
