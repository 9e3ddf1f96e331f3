import { muster } from '../../lab/hosts/muster.ts'
import type { Stack } from '../../lab/hosts/stack.ts'

/** The last of four hosts. */
export const satelliteId = 4

/** Muster from a built checkout, with a satellite on the last host. */
export function withSatellite(name: string, checkout: string, id: number = satelliteId): Stack {
  const ring = muster(name, checkout)
  const satellite = [process.execPath, `${checkout}/dist/src/cli/main.js`, 'satellite', '--resources']
  const files = ['--config', '/etc/corosync/corosync.conf', '--state', '/var/lib/muster']
  return {
    ...ring,
    start: host => (host.id === id ? host.daemon('muster', ...satellite, ...files) : ring.start(host)),
  }
}
