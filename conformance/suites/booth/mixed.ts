import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { a, addresses, arbitrator, b, Members, port, times } from './members.ts'
import type { Checks, Scenario } from './scenario.ts'

type Play = (members: Members, checks: Checks, muster: readonly string[]) => Promise<void>

/** Muster at these addresses, and boothd at the others. The first site is the first owner. */
function mixed(muster: readonly string[], tickets: (members: Members) => string, play: Play): Scenario['play'] {
  return (checks, folder) =>
    Members.with(checks, folder, async members => {
      members.configure(tickets(members))
      await Promise.all(addresses.map(one => members.start(one, muster.includes(one) ? 'muster' : 'boothd')))
      await play(members, checks, muster)
    })
}

async function succeeds(members: Members, checks: Checks, line: string, member: string): Promise<void> {
  const { ok, output } = await members.client(line, member)
  checks.expect(`${line} succeeds at ${member}`, ok && /succeeded/.test(output), output)
}

async function allList(members: Members, checks: Checks, pattern: RegExp): Promise<void> {
  for (const member of addresses)
    await checks.until(`${member} lists ${pattern}`, async () =>
      pattern.test((await members.client('booth list', member)).output),
    )
}

/** With two members left, each one's vote is needed. The capture of it all is checked at the end. */
const failover: Play = async (members, checks) => {
  const capture = members.file('wire.pcap')
  members.spawn('tcpdump', [
    'tcpdump',
    '-Z',
    'root',
    '-i',
    'lo',
    '--immediate-mode',
    '-U',
    '-w',
    capture,
    'udp',
    'port',
    `${port}`,
  ])
  await members.logs('tcpdump', /listening/)
  await succeeds(members, checks, 'booth grant -w shop', a)
  await members.ownedBy(a)
  await allList(members, checks, new RegExp(`leader: ${a}`))
  members.isolate(a)
  await members.ownedBy(b)
  members.isolate()
  await allList(members, checks, new RegExp(`leader: ${b}`))
  await succeeds(members, checks, 'booth revoke -w shop', a)
  await members.ownedBy(undefined)
  await allList(members, checks, /leader: NONE/i)
  await members.stop('tcpdump', 'SIGTERM')
  const { ok, output } = await members.muster('conform', capture, '--config', members.conf)
  checks.expect('the capture is accepted, with its members by address', ok && output.includes(arbitrator), output)
}

const manual: Play = async (members, checks) => {
  for (const [site, other] of [
    [a, b],
    [b, a],
  ] as const) {
    await succeeds(members, checks, 'booth grant -w shop', site)
    await members.ownedBy(site)
    await allList(members, checks, new RegExp(`^ticket: shop, leader: ${site}, expires: INF \\[manual mode\\]$`))
    checks.expect('a second grant is refused', !(await members.client('booth grant shop', other)).ok)
    await succeeds(members, checks, 'booth revoke -w shop', other)
    await members.ownedBy(undefined)
    await allList(members, checks, /^ticket: shop, leader: NONE \[manual mode\]$/i)
  }
}

/** Both sites have it after `-F`; every member warns until one is revoked. */
const forced: Play = async (members, checks) => {
  await succeeds(members, checks, 'booth grant -w shop', a)
  await allList(members, checks, new RegExp(`leader: ${a}`))
  await succeeds(members, checks, 'booth grant -F -w shop', b)
  await checks.until('both sites have it', () => [a, b].every(site => members.writes(site).at(-1) === 'granted'))
  const warning = new RegExp(`\nWARNING: The ticket shop is granted to multiple sites: ${a}, ${b}. Revoke`)
  for (const site of [a, b])
    await checks.until(`${site} warns`, async () => warning.test((await members.client('booth list', site)).output))
  await succeeds(members, checks, 'booth revoke -w shop', b)
  await checks.until('the second site has lost it', () => members.writes(b).at(-1) === 'revoked')
  await members.ownedBy(a)
}

async function isDenied(members: Members, checks: Checks, cause: RegExp): Promise<void> {
  checks.matches('the grant is denied', (await members.client('booth grant -w shop', a)).output, cause)
}

/** The owner's handler fails, and the ticket moves. */
function handlers(fault: 'unfit' | 'hangs'): Play {
  return async (members, checks) => {
    writeFileSync(members.file(a, 'unfit'), '')
    await isDenied(members, checks, /before-acquire-handler .* failed/)
    const called = readFileSync(members.file(a, 'called'), 'utf8')
    checks.expect("it has boothd's environment", called === `shop ${a} booth ${members.conf} db\n`, called)
    rmSync(members.file(a, 'unfit'))
    await succeeds(members, checks, 'booth grant -w shop', a)
    await members.ownedBy(a)
    writeFileSync(members.file(a, fault), '')
    await members.ownedBy(b)
  }
}

/** The second site takes a lost ticket over only once its attribute says so. */
const prerequisites: Play = async (members, checks) => {
  await isDenied(members, checks, /attr-prereq .* failed/)
  await succeeds(members, checks, 'geostore set replica current', a)
  await succeeds(members, checks, 'geostore set replica stale', b)
  await succeeds(members, checks, 'booth grant -w shop', a)
  await allList(members, checks, new RegExp(`leader: ${a}`))
  members.isolate(a)
  await allList(members, checks, /leader: NONE/i)
  await sleep(3000)
  checks.expect('the stale site has not taken it', !members.writes(b).includes('granted'))
  await succeeds(members, checks, 'geostore set replica current', b)
  await members.ownedBy(b)
}

/** `muster ticket revoke` at each member of Muster, whichever program owns the ticket. */
const revokes: Play = async (members, checks, muster) => {
  for (const member of muster) {
    await succeeds(members, checks, 'booth grant -w shop', a)
    await allList(members, checks, new RegExp(`leader: ${a}`))
    const { ok, output } = await members.muster('ticket', 'revoke', 'shop', '--state', members.file(member, 'state'))
    checks.expect(`the revoke at ${member} succeeds`, ok, output)
    await members.ownedBy(undefined)
    await allList(members, checks, /leader: NONE/i)
  }
}

const plain = (): string => `ticket = "shop"\n${times}`
const manually = (): string => `${plain()}mode = manual\n`
const withProgram = (members: Members): string => `${plain()}before-acquire-handler = ${members.file('handler')} db\n`
const withAttribute = (): string =>
  `${plain()}attr-prereq = auto replica eq current\nattr-prereq = manual replica eq current\n`

function withFolder(members: Members): string {
  mkdirSync(members.file('checks'))
  writeFileSync(members.file('checks/1-passes'), '#!/bin/sh\n', { mode: 0o755 })
  copyFileSync(members.file('handler'), members.file('checks/2-decides'))
  return `${plain()}before-acquire-handler = ${members.file('checks')} db\n`
}

const roles = { owner: [a], site: [b], arbitrator: [arbitrator], all: addresses }
const plays = {
  failover: [plain, failover],
  manual: [manually, manual],
  forced: [manually, forced],
  handler: [withProgram, handlers('unfit')],
  hanging: [withFolder, handlers('hangs')],
  prerequisite: [withAttribute, prerequisites],
  revoke: [plain, revokes],
} as const
const usual = ['failover_owner', 'handler_site', 'manual_owner', 'revoke_arbitrator']

export const mixedScenarios: Readonly<Record<string, Scenario>> = Object.fromEntries(
  Object.entries(plays).flatMap(([what, [tickets, play]]) =>
    Object.entries(roles).flatMap(([role, muster]) => {
      // A boothd whose handler hangs lets the lease expire and elects itself again, without end.
      if (what === 'hanging' && !muster.includes(a)) return []
      const name = `${what}_${role}`
      return [[name, { play: mixed(muster, tickets, play), nightly: !usual.includes(name) }]]
    }),
  ),
)
