import { existsSync, readFileSync } from 'node:fs'
import type { SystemConf } from '../../formats/system-options.ts'
import { lockCode, maySwap } from '../../os/memory.ts'
import { avoidOomKiller, becomeRealTime, setNice } from '../../os/priority.ts'
import type { Log } from '../../runtime/daemon/daemon.ts'

const throttling = '/proc/sys/kernel/sched_rt_runtime_us'

/**
 * Protects a daemon from the load of its machine, and warns of each protection that is refused. The units ask for this with
 * `MUSTER_REALTIME=yes`, and a corosync.conf with `sched_rr: yes`. As in corosync, `priority` counts only with `sched_rr: no`.
 */
export function protectFromLoad({ schedRr, priority }: SystemConf, log: Log): void {
  const warn = (text: string): void => log('priority', text, 'warning')
  function attempt(act: () => void, failure: string, consequence: string): boolean {
    try {
      act()
      return true
    } catch (error) {
      warn(`${failure} (${(error as Error).message}): ${consequence}`)
      return false
    }
  }
  const nice = (value: number): boolean =>
    attempt(() => setNice(value), `cannot set the nice value ${value}`, 'the daemon has ordinary priority')

  const wanted = process.env.MUSTER_REALTIME === 'yes' || schedRr === true
  if (!wanted || schedRr === false) {
    if (priority !== undefined) nice(priority)
  } else if (!attempt(becomeRealTime, 'cannot get real-time priority', 'load can make this machine look dead'))
    nice(-20)
  else if (existsSync(throttling) && Number(readFileSync(throttling, 'utf8')) < 0)
    warn('kernel.sched_rt_runtime_us is -1: while the daemon computes, no ordinary process runs on its processor')
  if (!wanted) return
  attempt(lockCode, 'cannot lock the program in memory', 'a lack of memory can stall the daemon')
  attempt(avoidOomKiller, 'cannot lower the OOM score', 'a lack of memory can kill the daemon')
  if (maySwap()) warn('the daemon can be swapped out, which stalls it: set MemorySwapMax=0 in its unit')
}
