import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import type { Bridge } from '../bridge.ts'
import { command, type Exit } from '../command.ts'
import { isRunning } from './active.ts'

/** Pacemaker reboots its machine when it learns that it was fenced, and corosync asks for real-time priority. */
const confined = ['setpriv', '--bounding-set', '-sys_boot,-sys_time,-sys_module,-sys_nice']
const environment = ['env', '-i', 'PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin', 'HOME=/run', 'LC_ALL=C.UTF-8']

/** The folders that an administrator installs files in. They start empty; `init` mounts them. */
export const localFolders = ['etc/muster', 'etc/default', 'etc/systemd/system', 'usr/local/sbin']

/**
 * A machine made of network, mount, UTS, IPC and PID namespaces. /var/lib, /var/log and `localFolders` are its disk; processes,
 * addresses, mounts and /run are lost with its power. It sees the lab's folder as /run/lab.
 */
export class Host {
  readonly id: number
  readonly name: string
  /** Variables for its daemons, as `NAME=VALUE`. */
  daemonEnvironment: readonly string[] = []
  readonly #lab: string
  readonly #bridge: Bridge
  #init: number | undefined
  #exited: Promise<unknown> = Promise.resolve()

  constructor(id: number, lab: string, bridge: Bridge) {
    this.id = id
    this.name = `op${id}`
    this.#lab = lab
    this.#bridge = bridge
    for (const folder of ['lib/heartbeat', 'log', ...localFolders]) mkdirSync(this.disk(folder), { recursive: true })
  }

  get powered(): boolean {
    return this.#init !== undefined
  }

  /** The path, outside the host, of a file below /var or in `localFolders`. It is valid with or without power. */
  disk(file: string): string {
    return path.join(this.#lab, this.name, file)
  }
  /** The path, outside the host, of any file of the running host. */
  file(file: string): string {
    if (this.#init === undefined) throw new Error(`${this.name} is off`)
    return `/proc/${this.#init}/root${file}`
  }
  /** The text of a file in /var/log; empty if there is none. */
  log(name: string): string {
    const file = this.disk(`log/${name}`)
    return existsSync(file) ? readFileSync(file, 'utf8') : ''
  }

  async boot(): Promise<void> {
    if (this.powered) return
    await this.#exited
    const init = [path.join(this.#lab, 'init'), this.#lab, this.name]
    const child = spawn('ip', ['netns', 'exec', this.#bridge.plug(this.id), 'unshare', '-muipf', ...init], {
      detached: true,
    })
    this.#exited = once(child, 'exit')
    const first = await Promise.race([once(child.stdout, 'data'), text(child.stderr)])
    if (typeof first === 'string') throw new Error(`${this.name} does not boot: ${first}`)
    this.#init = Number(String(first[0]))
    writeFileSync(this.disk('init.pid'), String(this.#init))
  }

  /** Resolves when no process of the host is left. */
  async powerOff(): Promise<void> {
    if (this.#init !== undefined) {
      process.kill(this.#init, 'SIGKILL')
      this.#init = undefined
      this.#bridge.unplug(this.id)
      rmSync(this.disk('init.pid'))
    }
    await this.#exited
  }

  async run(...words: readonly string[]): Promise<Exit> {
    if (this.#init === undefined) return { ok: false, output: `${this.name} is off` }
    return command(this.inside(...words))
  }
  /** The command line that runs a program on this host. The program is the child of that command, and is killed if the command is. */
  inside(...words: readonly string[]): string[] {
    if (this.#init === undefined) throw new Error(`${this.name} is off`)
    const enter = ['nsenter', '-t', String(this.#init), '-n', '-m', '-u', '-i', '-p']
    return [...enter, ...confined, '--pdeathsig', 'KILL', ...environment, ...words]
  }
  /** Throws if the script fails. */
  async shell(script: string, ...args: readonly string[]): Promise<void> {
    const { ok, output } = await this.run('sh', '-ec', script, 'sh', ...args)
    if (!ok) throw new Error(`${this.name}: ${script}: ${output}`)
  }

  /** Starts a daemon with the pid file /run/NAME.pid and the log /var/log/NAME.log. */
  daemon(name: string, ...words: readonly string[]): Promise<void> {
    return this.shell(
      `setsid env "$@" </dev/null >>/var/log/${name}.log 2>&1 & echo $! >/run/${name}.pid`,
      ...this.daemonEnvironment,
      ...words,
    )
  }
  runs(daemon: string): boolean {
    return this.powered && isRunning(this.file(''), daemon)
  }
  signal(daemon: string, signal: 'TERM' | 'KILL' | 'STOP' | 'CONT'): Promise<void> {
    return this.shell(`kill -${signal} $(cat /run/${daemon}.pid)`)
  }
}
