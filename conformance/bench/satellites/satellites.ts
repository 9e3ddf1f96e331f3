import { type ChildProcess, spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import { satelliteIds } from '../../suites/satellites/conf.ts'
import { reportOf } from '../../suites/satellites/fixture.ts'
import { benchAdoption, type Cost } from './adoption.ts'
import { resources } from './resources.ts'
import { type Line, parents, type Rig, withRig } from './rig.ts'
import { stuck } from './stuck.ts'

const rows: Readonly<Record<string, (line: Line, count: number) => Promise<void>>> = {
  bind,
  busy,
  absent,
  stuck,
  resources,
}

/** `MUSTER_BENCH=bind,absent` selects rows, and `MUSTER_SATELLITES=400` the size. It needs 11,000 open files a process. */
export async function benchSatellites(line: Line): Promise<void> {
  const count = Number(process.env.MUSTER_SATELLITES ?? 4_000)
  if (!(count >= 40 && count <= 4_500)) throw new Error('MUSTER_SATELLITES must be a number from 40 to 4500')
  for (const name of process.env.MUSTER_BENCH?.split(',') ?? Object.keys(rows)) {
    const row = rows[name]
    if (!row) throw new Error(`no row ${name}; there are ${Object.keys(rows).join(', ')}`)
    await row(line, count)
  }
}

async function bind(line: Line, count: number): Promise<void> {
  const baseline = await withRig([], rig => rig.start().then(rig.memory))
  const tenth = Math.round(count / 10)
  const small = await benchAdoption(line, { count: tenth, label: String(tenth) })
  const large = await benchAdoption(line, { count, label: String(count), baseline, kill: true })
  const times = (stage: keyof Cost) => `${(large[stage] / small[stage]).toFixed(1)} times`
  line(`CPU to bind ${count} against ${tenth}`, `${times('bound')}; until all are in their groups ${times('joined')}`)
}

async function busy(line: Line, count: number): Promise<void> {
  const spinners: ChildProcess[] = []
  // The busy processes exit when this process does, even if it is killed.
  const spin = `while (process.ppid === ${process.pid}) for (let i = 0; i < 1e8; i++);`
  const beforeStart = () => {
    for (let i = 0; i < 4; i++) spinners.push(spawn(process.execPath, ['-e', spin], { stdio: 'ignore' }))
  }
  try {
    await benchAdoption(line, { count, label: `${count} beside 4 busy processes`, beforeStart })
  } finally {
    for (const one of spinners) one.kill('SIGKILL')
  }
}

/** Compares the CPU load of two concurrent clusters, with and without absent satellites, after the first connection attempts. */
async function absent(line: Line, count: number): Promise<void> {
  const [listed, settling, window] = [Math.round(count / 4), 5_000, 20_000]
  const share = async (rig: Rig) => {
    await rig.start()
    const tried = async () => {
      const { active, satellites } = await reportOf(rig)
      return active && satellites.every(one => one.state === 'absent')
    }
    await until(tried, 60_000, 1_000)
    await sleep(settling)
    const before = rig.cpu()
    await sleep(window)
    return (100 * (rig.cpu() - before)) / (window / 1000) / parents.length
  }
  const [none, some] = await Promise.all([withRig([], share), withRig(satelliteIds(listed), share)])
  line(
    `${listed} listed but absent, of a core at each parent`,
    `${some.toFixed(2)} %; with none listed ${none.toFixed(2)} %`,
  )
}
