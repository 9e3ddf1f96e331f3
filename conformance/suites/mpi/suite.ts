import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Ended } from '../../lab/child.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { Hosts } from './hosts.ts'
import { type LaunchOptions, missingForMpi, muster } from './mpirun.ts'

/** A scenario fails by throwing. */
type Scenario = (folder: string) => Promise<unknown>

const scenarios: Readonly<Record<string, Scenario>> = {
  'two ranks search': () => sameResult(2, 'check Raft3211 Raft3100'),
  'three ranks search in JavaScript, and find a counterexample': async folder => {
    const { code, stderr } = await sameResult(3, `check ${committing(folder, 7)} --engine javascript`)
    assert.equal(code, 1)
    assert.match(stderr, /on 3 ranks: .* [1-9]\d* MB sent/)
  },
  'liveness and views are left to rank 0': async () => {
    const { stderr } = await sameResult(2, 'check TwoPhaseDecides Majority3')
    assert.match(stderr, /liveness is not distributed[\s\S]*views is not distributed/)
  },
  'a checkpoint goes from one process to three ranks, to two, and to one process': async folder => {
    const file = path.join(folder, 'search')
    // With 0 ranks, the command runs as a single process without mpirun.
    for (const [i, ranks] of [0, 3, 2].entries()) {
      const args = ['check', 'TwoPhase7', '--max-states', `${(i + 1) * 50_000}`, '--checkpoint', file]
      assert.equal((await muster([...args, ...(i > 0 ? ['--resume', file] : [])], { ranks })).code, 2)
    }
    const { stdout } = await muster(['check', 'TwoPhase7', '--resume', file])
    assert.match(stdout, /holds {2}296,448 distinct, 2,744,706 generated, depth 23/)
  },
  'a checkpoint of release 0.1.0 goes on with the specs of then': async folder => {
    const [archived, file] = [
      path.join(packageRoot(), 'conformance/suites/mpi/evs2-0.1.0.checkpoint.gz'),
      path.join(folder, 'old'),
    ]
    writeFileSync(file, gunzipSync(readFileSync(archived)))
    const { stdout, stderr } = await sameResult(2, `check Evs2 --resume ${file}`)
    assert.match(stderr, /an earlier release wrote the checkpoint/)
    assert.match(stdout, /"distinct": 75844/)
  },
  'a signal ends all ranks': async folder => {
    const { code, stdout } = await muster(['check', committing(folder, 11)], {
      ranks: 2,
      // At the first progress line, mpirun forwards the signal to the ranks, which treat it like Ctrl-C.
      underWay: launcher => launcher.signal('SIGUSR2'),
    })
    assert.match(stdout, /incomplete[\s\S]*limit of Ctrl-C/)
    assert.equal(code, 2)
  },
  'a rank is killed': async folder => {
    const pid = path.join(folder, 'pid')
    const { code, stdout } = await muster(['check', committing(folder, 11)], {
      ranks: 2,
      before: [
        '--mca',
        'odls_base_sigkill_timeout',
        '2',
        'sh',
        '-c',
        'echo $$ > "$0$OMPI_COMM_WORLD_RANK"; exec "$@"',
        pid,
      ],
      underWay: () => process.kill(Number(readFileSync(`${pid}1`, 'utf8')), 'SIGKILL'),
    })
    assert.match(stdout, /incomplete[\s\S]*limit of a lost rank/)
    assert.notEqual(code, 0)
  },
  'the library is missing': async folder => {
    const before = ['-x', `MUSTER_MPI_LIBRARY=${path.join(folder, 'libmpi.so')}`]
    const { code, stderr } = await muster(['check', 'TwoPhase3'], { ranks: 2, before })
    assert.match(stderr, /cannot load .* \(openmpi-bin/)
    assert.equal(code, 4)
  },
  // The ranks share the runs of a random simulation.
  walks: () => sameResult(3, 'simulate Raft3211 SnapshotUnordered --seed 1 --runs 24'),
}

const nightly: Readonly<Record<string, Scenario>> = {
  'larger searches': () => sameResult(3, 'check Raft3300 TwoPhase8 Evs2Split TwoCrash'),
  'rows of the table': () => sameResult(2, 'check --matrix --nodes 1 --faults 0 --search-only --workers 1'),
  // `--candidates` lists, by cause, the histories that end in split brain or in disagreement on quorum.
  candidates: () => sameResult(3, 'check --matrix --candidates --nodes 2 --faults 1'),
  // `Steps` is a simulation of Totem with random faults.
  drills: () => sameResult(2, 'simulate Steps --seed 1 --runs 5'),
  mutants: () => sameResult(2, 'mutate Manager --sample 4'),
}

const onHosts = 'three hosts search over TCP, and two resume after one has lost power'

async function threeHosts(folder: string): Promise<void> {
  const hosts = new Hosts(folder, [1, 2, 3])
  try {
    const before = hosts.mpirun(1, 2, 3)
    await sameResult({ before }, 'check Raft3211')
    for (const id of [1, 2, 3]) assert.ok(hosts.sent(id) > 10_000_000, `host ${id} sent ${hosts.sent(id)} bytes`)

    const file = path.join(folder, 'hosts')
    const check = ['check', 'Raft3300', '--checkpoint', file]
    assert.equal((await muster([...check, '--max-states', '1000000'], { before })).code, 2)
    const resume = [...check, '--resume', file]
    const lost = await muster(resume, { before, underWay: () => hosts.powerOff(3) })
    assert.match(lost.stdout, /incomplete[\s\S]*limit of a lost rank.*\n.*--resume/, lost.stdout + lost.stderr)
    assert.doesNotMatch(lost.stdout, /infinite/)
    assert.ok(lost.stderr.includes(`on node ${addressOf(3)}`), lost.stderr)
    assert.notEqual(lost.code, 0)

    const { code, stdout, stderr } = await muster(resume, { before: hosts.mpirun(1, 2) })
    assert.match(stdout, /holds {2}21,597,553 distinct, 317,424,016 generated/, stdout + stderr)
    assert.match(stderr, /on 2 ranks/)
    assert.equal(code, 0)
  } finally {
    hosts.remove()
  }
}

/** Tests that a search on several Open MPI ranks gives the same results as a single process. */
export async function mpi(): Promise<SuiteResult> {
  const suite = 'mpi'
  const missing = missingForMpi()
  if (missing && !process.env.CI) return skipped(suite, missing)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-mpi-'))
  const all = Object.entries({ ...scenarios, ...(process.env.MUSTER_NIGHTLY && nightly) })
  const leftOut: { name: string; reason: string }[] = []
  if (process.env.MUSTER_NIGHTLY) {
    const reason = missingForNamespaces('nft', 'unshare', 'setsid')
    if (reason) leftOut.push({ name: onHosts, reason })
    else all.push([onHosts, threeHosts])
  }
  const failures: { name: string; lines: string[] }[] = []
  for (const [name, scenario] of all)
    await scenario(folder).catch((error: Error) =>
      failures.push({ name, lines: (missing ?? error.message).split('\n') }),
    )
  rmSync(folder, { recursive: true })
  return { suite, matched: all.length - failures.length, played: all.length, looks: all.length, failures, leftOut }
}

/** Asserts that the exit code and JSON equal those of a single process, apart from time and memory. */
async function sameResult(on: number | LaunchOptions, command: string): Promise<Ended> {
  const args = [...command.split(' '), '--json']
  const [alone, spread] = await Promise.all([muster(args), muster(args, typeof on === 'number' ? { ranks: on } : on)])
  const comparable = ({ code, stdout, stderr }: Ended) => {
    assert.ok(stdout, stderr)
    return [code, JSON.parse(stdout, (name, value) => (name === 'cpuSeconds' || name === 'bytes' ? 0 : value))]
  }
  assert.deepEqual(comparable(spread), comparable(alone))
  return spread
}

/** Writes a model of two-phase commit with a property that only its last states violate, and returns the path. */
function committing(folder: string, resources: number): string {
  const file = path.join(folder, 'committing.mu')
  const text = `use examples/two-phase: TwoPhase3, Managing, Holding
model Committing of TwoPhase3 {
  nodes manager: 1 of Managing { resources: resources }
  nodes resources: ${resources} of Holding { manager: 1 }
  always unfinished: exists r in resources: r.phase != Committed
}
`
  writeFileSync(file, text)
  return file
}
