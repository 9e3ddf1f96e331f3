import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempDisposableSync, mkdtempSync, rmSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { type Mix, recorded, routine } from './log-mix.ts'

const megabytes = Number(process.env.MUSTER_LOG_MB ?? 1_000)
const usageAtExit = `data:text/javascript,process.on('exit',()=>console.error(JSON.stringify(process.resourceUsage())))`

/** Times `muster explain` and `muster conform` on a report of three nodes, half syslog and half pacemaker.log, that ends in a recorded fencing. */
export async function benchLogs(line: (what: string, value: string) => void): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-logs-'))
  try {
    await writeReport(path.join(folder, 'report'), megabytes * 1e6)
    execFileSync('sh', ['-c', 'tar -c report | gzip -1 > report.tar.gz'], { cwd: folder })
    const [, floor] = timed(() => execFileSync('sh', ['-c', 'gzip -dc report.tar.gz | wc -l'], { cwd: folder }))
    line(`gzip -dc | wc -l, ${megabytes} MB of logs`, `${floor.toFixed(1)} s`)
    for (const [verb = '', input = ''] of [
      ['explain', 'report.tar.gz'],
      ['explain', 'report'],
      ['conform', 'report'],
    ]) {
      const { seconds, cpu, megabytes } = answered(verb, input, folder)
      line(
        `${verb} ${input}`,
        `${seconds.toFixed(1)} s (${(seconds / floor).toFixed(1)} times that), ${cpu.toFixed(1)} CPU s, ${megabytes} MB`,
      )
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Times `muster explain` on the same fencing, with a log of each of 100 hosts, and of each of 1,000. */
export async function benchHosts(line: (what: string, value: string) => void): Promise<void> {
  const cpuFor = async (count: number): Promise<number> => {
    using folder = mkdtempDisposableSync(path.join(tmpdir(), 'muster-hosts-'))
    for (let i = 1; i <= count; i++) {
      const [host, like] = [`op${i}`, `op${i <= 3 ? i : 2}`]
      mkdirSync(path.join(folder.path, 'report', host), { recursive: true })
      for (const program of ['corosync', 'pacemaker'] as const)
        await writeFile(
          path.join(folder.path, 'report', host, `${program}.log`),
          recorded(like, program).replaceAll(like, host),
        )
    }
    execFileSync('tar', ['-czf', 'report.tar.gz', 'report'], { cwd: folder.path })
    return answered('explain', 'report.tar.gz', folder.path).cpu
  }
  const [few, many] = [await cpuFor(100), await cpuFor(1000)]
  line(
    'explain of 100 hosts, and of 1,000',
    `${few.toFixed(1)} and ${many.toFixed(1)} CPU s, ${(many / few).toFixed(1)} times`,
  )
}

function answered(verb: string, input: string, cwd: string): Record<'seconds' | 'cpu' | 'megabytes', number> {
  const main = path.join(packageRoot(), 'dist/src/cli/main.js')
  const [{ stdout, stderr }, seconds] = timed(() =>
    spawnSync(process.execPath, ['--import', usageAtExit, main, verb, input], { cwd, encoding: 'utf8' }),
  )
  if (!/^What: .* op3 was fenced by op1/.test(stdout)) throw new Error(`no answer from ${input}: ${stderr}${stdout}`)
  const used = JSON.parse(stderr.trim().split('\n').at(-1) ?? '') as NodeJS.ResourceUsage
  return {
    seconds,
    cpu: (used.userCPUTime + used.systemCPUTime) / 1e6,
    megabytes: Math.round((used.maxRSS * 1_024) / 1e6),
  }
}

async function writeReport(folder: string, bytes: number): Promise<void> {
  for (const host of ['op1', 'op2', 'op3']) {
    mkdirSync(path.join(folder, host), { recursive: true })
    const write = (name: string, mix: Mix, end: string) =>
      writeFile(path.join(folder, host, name), followed(routine(mix, host, bytes / 6), end))
    await write('messages', 'syslog', asSyslog(recorded(host, 'corosync'), host))
    await write('pacemaker.log', 'pacemaker', recorded(host, 'pacemaker'))
  }
}

function asSyslog(log: string, host: string): string {
  return log.replace(/^(.{15})\.\d+ \w+ +/gm, `$1 ${host} corosync[803]:   `)
}

function* followed(pieces: Iterable<string>, end: string): Generator<string> {
  yield* pieces
  yield end
}

function timed<T>(work: () => T): readonly [T, number] {
  const start = performance.now()
  return [work(), (performance.now() - start) / 1000]
}
