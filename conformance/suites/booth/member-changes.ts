import { execFileSync } from 'node:child_process'
import { chmodSync, copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { makeTrialCertificates } from '../../../src/runtime/ring/tls/trial-certificates.ts'
import { builtRelease, previousCommit } from '../installed/releases.ts'
import {
  a,
  addresses,
  arbitrator,
  b,
  c,
  Members,
  possibleAddresses,
  secondArbitrator,
  thirdArbitrator,
  times,
} from './members.ts'
import { Registry, shop } from './registry.ts'
import type { Checks, Scenario } from './scenario.ts'

interface Scene {
  readonly registry: Registry
  readonly members: Members
  readonly checks: Checks
  /** Starts members with a file that lists `listed`. */
  readonly install: (some: readonly string[], listed: readonly string[]) => Promise<unknown>
}

const five = [a, b, c, arbitrator, secondArbitrator]
const day = 86_400_000

function certify(members: Members, folder: string): void {
  const [from, until] = [Date.now() - day, Date.now() + 100 * day]
  makeTrialCertificates(
    members.file(folder),
    possibleAddresses.map(name => ({ name, addresses: [name], from, until })),
  )
  execFileSync('chown', ['-R', '65534', members.file(folder)])
}

/** Plays a scene with two sites and an arbitrator, of which the first site owns the ticket. */
function playing(play: (scene: Scene) => Promise<void>, tls = false): Scenario['play'] {
  return (checks, folder) =>
    Members.with(checks, folder, async members => {
      const registry = new Registry(members, checks)
      if (tls) certify(members, 'tls')
      const install: Scene['install'] = (some, listed) => {
        for (const one of some) registry.write(one, listed)
        return Promise.all(some.map(one => registry.start(one, tls ? ['--tls', members.file('tls', one)] : [])))
      }
      await install(addresses, addresses)
      await registry.agreeOn(addresses)
      await members.ask(a, { do: 'ticket-grant', ticket: 'shop' })
      await members.ownedBy(a)
      await play({ registry, members, checks, install })
    })
}

/** The three procedures of the manual. Halfway through each, the network is split for longer than a lease. */
async function procedures({ registry, members, checks, install }: Scene): Promise<void> {
  async function split(owner: string, side: readonly string[]): Promise<void> {
    members.split(side)
    await members.keeps(owner, async () => undefined)
    members.isolate()
  }

  await members.keeps(a, async () => {
    await registry.reload([b], five)
    await install([c, secondArbitrator], five)
    await members.logs(a, /127.0.0.12 differs in the members of booth.conf/)
    checks.matches(
      'the status names what is missing',
      await registry.run(b, 'status'),
      /NOT IN FORCE yet: 127.0.0.11 has another file/,
    )
    await split(a, [b, c, secondArbitrator])
    await registry.reload([a, arbitrator], five)
    await registry.agreeOn(five)

    const replaced = [a, b, c, secondArbitrator, thirdArbitrator]
    await members.stop(arbitrator)
    await registry.reload([b, c], replaced)
    await install([thirdArbitrator], replaced)
    await split(a, [b, thirdArbitrator])
    await registry.reload([a, secondArbitrator], replaced)
    await registry.agreeOn(replaced)
  })

  const remaining = [b, c, thirdArbitrator]
  registry.write(b, remaining)
  await registry.refuses(b, 'reload', /retires the site 127.0.0.11, which owns shop. First run muster ticket release/)
  await registry.run(c, 'ticket bid shop 10')
  await registry.run(a, 'ticket release shop')
  await members.ownedBy(c)
  await members.keeps(c, async () => {
    await registry.reload([b], remaining)
    members.split([a, secondArbitrator])
    await registry.reload([c, thirdArbitrator], remaining)
    await registry.agreeOn(remaining)
  })
  // The retired members still run, and have not heard of it.
  members.split([c])
  await members.ownedBy(b)
}

async function tickets({ registry, members, checks, install }: Scene): Promise<void> {
  const both = `${shop}ticket = "mail"\n${times}`
  await members.keeps(a, async () => {
    await registry.reload([a], addresses, both)
    await members.logs(b, /127.0.0.11 differs in the tickets of booth.conf/)
    await registry.reload([b], addresses, both)
    registry.write(arbitrator, addresses, both)
    members.process(arbitrator).signal('SIGHUP')
    await members.logs(arbitrator, /reloaded .*2 tickets/)
    await members.ask(b, { do: 'ticket-grant', ticket: 'mail' })
    await members.ownedBy(b, 'mail')
    registry.write(b, addresses)
    await registry.refuses(b, 'reload', /First run muster ticket revoke mail/)
    await registry.run(b, 'ticket revoke mail')
    await registry.reload([b, a, arbitrator], addresses)
    checks.expect('the ticket is gone', !(await registry.run(a, 'ticket list')).includes('mail'))
    const replaced = [a, b, thirdArbitrator]
    await registry.reload([a, b], replaced)
    await install([thirdArbitrator], replaced)
    await registry.agreeOn(replaced)
    await members.logs(arbitrator, /If it is retired, stop it/)
    await registry.reload([b], replaced, both)
    await registry.agreeOn(replaced, [b])
    await registry.reload([a, thirdArbitrator], replaced, both)
    await registry.agreeOn(replaced)
    checks.matches('it returns as it was', await registry.run(b, 'ticket list'), /mail: nobody, term \d+, revoked/)

    registry.write(b, five, both)
    await registry.refuses(b, 'reload', /would be a majority by themselves. First add only one/)
    registry.write(b, addresses, `${both}expires = 3`)
    await registry.refuses(b, 'reload', /booth.conf:\d+:1: .*unknown key expires/)
    registry.write(b, replaced, both.replace('acquire-after = 3500ms', ''))
    await registry.refuses(b, 'reload', /acquire-after must give the time to stop/)
    registry.write(b, replaced, both.replace('3500ms', '9500ms'))
    checks.matches(
      'a reload names what it cannot apply',
      await registry.run(b, 'reload'),
      /need a restart of the member: acquire-after of shop/,
    )
    await members.stop(b)
    await registry.start(b, ['--booth-protocol'])
    await members.logs(a, /127.0.0.12 differs in --booth-protocol/)
    await registry.refuses(a, 'ticket grant mail', /a member has another protocol/)
  })
}

/** The CA is replaced to exclude the second site, which continues to trust both. */
async function newAuthority({ registry, members, checks }: Scene): Promise<void> {
  certify(members, 'next')
  const [old, next] = ['tls', 'next'].map(one => readFileSync(members.file(one, a, 'ca.pem'), 'utf8'))
  async function change(some: readonly string[], edit: (member: string) => void): Promise<void> {
    for (const one of some) {
      edit(one)
      await registry.run(one, 'reload')
    }
  }
  await members.keeps(a, async () => {
    await change(addresses, one => writeFileSync(members.file('tls', one, 'ca.pem'), `${old}${next}`))
    await change([a, arbitrator], one => {
      for (const name of ['cert.pem', 'key.pem'])
        copyFileSync(members.file('next', one, name), members.file('tls', one, name))
    })
    await change([a, arbitrator], one => writeFileSync(members.file('tls', one, 'ca.pem'), `${next}`))
  })
  const connected = (await registry.status(a)).tls?.filter(one => one.connected).map(one => one.address)
  checks.expect('only the arbitrator is connected', connected?.join() === arbitrator, String(connected))
  await members.logs(a, /refused 127.0.0.12: its certificate does not verify/)
}

/** A wiped site and two new members are a majority of their file. Then the old majority is lost for good. */
async function wipedAndLost({ registry, members, checks, install }: Scene): Promise<void> {
  const survivors = [b, c, secondArbitrator]
  await members.stop(b)
  rmSync(members.file(b, 'state/shop'), { recursive: true })
  rmSync(members.file(b, 'state/traces'), { recursive: true })
  await install(survivors, five)
  await members.logs(c, /are not in force yet/)
  members.split(survivors)
  await registry.run(b, 'ticket bid shop 10')
  await members.keeps(a, () => members.keeps(a, async () => undefined))
  await registry.refuses(c, 'ticket grant shop', /have not agreed that this is one of their sites/)
  await members.stop(arbitrator)
  await members.ownedBy(undefined)
  await members.stop(a)
  await members.stop(b)
  await install([b], survivors)
  await registry.refuses(b, 'ticket force-members shop', /have other members: 127.0.0.14/)
  for (const one of [c, secondArbitrator]) await members.stop(one)
  await install([c, secondArbitrator], survivors)
  await checks.until(
    'all have the file',
    async () => (await registry.status(b)).tickets[0]?.members?.differences.length === 0,
  )
  await registry.run(b, 'ticket force-members shop')
  await registry.agreeOn(survivors)
  await members.ownedBy(b)
}

/** Members of the previous release vote, own and hand over beside ours, and are upgraded one by one with their state. */
const rollingUpgrade: Scenario['play'] = async (checks, folder) => {
  const built = await builtRelease(previousCommit)
  chmodSync(path.dirname(built), 0o755)
  await Members.with(checks, folder, async members => {
    const registry = new Registry(members, checks)
    const upgrade = (member: string): Promise<void> =>
      members.stop(member, 'SIGTERM').then(() => registry.start(member))
    for (const one of addresses) registry.write(one, addresses)
    await Promise.all(addresses.map(one => registry.start(one, [], path.join(built, 'dist/src/cli/main.js'))))
    await members.ask(a, { do: 'ticket-grant', ticket: 'shop' })
    await members.ownedBy(a)
    await members.keeps(a, () => upgrade(b))
    await registry.agreeOn(addresses)
    members.split([a])
    await members.ownedBy(b)
    await members.keeps(b, async () => members.isolate())
    await registry.run(b, 'ticket release shop')
    await members.ownedBy(a)
    checks.expect('the previous release drops no message', !members.log(a).includes('dropped'), members.log(a))
    await upgrade(a)
    await members.ownedBy(b)
    const four = [...addresses, secondArbitrator]
    await members.keeps(b, async () => {
      await registry.reload(addresses, four)
      registry.write(secondArbitrator, four)
      await registry.start(secondArbitrator)
      await registry.agreeOn(four)
      await upgrade(arbitrator)
      await registry.agreeOn(four)
    })
  })
}

/** Members of the previous release run booth's protocol. They move to a registry one by one, the owner last. */
const moveToRegistry: Scenario['play'] = async (checks, folder) => {
  const built = await builtRelease(previousCommit)
  chmodSync(path.dirname(built), 0o755)
  await Members.with(checks, folder, async members => {
    const registry = new Registry(members, checks)
    for (const one of addresses) registry.write(one, addresses)
    await Promise.all(
      addresses.map(one => registry.start(one, ['--booth-protocol'], path.join(built, 'dist/src/cli/main.js'))),
    )
    await members.ask(a, { do: 'ticket-grant', ticket: 'shop' })
    await members.ownedBy(a)
    await members.keeps(a, async () => {
      await members.stop(b, 'SIGTERM')
      const refusal = await registry.start(b).catch((error: Error) => error.message)
      checks.matches('the state folder demands the choice', String(refusal), /Give --booth-protocol .* or --registry/)
      await registry.start(b, ['--registry'])
      await members.stop(arbitrator, 'SIGTERM')
      await registry.start(arbitrator, ['--registry'])
    })
    await members.keeps(a, () => members.stop(a, 'SIGTERM').then(() => registry.start(a, ['--registry'])))
    await registry.agreeOn(addresses)
    await members.stop(b, 'SIGTERM')
    await members.keeps(a, () => registry.start(b))
    members.split([a])
    await members.ownedBy(b)
  })
}

export const memberChangeScenarios: Readonly<Record<string, Scenario>> = {
  members_change: { play: playing(procedures) },
  members_change_tls: { nightly: true, play: playing(procedures, true) },
  members_rolling_from_previous: { nightly: true, play: rollingUpgrade },
  members_move_from_previous: { nightly: true, play: moveToRegistry },
  members_wiped_and_lost: { nightly: true, play: playing(wipedAndLost) },
  members_reload_tickets: { play: playing(tickets) },
  members_new_ca: { play: playing(newAuthority, true) },
}
