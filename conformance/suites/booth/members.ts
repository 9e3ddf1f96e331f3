import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Daemon, daemonArgs } from '../../../src/launch/daemon.ts'
import { ask } from '../../../src/runtime/control/control.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { command, type Exit } from '../../lab/command.ts'
import { textOf } from '../../lab/members.ts'
import { addNamespace, inNamespace, namespaceName, removeNamespace, runIn } from '../../lab/namespaces.ts'
import { assertRechecked, recheckStores, storesFlushed } from '../../lab/recheck.ts'
import { buildShim, crmTicket, handler, steppedClock } from './fixtures.ts'
import type { Checks } from './scenario.ts'

export const [a, b, arbitrator] = ['127.0.0.11', '127.0.0.12', '127.0.0.13']
export const addresses: readonly string[] = [a, b, arbitrator]
/** Members that a scenario may add. */
export const [c, secondArbitrator, thirdArbitrator] = ['127.0.0.14', '127.0.0.15', '127.0.0.16']
export const possibleSites: readonly string[] = [a, b, c]
export const possibleAddresses: readonly string[] = [...addresses, c, secondArbitrator, thirdArbitrator]
export const port = 19_929
/** boothd reads 64 bytes of an authfile, and does not trim a binary key. */
export const key: Buffer = Buffer.from(`${'\xf0'.repeat(63)}\n`, 'latin1')
export const times = 'expire = 8000ms\nrenewal-freq = 2500ms\ntimeout = 600ms\nretries = 3\nacquire-after = 3500ms\n'
/** This many renewals take longer than one lease. */
const renewalsOverLease = 4

export type Program = 'boothd' | 'muster'

/** A member's booth.conf, its position there, and Muster's program. */
interface Installation {
  readonly conf: string
  readonly position: number
  readonly main?: string
}

const nobody = 65_534
const unprivileged = ['setpriv', '--reuid', String(nobody), '--regid', String(nobody), '--clear-groups']

/** Two sites and an arbitrator, each boothd or Muster, on the loopback of a namespace. A stand-in for crm_ticket observes them. */
export class Members {
  readonly folder: string
  readonly conf: string
  readonly #checks: Checks
  readonly #space = namespaceName()
  readonly #children = new Map<string, Daemon>()
  /** The members at which each program has run. */
  readonly #ran: Readonly<Record<Program, Set<string>>> = { boothd: new Set(), muster: new Set() }

  /** Runs `play`, stops all processes that it has started, and checks the traces. */
  static async with<T>(checks: Checks, folder: string, play: (members: Members) => Promise<T>): Promise<T> {
    const members = new Members(checks, folder)
    let result: T
    try {
      addNamespace(members.#space)
      result = await play(members)
      await storesFlushed()
    } finally {
      await Promise.all([...members.#children.keys()].map(name => members.stop(name)))
      removeNamespace(members.#space)
    }
    const { muster, boothd } = members.#ran
    const mixed = [...muster].some(member => boothd.has(member))
    if (muster.size > 0) assertRechecked(await recheckStores([folder], { mixed }))
    return result
  }

  private constructor(checks: Checks, folder: string) {
    this.#checks = checks
    this.folder = folder
    this.conf = this.file('booth.conf')
    for (const one of [folder, ...possibleAddresses.map(member => this.file(member))]) {
      mkdirSync(one, { recursive: true })
      chmodSync(one, 0o1777)
    }
    // Root asks members that run unprivileged.
    process.env.MUSTER_TRUSTED_UID = String(nobody)
    buildShim(this.file('shim.so'))
    this.writeKey('key', Buffer.concat([key, Buffer.from('ignored')]))
    for (const [name, text] of Object.entries({ crm_ticket: crmTicket, handler, 'clock.cjs': steppedClock }))
      writeFileSync(this.file(name), text, { mode: 0o755 })
    this.configure(`ticket = "shop"\n${times}`)
  }

  file(...names: readonly string[]): string {
    return path.join(this.folder, ...names)
  }

  writeKey(name: string, bytes: Buffer): void {
    writeFileSync(this.file(name), bytes, { mode: 0o600 })
    chownSync(this.file(name), nobody, nobody)
  }

  configure(tickets: string, authfile: string | null = 'key', file: string = this.conf): void {
    const head = [`port = ${port}`, ...(authfile === null ? [] : [`authfile = ${this.file(authfile)}`])]
    writeFileSync(file, [...head, `site = ${a}`, `site = ${b}`, `arbitrator = ${arbitrator}`, tickets].join('\n'))
  }

  /** Resolves when the member takes requests. Without `--registry`, Muster speaks booth's protocol. */
  start(member: string, program: Program, ...flags: readonly string[]): Promise<void> {
    const protocol = flags.includes('--registry') ? [] : ['--booth-protocol']
    return this.startFrom({ conf: this.conf, position: addresses.indexOf(member) + 1 }, member, program, [
      ...protocol,
      ...flags,
    ])
  }

  async startFrom(
    installation: Installation,
    member: string,
    program: Program,
    flags: readonly string[],
  ): Promise<void> {
    const { conf, position, main = mainProgram } = installation
    const muster = daemonArgs('node', conf, position, this.file(member, 'state'))
    const words = {
      boothd: ['boothd', 'daemon', '-S', '-D', '-s', member, '-c', conf, '-l', this.file(member, 'lock')],
      muster: [
        process.execPath,
        '--require',
        this.file('clock.cjs'),
        main,
        ...muster,
        '--ticket-command',
        'crm_ticket',
        ...flags,
      ],
    }
    this.#ran[program].add(member)
    const child = this.spawn(member, [...unprivileged, ...words[program]])
    await this.#checks.until(`${program} runs at ${member}`, async () => {
      if (!child.up()) throw new Error(`${program} has exited at ${member}:\n${this.log(member)}`)
      if (program === 'muster') return this.ask(member, { do: 'status' }).catch(() => false)
      return (await this.run('ss', '-Hltn', `src ${member}:${port}`)).output !== ''
    })
  }

  /** Its output goes to `log(name)`. */
  spawn(name: string, words: readonly string[]): Daemon {
    const env = { PATH: `${this.folder}:${process.env.PATH}`, MEMBER: this.file(name) }
    const child = new Daemon().run(inNamespace(this.#space, ...words), this.file(`${name}.log`), env)
    this.#children.set(name, child)
    return child
  }

  async stop(name: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    await this.#children.get(name)?.stop(signal)
  }

  process(name: string): Daemon {
    return this.#children.get(name) as Daemon
  }

  log(name: string): string {
    return textOf(this.file(`${name}.log`))
  }

  logs(member: string, pattern: RegExp): Promise<void> {
    return this.#checks.until(`${member} logs ${pattern}`, () => pattern.test(this.log(member)))
  }

  run(...words: readonly string[]): Promise<Exit> {
    return command(inNamespace(this.#space, ...words), 1800)
  }

  muster(...words: readonly string[]): Promise<Exit> {
    return this.run(process.execPath, mainProgram, ...words)
  }

  ask(member: string, request: { readonly do: string; readonly [field: string]: unknown }): Promise<unknown> {
    return ask(this.file(member, 'state/control'), request, 65_000)
  }

  /** Debian's `booth` or `geostore`. Options have to precede the operands. */
  client(line: string, member: string, conf: string = this.conf): Promise<Exit> {
    const shim = this.file('shim.so')
    const [program = '', action = '', ...rest] = line.split(' ')
    return this.run('timeout', '90', 'env', `LD_PRELOAD=${shim}`, program, action, '-c', conf, '-s', member, ...rest)
  }

  /** The grants and revokes that the site has written to its CIB, in order. */
  writes(site: string, ticket = 'shop'): string[] {
    return textOf(this.file(site, `cib-${ticket}`)).match(/\w+/g) ?? []
  }

  /** Waits until the ticket is granted there, or nowhere. Fails if it is granted at two sites on the way. */
  ownedBy(site: string | undefined, ticket = 'shop'): Promise<void> {
    return this.#checks.until(`${ticket} is granted at ${site ?? 'no site'}`, () => {
      const owners = possibleSites.filter(one => this.writes(one, ticket).at(-1) === 'granted')
      if (owners.length > 1) throw new Error(`${ticket} is granted at ${owners.join(' and ')}`)
      return owners[0] === site
    })
  }

  /** The owner keeps the ticket during `trial`, and for more than a lease after it. */
  async keeps(site: string, trial: () => Promise<unknown>): Promise<void> {
    const before = this.writes(site).length
    await trial()
    const after = this.writes(site).length
    const lost = (): boolean => this.writes(site).slice(before).includes('revoked')
    await this.#checks.until('a lease has passed', () => lost() || this.writes(site).length > after + renewalsOverLease)
    this.#checks.expect(`${site} keeps the ticket`, !lost(), this.log(site).slice(-2000))
    await this.ownedBy(site)
  }

  /** Drops all packets between these members and the others, until the next call or `isolate`. */
  split(side: readonly string[]): void {
    const sides = [side.join(), possibleAddresses.filter(one => !side.includes(one)).join()]
    this.isolate()
    for (const [from, to] of [sides, sides.toReversed()])
      runIn(this.#space, 'iptables', ...`-w -I INPUT -s ${from} -d ${to} -j DROP`.split(' '))
  }

  /** Drops the datagrams between this member and the others. Without an argument, heals the network. */
  isolate(member?: string): void {
    runIn(this.#space, 'iptables', '-w', '-F')
    for (const [one, other] of member === undefined ? [] : ['sd', 'ds'])
      runIn(
        this.#space,
        'iptables',
        '-w',
        ...`-I INPUT -p udp -${one} ${member} ! -${other} ${member} -j DROP`.split(' '),
      )
  }
}
