import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { ask } from '../../../src/runtime/control/control.ts'
import type { Status } from '../../../src/runtime/control/event-log.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { installPackage } from '../../lab/hosts/installed.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { firstCib } from '../../lab/hosts/stack.ts'
import { type Configuration, cibOf } from '../services/cib.ts'
import { Cluster, namesOf } from '../services/cluster.ts'
import { type Conf, confOf } from './conf.ts'

/** Also the name of its pid file and its log: `host.runs('muster')`, `host.log('muster.log')`. */
export type Daemon = 'corosync' | 'muster'

export interface RingOptions {
  /** The daemon of each host, from op1 on. */
  readonly hosts: readonly (Daemon | 'nothing')[]
  /** The settings of corosync.conf, or its whole text. */
  readonly conf?: Conf | string
  /** Muster's own resources. */
  readonly cib?: Configuration
  /** The flags of `muster node`, in place of `--corosync-ipc`. */
  readonly flags?: readonly string[]
}

/**
 * Lab hosts, each with an /etc/corosync of its own and `muster` in its PATH, that run corosync or `muster node --corosync-ipc`.
 * `Cluster` gives `host`, `until`, `stays`, `expect`, `isolate`, `heal` and `powerOff`; with a CIB also `active` and `idle`.
 */
export class Ring extends Cluster {
  readonly options: RingOptions
  readonly #daemons = new Map<Host, Daemon>()

  constructor(lab: Lab, options: RingOptions) {
    super(lab, muster('muster', packageRoot()))
    this.options = options
  }

  /** Returns when the daemons that were asked for have formed one ring. */
  async open(): Promise<void> {
    const { hosts, conf = {}, cib } = this.options
    if (cib) this.lab.write('cib.xml', cibOf(this.nodes, cib))
    for (const host of this.hosts) {
      mkdirSync(host.disk('corosync/uidgid.d'), { recursive: true })
      mkdirSync(host.disk('lib/corosync'))
      copyFileSync(path.join(this.lab.folder, 'etc/authkey'), host.disk('corosync/authkey'))
      installPackage(host, packageRoot())
      const daemon = hosts[host.id - 1]
      if (daemon && daemon !== 'nothing') this.#daemons.set(host, daemon)
    }
    this.configure(conf)
    await Promise.all(this.hosts.map(host => this.boot(host)))
    await this.start(...this.#daemons.keys())
    await this.formed()
  }

  /** Rewrites corosync.conf, by default on all hosts. Nothing is reloaded. */
  configure(conf: Conf | string, hosts: readonly Host[] = this.hosts): void {
    const text = typeof conf === 'string' ? conf : confOf({ nodes: this.hosts.map(host => host.id), ...conf })
    for (const host of hosts) writeFileSync(host.disk('corosync/corosync.conf'), text)
  }

  /** Boots the host with the addresses of both links. */
  async boot(host: Host): Promise<void> {
    if (host.powered) return
    await host.boot()
    await host.shell(`ip addr add ${addressOf(host.id, 1)}/24 dev eth0`)
  }

  /** Starts this daemon from now on. It does not wait: see `formed`. */
  startAs(host: Host, daemon: Daemon): Promise<void> {
    this.#daemons.set(host, daemon)
    return this.start(host)
  }
  /** Starts the daemon that was last assigned to each host, or Muster. */
  override async start(...hosts: readonly Host[]): Promise<void> {
    const { cib, flags = ['--corosync-ipc'] } = this.options
    const node = ['node', ...(cib ? ['--cib', firstCib] : []), ...flags]
    const files = ['--config', '/etc/corosync/corosync.conf', '--state', '/var/lib/muster']
    for (const host of hosts) {
      await this.boot(host)
      const daemon = this.daemonOf(host)
      this.lab.log(`start of ${daemon} on ${host.name}`)
      if (daemon === 'muster') await host.shell('mkdir -p /var/lib/muster')
      await host.daemon(daemon, daemon, ...(daemon === 'muster' ? [...node, ...files, '--id', `${host.id}`] : ['-f']))
    }
  }
  override stop(host: Host): Promise<void> {
    return this.#end(host, 'TERM')
  }
  kill(host: Host): Promise<void> {
    return this.#end(host, 'KILL')
  }
  override signal(host: Host, signal: 'TERM' | 'KILL' | 'STOP' | 'CONT'): Promise<void> {
    this.lab.log(`SIG${signal} to ${this.daemonOf(host)} on ${host.name}`)
    return host.signal(this.daemonOf(host), signal)
  }

  /** The daemon that runs on the host, or that was last assigned to it. */
  daemonOf(host: Host): Daemon {
    for (const daemon of ['corosync', 'muster'] as const) if (host.runs(daemon)) return daemon
    return this.#daemons.get(host) ?? 'muster'
  }

  /** Drops one link between this host and all others, until `heal`. */
  cutLink(host: Host, link: 0 | 1): void {
    this.lab.log(`link ${link} of ${host.name} is cut`)
    for (const { id } of this.hosts)
      for (const side of ['saddr', 'daddr']) this.lab.bridge.dropTo(id, `ip ${side} ${addressOf(host.id, link)}`)
  }

  /** Waits until each of these hosts has exactly these as members; by default all on which a daemon runs. */
  async formed(hosts: readonly Host[] = this.hosts.filter(host => host.runs(this.daemonOf(host)))): Promise<void> {
    const ids = hosts.map(host => host.id).join()
    for (const host of hosts)
      await this.until(`${host.name} is in a ring of ${namesOf(hosts)}`, async () => {
        const daemon = this.daemonOf(host)
        if (!host.runs(daemon))
          throw new Error(`${host.name}: ${daemon} has exited: ${host.log(`${daemon}.log`).slice(-600)}`)
        return (await this.membersOn(host)).join() === ids
      })
  }
  /** In ascending order; none while the daemon does not answer. */
  async membersOn(host: Host): Promise<readonly number[]> {
    if (this.daemonOf(host) === 'corosync') {
      const { output } = await host.run('corosync-cmapctl', 'runtime.members')
      return [...output.matchAll(/\.(\d+)\.status \(str\) = joined/g)].map(([, id]) => Number(id)).sort((a, b) => a - b)
    }
    const status = await ask(host.file('/var/lib/muster/control'), { do: 'status' }).catch(() => ({}))
    return ((status as Partial<Status>).members ?? []).toSorted((a, b) => a - b)
  }

  /** The output of a shell script, then `exit N` if it failed. Both go into the journal. */
  async sh(host: Host, script: string): Promise<string> {
    const { output } = await host.run('sh', '-c', `(${script}\n) 2>&1 || echo "exit $?"`)
    this.lab.log(`${host.name}# ${script}\n${output}`)
    return output
  }
  /** Waits until the script prints this, and returns all that it printed. */
  async prints(host: Host, script: string, pattern: RegExp, seconds = 60): Promise<string> {
    let output = ''
    const found = await this.within(seconds, async () => {
      output = await this.sh(host, script)
      return pattern.test(output)
    })
    this.expect(`on ${host.name}, ${script} prints ${pattern}, not:\n${output}`, found)
    return output
  }

  async #end(host: Host, signal: 'TERM' | 'KILL'): Promise<void> {
    const daemon = this.daemonOf(host)
    await this.signal(host, signal)
    await this.until(`${daemon} exits on ${host.name}`, () => !host.runs(daemon))
  }
}
