import type { Database } from './failover.ts'
import { replicated, scored } from './replicated.ts'

const config = '/var/lib/redis/redis.conf'

export const redis: Database = {
  name: 'redis',
  configuration: replicated('ocf:heartbeat:redis', { config }),
  synchronous: false,
  dialect: {
    client: to => ['redis-cli', '-h', to],
    insert: row => `APPEND rows ${row},`,
    probe: 'INCR probes',
    succeeded: answer => /^\d+$/.test(answer),
    rows: 'GET rows',
  },
  async create(c) {
    const settings = ['protected-mode no', 'dir /var/lib/redis', 'repl-diskless-sync-delay 0']
    // Otherwise each server is writable from its start until the agent has made it a replica.
    settings.push('replicaof 127.0.0.1 1')
    for (const host of c.hosts)
      await host.shell(`install -d -o redis /var/lib/redis; printf '%s\\n' "$@" >${config}`, ...settings)
  },
  async successors(c, primary) {
    const { output } = await primary.run('redis-cli', 'info', 'replication')
    return output.match(/state=online/g)?.length === 2 ? scored(c, primary, 'reboot') : []
  },
  promote: host => host.shell('redis-cli replicaof no one'),
}
