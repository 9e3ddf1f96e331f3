import { readdir, readFile } from 'node:fs/promises'
import type { ProcessWitness } from '../../host/witness.ts'

const graceMs = 1000
const maxTimerMs = 2 ** 31 - 1
/** The flag of a process that is exiting, and the bit of SIGKILL among the pending signals (proc(5)). */
const [exiting, killed] = [0x4, 0x100]

/** Looks for what is left of an agent that has not exited by itself within `limit` milliseconds. Returns the handler of its exit. */
export function watchProcess(pid: number, limit: number, witness: ProcessWitness): (code: number | null) => void {
  let isDue = false
  let timer = setTimeout(expire, Math.min(Math.max(0, limit), maxTimerMs)).unref()

  // The second timer begins only now, so that the kill comes first even after a stall of this process.
  function expire(): void {
    isDue = true
    timer = setTimeout(() => void survivorsOf(pid).then(count => count > 0 && witness.survived(count)), graceMs).unref()
  }

  return code => {
    if (code !== null || !isDue) clearTimeout(timer)
    witness.exited(code)
  }
}

/** Counts the processes of a group that no SIGKILL has reached. One that is blocked in the kernel has it pending. */
export async function survivorsOf(group: number): Promise<number> {
  try {
    process.kill(-group, 0)
    let count = 0
    for (const name of (await readdir('/proc')).filter(one => /^\d+$/.test(one))) {
      const stat = await readFile(`/proc/${name}/stat`, 'latin1').catch(() => '')
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
      const isDying = (Number(fields[6]) & exiting) !== 0 || (Number(fields[28]) & killed) !== 0
      if (Number(fields[2]) === group && /^[RSTt]$/.test(fields[0] ?? '') && !isDying) count++
    }
    return count
  } catch {
    // The group is gone, or belongs to another user.
    return 0
  }
}
