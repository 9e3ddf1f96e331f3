import { readdirSync } from 'node:fs'
import path from 'node:path'
import { afterAll, assert, describe, expect, test } from 'vitest'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { earlierSpecs } from '../../../src/spec-loader/earlier.ts'
import { unpack } from '../../../src/testing/archives.ts'
import { muster } from '../../../src/testing/muster.ts'
import { conform } from '../../checker/traces/conform.ts'
import { linkRelease, type Release } from '../../checker/traces/linked-release.ts'
import { firstHeaderOf } from '../../checker/traces/segments.ts'
import { updateImports } from './testing/imports.ts'

/** The traces of one run. They are accepted unless the run names the property that they violate. */
interface Run {
  readonly name: string
  readonly files: RegExp
  readonly events: number
  readonly unverified?: number
  /** `muster conform` chooses the specs, which is slower than sharing those of the release. */
  readonly byCommand?: boolean
  readonly violates?: string
}

const runs: Readonly<Record<string, readonly Run[]>> = {
  '93b963f': [
    { name: 'a ring with a crash', files: /^node-/, events: 552 },
    { name: 'two quorate partitions', files: /^rejected/, events: 198, violates: 'oneQuorate' },
  ],
  ffd3991: [
    { name: 'resources and a satellite', files: /^(resources|satellite)-/, events: 794 },
    { name: 'a ticket', files: /^ticket-/, events: 39 },
  ],
  dc21f0e0: [
    { name: 'resources on a satellite', files: /^(node|satellite)-/, events: 1994 },
    { name: 'rotated files without their beginning', files: /^rotated/, events: 774, unverified: 371 },
    { name: 'bids', files: /^booth-.*jsonl$/, events: 92 },
    { name: 'replication', files: /replication/, events: 11, byCommand: true },
  ],
  f28fc319: [
    { name: 'a fencing and a shutdown', files: /^node-/, events: 3068 },
    { name: 'a ticket that is granted and revoked', files: /spare$/, events: 103 },
    { name: 'a ticket that is written to a node', files: /shop$/, events: 312 },
  ],
  '0.5.0': [
    { name: 'a failover', files: /^node-/, events: 1999, byCommand: true },
    { name: 'a ticket that is granted and revoked', files: /spare$/, events: 53, byCommand: true },
    { name: 'a ticket that is written to a node', files: /shop$/, events: 112, byCommand: true },
  ],
  '0.6.0': [
    { name: 'a failover', files: /^node-/, events: 2395, byCommand: true },
    { name: 'a ticket that is granted and revoked', files: /spare$/, events: 161, byCommand: true },
    { name: 'a ticket that is written to a node', files: /shop$/, events: 226, byCommand: true },
  ],
  '0.7.0': [
    { name: 'a failover', files: /^node-/, events: 2470, byCommand: true },
    { name: 'a ticket that is granted and revoked', files: /spare$/, events: 144, byCommand: true },
    { name: 'a ticket that is written to a node', files: /shop$/, events: 186, byCommand: true },
  ],
  '0.8.0': [
    { name: 'a failover', files: /^node-/, events: 2579, byCommand: true },
    { name: 'a ticket that is granted and revoked', files: /spare$/, events: 193, byCommand: true },
    { name: 'a ticket that is written to a node', files: /shop$/, events: 244, byCommand: true },
  ],
}

const data = unpack(...Object.keys(runs).map(release => `releases/${release}`))
afterAll(data.remove)

const today = await linkRelease((await loadDaemonSpecs()).program)
const checkToday = () => conform(['traces/resource-moves.accepted.jsonl'], today)
const before = checkToday()

describe.each(Object.entries(runs))('the traces of %s', (release, recorded) => {
  const folder = path.join(data.folder, release, 'traces')
  const names = readdirSync(folder).sort()
  // Parsing the archived specs takes most of the time, so the runs of a release share them where they can.
  const loaded: Release[] = []

  async function specsFor(file: string): Promise<Release> {
    const header = firstHeaderOf([file])
    assert(header, `${file} has no header`)
    const known = loaded.find(one =>
      header.machines.every(({ name, hash }) => !('missing' in one.machineOf(name, hash))),
    )
    if (known) return known
    const program = await earlierSpecs(header.stack, header.machines)
    assert(program, `spec/earlier lacks the specs that recorded ${file}`)
    const specs = await linkRelease(program)
    loaded.push(specs)
    return specs
  }

  test('all belong to a run', () => {
    expect(names.filter(name => !recorded.some(run => run.files.test(name)))).toEqual([])
  })

  test.each(recorded)('keep their verdict: $name', async ({ files, events, unverified = 0, byCommand, violates }) => {
    const paths = names.filter(name => files.test(name)).map(name => path.join(folder, name))
    const verdict = violates
      ? { judgement: 'rejected', rejection: { why: expect.stringContaining(violates) } }
      : { judgement: 'accepted' }
    const result = byCommand
      ? JSON.parse((await muster('conform', '--json', ...paths)).stdout)
      : conform(paths, await specsFor(paths[0] as string))
    expect(result).toMatchObject({ ...verdict, events, unverified })
  })

  test("leave today's machines their own encoding of messages", () => {
    expect(checkToday()).toEqual({ ...before, judgement: 'accepted' })
  })
})

test.each(
  Object.entries({ '0.5.0': [1987, 110], '0.6.0': [2388, 224], '0.7.0': [2468, 184], '0.8.0': [2574, 242] }).flatMap(
    ([release, [ofNodes, ofMembers]]) => [
      { release, what: 'the stores of the nodes', names: ['cluster/node-1', 'cluster/node-2'], events: ofNodes },
      {
        release,
        what: 'the stores of the members',
        names: [1, 2, 3].map(id => `cluster/booth-${id}`),
        events: ofMembers,
      },
      { release, what: 'a report', names: ['report.tar.gz'], events: ofNodes },
    ],
  ),
)('the recordings of $release are accepted from $what', async ({ release, names, events }) => {
  const { status, stdout } = await muster(
    'conform',
    '--json',
    ...names.map(one => path.join(data.folder, release, one)),
  )
  expect([status, JSON.parse(stdout)]).toMatchObject([0, { judgement: 'accepted', events }])
})

test("the trace of a user's spec from ffd3991 is accepted", async () => {
  const project = path.join(data.folder, 'ffd3991', 'project')
  updateImports(project)
  const { status, stdout } = await muster(
    'conform',
    `${project}/traces/lock.jsonl`,
    '--spec',
    `${project}/spec`,
    '--json',
  )
  expect([status, JSON.parse(stdout).judgement]).toEqual([0, 'accepted'])
})
