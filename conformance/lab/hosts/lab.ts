import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { appendFileSync, cpSync, mkdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { type ConfParts, confText, type Settings, section } from '../../../src/formats/print-conf.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf, Bridge } from '../bridge.ts'
import { Host, localFolders } from './host.ts'
import type { Sample } from './observer.ts'
import { PowerSwitch } from './power.ts'
import { chosenRelease, debian13Root, type Release } from './release.ts'
import { StandInWatchdog } from './watchdog.ts'

let handlesSignals = false

interface LabOptions {
  readonly observed?: boolean
  readonly release?: Release | undefined
}

/** Hosts on a bridge, with a power switch and an observer. Any number of labs can run at once. */
export class Lab {
  /** Contains the hosts' disks, and the file `journal`, which logs all actions and observations. */
  readonly folder: string
  readonly bridge: Bridge
  readonly hosts: readonly Host[]
  readonly power: PowerSwitch
  readonly samples: Sample[] = []
  readonly #observer: ChildProcess | undefined
  readonly #watchdogs: StandInWatchdog[] = []

  constructor(folder: string, nodes: number, { observed = true, release = chosenRelease }: LabOptions = {}) {
    exitOnSignals()
    this.folder = folder
    // Copies, since the lower layer of an overlay must not change while it is mounted.
    for (const name of ['init', 'sbin', 'ocf'])
      cpSync(path.join(packageRoot(), 'conformance/lab/hosts', name), path.join(folder, name), { recursive: true })
    for (const name of localFolders) mkdirSync(path.join(folder, 'mount-points', name), { recursive: true })
    if (release === 13) this.#useRoot(debian13Root)
    this.bridge = new Bridge()
    this.hosts = Array.from({ length: nodes }, (_, i) => new Host(i + 1, folder, this.bridge))
    this.power = new PowerSwitch(path.join(folder, 'power'), this.hosts, text => this.log(text))
    this.write(
      'etc/hosts',
      `127.0.0.1 localhost\n${this.hosts.map(one => `${addressOf(one.id)} ${one.name}\n`).join('')}`,
    )
    this.write('etc/corosync.conf', corosyncConf(this.hosts))
    writeFileSync(path.join(folder, 'etc/authkey'), randomBytes(256), { mode: 0o600 })
    this.#observer = observed ? this.#observe() : undefined
  }

  /** The hosts on which the observer sees this resource now. */
  active(resource: string): readonly string[] {
    if ((this.#observer?.exitCode ?? this.#observer?.signalCode) !== null) throw new Error('no observer is running')
    return this.samples.at(-1)?.active[resource] ?? []
  }

  /** Gives a host a watchdog device. A host that it resets counts as fenced, and stays off. */
  addWatchdog(host: Host, seconds: number): StandInWatchdog {
    const made = new StandInWatchdog(host, seconds, event => {
      this.log(`watchdog of ${host.name}: ${event}`)
      if (event !== 'expired') return
      this.power.fenced.add(host.name)
      void host.powerOff()
    })
    this.#watchdogs.push(made)
    return made
  }

  /** Writes a file that all hosts see, and returns its path there. */
  write(file: string, text: string): string {
    mkdirSync(path.dirname(path.join(this.folder, file)), { recursive: true })
    writeFileSync(path.join(this.folder, file), text)
    return `/run/lab/${file}`
  }

  log(text: string, at: number = Date.now()): void {
    appendFileSync(path.join(this.folder, 'journal'), `${new Date(at).toISOString().slice(11, 23)} ${text}\n`)
  }

  /** Ends all processes and namespaces; the folder stays. */
  async close(): Promise<void> {
    this.#observer?.stdout?.destroy()
    this.#observer?.kill()
    this.power.close()
    for (const one of this.#watchdogs) one.close()
    await Promise.all(this.hosts.map(host => host.powerOff()))
    this.bridge.remove()
  }

  /** The hosts keep Node.js and the checkout, which the other /usr would hide. */
  #useRoot(root: string): void {
    symlinkSync(root, path.join(this.folder, 'root'))
    const lent = [process.execPath, packageRoot()].filter(file => file.startsWith('/usr/'))
    for (const file of lent) this.write(`mount-points${file}${statSync(file).isDirectory() ? '/.keep' : ''}`, '')
    this.write('lent', lent.map(file => `${file}\n`).join(''))
  }

  #observe(): ChildProcess {
    const program = fileURLToPath(new URL('./observer.js', import.meta.url))
    const observer = [process.execPath, program, this.folder, ...this.hosts.map(host => host.name)]
    const child = spawn('ip', ['netns', 'exec', this.bridge.namespace, ...observer], {
      stdio: ['pipe', 'pipe', 'inherit'],
      detached: true,
    })
    createInterface(child.stdout).on('line', line => {
      const sample = JSON.parse(line) as Sample
      this.samples.push(sample)
      const places = Object.entries(sample.active).map(([name, hosts]) => `${name}@${hosts.join('+')}`)
      this.log(`observed: ${places.join(' ') || 'nothing'}`, sample.at)
    })
    return child
  }
}

/** Hosts and observers end with this process, but its namespaces are removed only if it exits rather than dies of the signal. */
export function exitOnSignals(): void {
  if (handlesSignals) return
  handlesSignals = true
  process.once('SIGINT', () => process.exit(130))
  process.once('SIGTERM', () => process.exit(143))
}

export function corosyncConf(
  hosts: readonly Host[],
  logging: Settings = { to_stderr: 'yes', to_syslog: 'no' },
): string {
  const totem = { crypto_cipher: 'aes256', crypto_hash: 'sha256' }
  const nodes = hosts.map(({ id, name }) => ({ name, nodeid: id, ring0_addr: addressOf(id) }))
  return labConf({ totem, quorum: { two_node: Number(hosts.length === 2) }, nodes }, logging)
}

/** Adds the settings that corosync needs on a host, which has no real-time priority, cgroup or watchdog. */
export function labConf(parts: ConfParts, logging: Settings): string {
  return confText({
    ...parts,
    totem: { cluster_name: 'lab', token: process.env.MUSTER_TOKEN ?? 3000, ...parts.totem },
    more: [
      section('system', { sched_rr: 'no', move_to_root_cgroup: 'no' }),
      section('logging', logging),
      section('resources', { watchdog_device: 'off' }),
    ],
  })
}
