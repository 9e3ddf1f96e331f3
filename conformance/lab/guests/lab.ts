import { spawnSync } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { until } from '../../../src/launch/until.ts'
import { buildDeb } from '../../../src/project/deb.ts'
import { packageRoot } from '../../../src/spec-loader/project.ts'
import { command, type Exit } from '../command.ts'
import { missingForNamespaces } from '../namespaces.ts'
import { forTests } from '../packages.ts'

const scripts = path.join(packageRoot(), 'conformance/lab/guests')
export const imageFolder = process.env.GUESTS_DIR ?? '/var/tmp/muster-guests'
const patienceMs = 240_000

/** Why this machine cannot run guests, if it cannot. */
export function obstacleToGuests(): string | undefined {
  if (process.arch !== 'x64') return 'user-mode Linux needs x86-64'
  return missingForNamespaces(
    'mmdebstrap',
    'mke2fs',
    'nft',
    'socat',
    'ssh',
    'pgrep',
    'unshare',
    'setpriv',
    'dpkg-shlibdeps',
    'rpmbuild',
  )
}

/** Builds the guests' image, with the Debian package of this checkout. No guest may be running. */
export async function buildImage(): Promise<Exit> {
  return command([path.join(scripts, 'image'), buildDeb(forTests(path.join(packageRoot(), 'dist')))], 3600)
}

/** Guests g1 to gN, each with Debian's kernel and systemd. The script `guests` beside this file does the work. */
export class Guests {
  readonly ids: readonly number[]
  readonly folder: string
  /** The network namespace of the bridge, in which a client has the address 10.78.0.254. */
  readonly namespace: string
  /** The number of expectations that were checked. */
  checks = 0
  readonly #script: readonly string[]

  constructor(name: string, count: number) {
    const unique = `${name}-${process.pid}`
    this.ids = Array.from({ length: count }, (_, i) => i + 1)
    this.folder = path.join(imageFolder, `${unique}.run`)
    this.namespace = `${unique}net`
    this.#script = ['env', `GUESTS=${unique}`, `GUESTS_DIR=${imageFolder}`, path.join(scripts, 'guests')]
  }

  async up(): Promise<void> {
    for (const event of ['SIGINT', 'SIGTERM']) process.once(event, this.#interrupted)
    await this.act('up', this.ids.length)
    await this.act('boot', ...this.ids)
    await this.act('await', ...this.ids)
  }

  down(): void {
    for (const event of ['SIGINT', 'SIGTERM']) process.off(event, this.#interrupted)
    const [program = '', ...args] = this.commandLine('down')
    spawnSync(program, args)
  }

  readonly #interrupted = (signal: NodeJS.Signals): void => {
    this.down()
    process.kill(process.pid, signal)
  }

  commandLine(...args: readonly (string | number)[]): string[] {
    return [...this.#script, ...args.map(String)]
  }

  /** Runs a command of the script. Throws if it fails. */
  async act(...args: readonly (string | number)[]): Promise<string> {
    const { ok, output } = await command(this.commandLine(...args), 600)
    if (!ok) throw new Error(`guests ${args.join(' ')}: ${output}`)
    return output
  }

  /** Runs shell commands in a guest, until one fails. */
  async attempt(guest: number, script: string): Promise<Exit> {
    const exit = await command(this.commandLine('on', guest, `set -e; exec 2>&1; ${script}`), 900)
    appendFileSync(
      path.join(this.folder, 'commands'),
      `${new Date().toISOString()} g${guest}# ${script}\n${exit.output}\n`,
    )
    return exit
  }

  async on(guest: number, script: string): Promise<string> {
    const { ok, output } = await this.attempt(guest, script)
    this.expect(`on g${guest}, this succeeds: ${script}\n${output}`, ok)
    return output
  }

  each(script: string, guests: readonly number[] = this.ids): Promise<string[]> {
    return Promise.all(guests.map(guest => this.on(guest, script)))
  }

  async write(file: string, text: string, guests: readonly number[] = this.ids): Promise<void> {
    const copy = path.join(this.folder, path.basename(file))
    writeFileSync(copy, text)
    await Promise.all(guests.map(guest => this.act('put', guest, copy, file)))
  }

  expect(what: string, holds: boolean): void {
    this.checks++
    if (!holds) throw new Error(`expected: ${what}`)
  }

  async until(what: string, holds: () => boolean | Promise<boolean>, timeoutMs = patienceMs): Promise<void> {
    this.expect(what, await until(holds, timeoutMs, 1000))
  }

  /** Repeats commands until their output matches. */
  prints(guest: number, script: string, pattern: RegExp, timeoutMs = patienceMs): Promise<void> {
    const matches = async (): Promise<boolean> => pattern.test((await this.attempt(guest, script)).output)
    return this.until(`\`${script}\` on g${guest} prints ${pattern}`, matches, timeoutMs)
  }

  /** A file of the lab: `journal` has the power switch's log, and `N/console` a guest's kernel messages. */
  read(name: string): string {
    const file = path.join(this.folder, name)
    return existsSync(file) ? readFileSync(file, 'utf8') : ''
  }

  /** The targets of all requests to the power switch so far. */
  fenced(): string[] {
    return [...this.read('journal').matchAll(/asks for (?:off|reboot) of (\w+)/g)].map(([, target = '']) => target)
  }

  setSwitch(fault: 'fence-fails' | 'stay-off', on: boolean): void {
    if (on) writeFileSync(path.join(this.folder, fault), '')
    else rmSync(path.join(this.folder, fault), { force: true })
  }
}
