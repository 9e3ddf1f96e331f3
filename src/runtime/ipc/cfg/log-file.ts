import { closeSync, constants, fstatSync, readlinkSync } from 'node:fs'
import { openTrusted } from '../../../os/trust.ts'
import type { Log } from '../../daemon/daemon.ts'

const stderr = 2

/**
 * Returns a function that reopens the log after logrotate has renamed it, and resolves with whether that succeeded. A node logs to
 * stderr, so this is needed only if stderr is a regular file.
 */
export function logFile(log: Log): () => Promise<boolean> {
  const path = fstatSync(stderr).isFile() ? readlinkSync(`/proc/self/fd/${stderr}`) : undefined
  return async () => {
    if (path === undefined) return true
    try {
      // Node has no dup2.
      const { default: koffi } = await import('koffi' as string)
      const dup2: (from: number, to: number) => number = koffi.load(null).func('int dup2(int, int)')
      const fd = openTrusted(path, constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT, 0o640, 'any')
      const moved = dup2(fd, stderr)
      closeSync(fd)
      if (moved < 0) throw new Error('dup2 failed')
      log('log', `${path} was reopened`)
      return true
    } catch (error) {
      log('log', `${path} cannot be reopened: ${(error as Error).message}`)
      return false
    }
  }
}
