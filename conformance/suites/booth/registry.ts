import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { MemberStatus } from '../../../src/runtime/tickets/member.ts'
import type { Exit } from '../../lab/command.ts'
import { type Members, port, possibleAddresses, possibleSites, times } from './members.ts'
import type { Checks } from './scenario.ts'

const delayMs = 60
export const shop: string = `ticket = "shop"\n${times}`

/** Members that each have a booth.conf of their own, and whose messages are delayed. */
export class Registry {
  readonly #members: Members
  readonly #checks: Checks
  readonly #listed = new Map<string, readonly string[]>()

  constructor(members: Members, checks: Checks) {
    this.#members = members
    this.#checks = checks
    const relay = path.join(import.meta.dirname, 'delay-relay.js')
    members.spawn('relay', [
      process.execPath,
      relay,
      String(delayMs),
      ...possibleAddresses.map(one => `${one}:${portOf(one)}`),
    ])
  }

  write(member: string, listed: readonly string[], tickets: string = shop): void {
    const lines = listed.map(one => `${possibleSites.includes(one) ? 'site' : 'arbitrator'} = ${one}`)
    const head = [`port = ${portOf(member)}`, `authfile = ${this.#members.file('key')}`]
    writeFileSync(this.#members.file(member, 'booth.conf'), [...head, ...lines, tickets].join('\n'))
    this.#listed.set(member, listed)
  }

  /** `main` is the program of another release. */
  start(member: string, flags: readonly string[] = [], main?: string): Promise<void> {
    const position = (this.#listed.get(member) ?? []).indexOf(member) + 1
    const conf = this.#members.file(member, 'booth.conf')
    return this.#members.startFrom({ conf, position, ...(main && { main }) }, member, 'muster', flags)
  }

  command(member: string, line: string): Promise<Exit> {
    return this.#members.muster(...line.split(' '), '--state', this.#members.file(member, 'state'))
  }

  /** Returns the output of a command that has to succeed. */
  async run(member: string, line: string): Promise<string> {
    const { ok, output } = await this.command(member, line)
    this.#checks.expect(`muster ${line} succeeds at ${member}`, ok, output)
    return output
  }

  async refuses(member: string, line: string, pattern: RegExp): Promise<void> {
    const { ok, output } = await this.command(member, line)
    this.#checks.expect(`muster ${line} is refused at ${member} (${pattern})`, !ok && pattern.test(output), output)
  }

  async reload(members: readonly string[], listed: readonly string[], tickets?: string): Promise<void> {
    for (const member of members) {
      this.write(member, listed, tickets)
      await this.run(member, 'reload')
    }
  }

  status(member: string): Promise<MemberStatus> {
    return this.#members.ask(member, { do: 'status' }) as Promise<MemberStatus>
  }

  /** Waits until the members count exactly the votes of `listed`, for every ticket. */
  async agreeOn(listed: readonly string[], members: readonly string[] = listed): Promise<void> {
    for (const member of members)
      await this.#checks.until(`${member} counts ${listed.join(' ')}`, async () =>
        (await this.status(member)).tickets.every(
          ({ members: it }) =>
            it?.agreed && !it.pending && [...it.sites, ...it.arbitrators].sort().join() === listed.toSorted().join(),
        ),
      )
  }
}

function portOf(member: string): number {
  return port + 2 * possibleAddresses.indexOf(member)
}
