import { type Disk, slowDiskMs } from '../host/background-saves.ts'
import type { Clock } from '../host/clock.ts'
import type { Log } from '../host/log.ts'
import type { Service } from './service.ts'

/** Tells the operator of slow, full and failing disks, for all hosts of a daemon. */
export interface DiskReports extends Service {
  /** Each returns the function that ends it. */
  readonly watch: (folder: string, disk: Disk) => () => void
  readonly timeSave: (folder: string) => () => void
}

const bucketSeconds = [0.01, 0.1, 1, 10, Number.POSITIVE_INFINITY]

export function diskReports(clock: Clock, log: Log): DiskReports {
  const disks = new Set<Disk>()
  const buckets = bucketSeconds.map(limit => ({ limit, count: 0 }))
  let totalSeconds = 0
  const failure = (): string | undefined => [...disks].map(one => one.failure()).find(Boolean)

  function watch(folder: string, disk: Disk): () => void {
    let [wasFull, wasFailing] = [false, false]
    function report(): void {
      const [full, why] = [disk.isFull(), disk.failure()]
      const subject = `the disk of ${folder}`
      if (why !== undefined && !wasFailing)
        log('disk', `${subject} does not take writes: ${why}. This node keeps running, and stores no change`, 'error')
      if (why === undefined && wasFailing) log('disk', `${subject} takes writes again`)
      if (full && !wasFull)
        log(
          'disk',
          `${subject} is full: this node keeps running, and saves its state in its reserve. Free some space`,
          'error',
        )
      if (!full && wasFull) log('disk', `${subject} is no longer full`)
      wasFull = full
      wasFailing = why !== undefined
    }
    disks.add(disk)
    disk.watch(report)
    report()
    return () => void disks.delete(disk)
  }

  function timeSave(folder: string): () => void {
    const began = clock.now()
    const seconds = (): number => (clock.now() - began) / 1000
    const warn = (took: string): void =>
      log('disk', `saving the state in ${folder} ${took}: the disk is slow`, 'warning')
    const cancel = clock.after(slowDiskMs, () => disks.size > 0 && warn(`has taken ${seconds().toFixed(1)} s so far`))
    return () => {
      cancel()
      const took = seconds()
      totalSeconds += took
      for (const bucket of buckets) if (took <= bucket.limit) bucket.count++
      if (1000 * took >= slowDiskMs) warn(`took ${took.toFixed(1)} s`)
    }
  }

  function metrics(): string {
    const name = 'muster_save_duration_seconds'
    const lines = [
      `# HELP ${name} The time that saves of the durable state have taken.`,
      `# TYPE ${name} histogram`,
      ...buckets.map(({ limit, count }) => `${name}_bucket{le="${Number.isFinite(limit) ? limit : '+Inf'}"} ${count}`),
      `${name}_sum ${totalSeconds.toFixed(6)}`,
      `${name}_count ${buckets.at(-1)?.count}`,
      '# HELP muster_disk_failing Whether the disk of the state folder refuses writes, or hangs.',
      '# TYPE muster_disk_failing gauge',
      `muster_disk_failing ${failure() ? 1 : 0}`,
    ]
    return `${lines.join('\n')}\n`
  }

  return { watch, timeSave, metrics, status: () => (failure() ? { diskFailure: failure() } : undefined) }
}
