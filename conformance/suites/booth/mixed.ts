import { rmSync, writeFileSync } from 'node:fs'
import { a, addresses, arbitrator, b, Members, port, times } from './members.ts'
import type { Checks, Scenario } from './scenario.ts'

type Play = (members: Members, checks: Checks) => Promise<void>

/** Muster at one address, and boothd at the other two. The first site is the first owner. */
function mixed(muster: string, tickets: (members: Members) => string, play: Play): Scenario['play'] {
  return (checks, folder) =>
    Members.with(checks, folder, async members => {
      members.configure(tickets(members))
      await Promise.all(addresses.map(one => members.start(one, one === muster ? 'muster' : 'boothd')))
      await play(members, checks)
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

const handlers: Play = async (members, checks) => {
  writeFileSync(members.file(a, 'unfit'), '')
  checks.matches(
    'the grant is denied',
    (await members.client('booth grant -w shop', a)).output,
    /before-acquire-handler .* failed/,
  )
  rmSync(members.file(a, 'unfit'))
  await succeeds(members, checks, 'booth grant -w shop', a)
  await members.ownedBy(a)
  writeFileSync(members.file(a, 'unfit'), '')
  await members.ownedBy(b)
}

const plain = (): string => `ticket = "shop"\n${times}`
const roles = { owner: a, site: b, arbitrator }

export const mixedScenarios: Readonly<Record<string, Scenario>> = Object.fromEntries(
  Object.entries(roles).flatMap(([role, muster]) => [
    [`mixed_${role}`, { play: mixed(muster, plain, failover), nightly: role !== 'owner' }],
    [`manual_${role}`, { play: mixed(muster, () => `${plain()}mode = manual\n`, manual), nightly: true }],
    [
      `handler_${role}`,
      {
        play: mixed(muster, one => `${plain()}before-acquire-handler = ${one.file('handler')}\n`, handlers),
        nightly: true,
      },
    ],
  ]),
)
