import { spawnSync } from 'node:child_process'

export interface Timed {
  readonly stdout: string
  readonly stderr: string
  /** User and system seconds of the whole process, with its threads and children. */
  readonly cpuSeconds: number
}

/** Runs a command to its end; throws on an unexpected exit code. Node cannot measure a child, so the shell does. */
export function timed(command: readonly string[], cwd: string, exitCodes: readonly (number | null)[] = [0]): Timed {
  const script = `TIMEFORMAT='cpu %U %S'; time "$@"`
  const { status, stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
    maxBuffer: 2 ** 26,
  })
  const times = /cpu ([\d.]+) ([\d.]+)\n$/.exec(stderr)
  if (!exitCodes.includes(status) || !times)
    throw new Error(`${command.join(' ')} failed: ${`${stderr}${stdout}`.slice(0, 800)}`)
  return { stdout, stderr, cpuSeconds: Number(times[1]) + Number(times[2]) }
}
