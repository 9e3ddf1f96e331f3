import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { addressOf, Bridge } from '../../lab/bridge.ts'
import { inNamespace, ip } from '../../lab/namespaces.ts'

/** The options that the manual gives. Open MPI's defaults for them add up to eight minutes. */
const manualOptions = Object.entries({
  oob_tcp_keepalive_time: 10,
  oob_tcp_keepalive_intvl: 5,
  oob_tcp_keepalive_probes: 3,
}).flatMap(([name, value]) => ['--mca', name, `${value}`])

/** Hosts with a name and a network stack each, on one Ethernet segment. They share the file system. Needs root. */
export class Hosts {
  readonly #bridge = new Bridge()
  readonly #namespaces: ReadonlyMap<number, string>
  /** Stands in for ssh. Like ssh, it does not notice that a host has lost power. */
  readonly #login: string

  constructor(folder: string, ids: readonly number[]) {
    this.#namespaces = new Map(ids.map(id => [id, this.#bridge.plug(id)]))
    this.#login = path.join(folder, 'login')
    const script = `#!/bin/sh
id=\${1##*.}
shift
exec setsid -f ip netns exec ${this.#bridge.namespace}-$id unshare --uts sh -c "hostname host$id; $*"
`
    writeFileSync(this.#login, script, { mode: 0o755 })
  }

  /** The command that starts one rank on each of these hosts, from the first of them. */
  mpirun(first: number, ...others: readonly number[]): string[] {
    const named = ['unshare', '--uts', 'sh', '-c', `hostname host${first}; exec "$@"`, 'sh']
    const lab = ['--allow-run-as-root', '--bind-to', 'none', '--mca', 'plm_rsh_agent', this.#login]
    const hosts = ['--host', [first, ...others].map(id => addressOf(id)).join()]
    return inNamespace(this.#namespaceOf(first), ...named, 'mpirun', ...lab, ...hosts, ...manualOptions)
  }

  /** The number of bytes that a host has sent over the network. */
  sent(id: number): number {
    return JSON.parse(ip('-n', this.#namespaceOf(id), '-s', '-j', 'link', 'show', 'eth0'))[0].stats64.tx.bytes
  }

  /** The host falls silent before its processes end, so that no peer sees a connection close. */
  powerOff(id: number): void {
    this.#bridge.isolate(id)
    for (const pid of this.#processes(id))
      try {
        process.kill(pid, 'SIGKILL')
      } catch {
        // It has ended with its parent.
      }
  }

  #processes(id: number): number[] {
    return ip('netns', 'pids', this.#namespaceOf(id)).split('\n').filter(Boolean).map(Number)
  }

  remove(): void {
    for (const id of this.#namespaces.keys()) this.powerOff(id)
    this.#bridge.remove()
  }

  #namespaceOf(id: number): string {
    return this.#namespaces.get(id) as string
  }
}
