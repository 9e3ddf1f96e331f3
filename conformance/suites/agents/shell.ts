import { copyFileSync } from 'node:fs'
import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { type Configuration, group, monitor, witness } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'

const configuration: Configuration = {
  resources: [witness('old', [{ ...monitor, interval: '2s' }]), group('both', witness('lower'), witness('upper'))],
  prefers: { old: 2, both: 3 },
}

/** Gives a host a writable /usr/sbin of its own, in which Pacemaker's programs are not hidden, and a package database for it. */
export const ownPrograms: string = `mkdir /run/programs; mount --bind /usr/sbin /run/programs
  cp -a /run/programs /run/sbin; mount --bind /run/sbin /usr/sbin
  mkdir -p /var/lib/dpkg/updates /var/lib/dpkg/info; : >/var/lib/dpkg/status`

/** An operator at op1, who types commands of pcs or crmsh. */
export class Shell {
  commands = 0
  readonly #c: Cluster

  constructor(c: Cluster) {
    this.#c = c
  }

  /** Starts the cluster. On Muster, op1 gets the wrappers. */
  async open(): Promise<void> {
    const c = this.#c
    await c.up(configuration)
    await c.active('upper', c.last)
    await c.first.shell('mkdir -p /var/log/crmsh /var/lib/pacemaker/cib')
    copyFileSync(path.join(packageRoot(), 'conformance/lab/hosts/systemctl'), c.first.disk('usr/local/sbin/systemctl'))
    if (c.stack.kind !== 'muster') return
    await c.first.shell(ownPrograms)
    await this.#muster('install')
    await this.run('dpkg-divert --list', /local diversion of \/usr\/sbin\/cibadmin/)
  }

  /** Removing the wrappers must leave no trace. */
  async close(): Promise<void> {
    if (this.#c.stack.kind !== 'muster') return
    await this.#muster('remove')
    await this.run('diff -r --no-dereference /run/programs /usr/sbin && dpkg-divert --list', /^$/)
  }

  /** The command must succeed, and print all of these. */
  async run(line: string, ...expected: readonly RegExp[]): Promise<string> {
    const { ok, output } = await this.#enter(line)
    this.#c.expect(`${line} succeeds: ${output}`, ok)
    for (const pattern of expected) this.#c.expect(`${line} prints ${pattern}: ${output}`, pattern.test(output))
    return output
  }

  async fails(line: string, expected: RegExp): Promise<void> {
    const { ok, output } = await this.#enter(line)
    this.#c.expect(`${line} fails with ${expected}: ${output}`, !ok && expected.test(output))
  }

  /** How often a Witness has been called with this action. */
  calls(host: Host, resource: string, action: string): number {
    return host.log('agent-calls').split(`${resource}\t${action}\t`).length - 1
  }

  /** Makes `old` fail on op2 until it moves to another node, and then removes the fault. */
  async breakOld(): Promise<void> {
    const c = this.#c
    c.inject('old-start-op2', 'echo "ocf-exit-reason:the disk is full" >&2; exit 1')
    await c.host(2).shell('rm /run/witness/old')
    await c.active('old', c.first, c.last)
    c.inject('old-start-op2', ':')
  }

  stopped(resource: string): Promise<void> {
    return this.#c.until(`${resource} stops`, () => !this.#c.isActive(resource))
  }

  async #enter(line: string): Promise<{ readonly ok: boolean; readonly output: string }> {
    const result = await this.#c.first.run('bash', '-c', `cd /run; { ${line}; } </dev/null`)
    if (/^(?:pcs|crm) /.test(line)) this.commands++
    this.#c.lab.log(`$ ${line}\n${result.output}`)
    return result
  }

  #muster(action: string): Promise<void> {
    return this.#c.first.shell('"$@"', process.execPath, mainProgram, 'tools', action)
  }
}
