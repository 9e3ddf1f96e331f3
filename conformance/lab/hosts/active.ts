import { existsSync, readdirSync, readFileSync } from 'node:fs'

/**
 * The active resources of the host whose init process is in `pidFile`, as the kernel shows them: floating addresses, `nginx`, `ext4` for a
 * mount on /run/data, `stateful.promoted`, and each Witness as `NAME` and `NAME.promoted`.
 */
export function activeOn(pidFile: string): readonly string[] {
  try {
    const proc = `/proc/${Number(readFileSync(pidFile, 'utf8'))}`
    const mounted = existsSync(`${proc}/root/run/data/lost+found`)
    const stateful = `${proc}/root/run/stateful`
    return [
      ...new Set(readFileSync(`${proc}/net/fib_trie`, 'utf8').match(/10\.77\.0\.1\d\d/g)),
      ...(isRunning(`${proc}/root`, 'nginx') ? ['nginx'] : []),
      ...(mounted ? ['ext4'] : []),
      ...(existsSync(stateful) && readFileSync(stateful, 'utf8').startsWith('Promoted') ? ['stateful.promoted'] : []),
      ...readdirSync(`${proc}/root/run/witness`),
    ]
  } catch (error) {
    // Only these errors mean that the host is off.
    if (['ENOENT', 'ESRCH', 'EINVAL', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return []
    throw error
  }
}

/** Whether the process of /run/NAME.pid exists on the host with this root folder. */
export function isRunning(root: string, name: string): boolean {
  const file = `${root}/run/${name}.pid`
  try {
    return existsSync(file) && existsSync(`${root}/proc/${Number(readFileSync(file, 'utf8'))}`)
  } catch {
    return false
  }
}
