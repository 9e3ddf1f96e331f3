import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { built, muster } from '../testing/muster.ts'
import { thorough } from '../testing/random.ts'
import { mapInProcesses } from './process-pool.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-side-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Writes a worker module whose job function has this body. */
function workerOf(body: string): URL {
  const file = path.join(folder, `worker-${Buffer.from(body).toString('hex').slice(0, 40)}.mjs`)
  const from = JSON.stringify(pathToFileURL(built('src/explore-runner/process-pool.js')).href)
  writeFileSync(file, `import { serve } from ${from}\nserve(async job => { ${body} })\n`)
  return pathToFileURL(file)
}

async function results(jobs: readonly number[], worker: URL, ended = () => false, processes = 3): Promise<unknown[]> {
  const found: unknown[] = []
  const here = () => Promise.reject(new Error('not here'))
  for await (const one of mapInProcesses(jobs, { work: here, worker, processes, ended })) found.push(one)
  return found
}

describe.skipIf(availableParallelism() < 2)('jobs in a process pool', () => {
  it('return their results in job order, whichever finishes first', async () => {
    const slowFirst = workerOf(
      'await new Promise(done => setTimeout(done, 200 / (job + 1))); return [job, process.pid]',
    )
    const found = (await results([0, 1, 2, 3, 4], slowFirst)) as [number, number][]
    expect(found.map(([job]) => job)).toEqual([0, 1, 2, 3, 4])
    expect(new Set(found.map(([, pid]) => pid)).size).toBeGreaterThan(1)
  })

  it('report an error in a job, or the exit of its process', async () => {
    await expect(results([1, 2], workerOf("if (job === 2) throw new Error('no 2'); return job"))).rejects.toThrow(
      'no 2',
    )
    await expect(results([1, 2], workerOf('if (job === 2) process.exit(9); return job'))).rejects.toThrow('exit code 9')
  })

  it('are not started after a limit is reached', async () => {
    let asked = 0
    const found = await results([1, 2, 3, 4, 5, 6], workerOf('return job'), () => asked++ >= 3)
    // Whether the third job has begun by then depends on how soon the first ones end.
    expect([
      [1, 2],
      [1, 2, 3],
    ]).toContainEqual(found)
  })

  it.runIf(thorough)('make the same table as one process', async () => {
    const table = (workers: number) =>
      muster('check', '--matrix', '--nodes', '1', '--faults', '0', '--search-only', '--workers', `${workers}`)
    const [one, two] = [await table(1), await table(2)]
    expect(two).toEqual({ ...one, status: 0, stderr: '' })
    expect(one.stdout).toContain('The fewest faults')
  })

  it('end with the rows already started at Ctrl-C', async () => {
    const before = process.listenerCount('SIGINT')
    const ran = muster('check', '--matrix', '--nodes', '1', '--faults', '1')
    while (process.listenerCount('SIGINT') === before) await new Promise(resolve => setImmediate(resolve))
    process.emit('SIGINT')
    const { status, stdout, stderr } = await ran
    expect(status).toBe(2)
    expect(stderr).toMatch(/Ctrl-C: only \d rows were started/)
    expect(stdout).toContain('The fewest faults')
  })
})
