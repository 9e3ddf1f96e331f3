import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../../lab/hosts/host.ts'
import type { Cluster } from '../services/cluster.ts'
import { placements } from '../services/history.ts'

/** Runs a command until its output matches. */
export function prints(c: Cluster, host: Host, command: string, pattern: RegExp): Promise<void> {
  return c.until(`\`${command}\` on ${host.name} prints ${pattern}`, async () => {
    const { output } = await host.run('sh', '-c', `exec 2>&1; ${command}`)
    c.lab.log(`${host.name}# ${command}\n${output}`)
    return pattern.test(output) || sleep(1000, false)
  })
}

export function logs(c: Cluster, host: Host, pattern: RegExp): Promise<void> {
  return c.until(`${host.name} logs ${pattern}`, () => pattern.test(host.log('muster.log')))
}

/** The calls of Witness and fence_lab so far that change something, by host. */
function changesOf({ hosts }: Cluster): string {
  const changing = /^\S+\t(start|stop|promote|demote|off|reboot)(?=\t)/gm
  return hosts.map(host => `${host.name}: ${host.log('agent-calls').match(changing)?.join(', ')}`).join('; ')
}

/** Returns a check that since this call no agent has changed anything, and that the observer has seen nothing change. */
export function undisturbed(c: Cluster): () => void {
  const calls = changesOf(c)
  const from = c.lab.samples.length - 1
  return () => {
    c.expect(`no further agent calls than ${calls}; found ${changesOf(c)}`, changesOf(c) === calls)
    const samples = c.lab.samples.slice(from)
    // A client's request can time out on a busy machine.
    const names = new Set(samples.flatMap(one => Object.keys(one.active)).filter(name => name !== 'http'))
    for (const name of names) {
      const [first, ...later] = placements(samples, name)
      c.expect(`${name} stays on ${first}; it was then on ${later.join(', ')}`, later.length === 0)
    }
  }
}

/** The process of nginx: a restart between two samples of the observer would change it. */
export async function nginxPid(host: Host): Promise<string> {
  return (await host.run('cat', '/run/nginx.pid')).output
}

/** The body of a page on port 9664 of the host's loopback; empty while nothing answers. */
export async function get(host: Host, page: string, port = 9664): Promise<string> {
  const script = 'import sys, urllib.request as web; sys.stdout.buffer.write(web.urlopen(sys.argv[1]).read())'
  const { ok, output } = await host.run('python3', '-c', script, `http://127.0.0.1:${port}${page}`)
  return ok ? output : ''
}
