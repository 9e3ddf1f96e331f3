import path from 'node:path'
import { readBoothConf } from '../../../src/formats/booth/booth-conf.ts'
import { a, addresses, arbitrator, b, Members, type Program, times } from './members.ts'
import type { Checks, Scenario } from './scenario.ts'

/** The same commands go to three boothd and to three members of Muster; output and exit codes must agree. */
function compared(
  session: (members: Members, transcribe: Transcribe, program: Program) => Promise<void>,
): Scenario['play'] {
  const transcript = (checks: Checks, folder: string, program: Program): Promise<string[]> =>
    Members.with(checks, path.join(folder, program), async members => {
      const lines: string[] = []
      const transcribe: Transcribe = async (line, member = a, conf = members.conf) => {
        const { code = 0, output } = await members.client(line, member, conf)
        lines.push(`${line} at ${member}: exit ${code}\n${normalised(output)}`)
      }
      await session(members, transcribe, program)
      return lines
    })
  return async (checks, folder) => {
    const both = [transcript(checks, folder, 'boothd'), transcript(checks, folder, 'muster')]
    await Promise.allSettled(both)
    const [expected = [], seen = []] = await Promise.all(both)
    const different = expected.flatMap((line, i) => (line === seen[i] ? [] : [`boothd: ${line}`, `Muster: ${seen[i]}`]))
    checks.count += expected.length
    checks.expect('the same output as with boothd', different.length === 0, different.join('\n'))
  }
}

type Transcribe = (line: string, member?: string, conf?: string) => Promise<void>

/** Without times, process ids and counts of packets. Two lines depend on timing, also with boothd. */
function normalised(output: string): string {
  return output
    .replace(/^\w{3} [ \d]\d [\d:]{8} \S+ \S+ \[\d+\]: /gm, '')
    .replace(/^.*packet timestamp older than previous one\n/gm, '')
    .replace(/^.*request sent, waiting for the result.*\n/gm, '')
    .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, 'TIME')
    .replace(/(pkts|resends):\d+/g, '$1:N')
}

async function startAll(members: Members, program: Program, sites: readonly string[] = addresses): Promise<void> {
  await Promise.all(sites.map(one => members.start(one, program)))
}

function knownAt(checks: Checks, members: Members, member: string, pattern: RegExp): Promise<void> {
  return checks.until(`${member} lists ${pattern}`, async () =>
    pattern.test((await members.client('booth list', member)).output),
  )
}

function booth(authfile: string | null): Scenario['play'] {
  return (checks, folder) =>
    compared(async (members, transcribe, program) => {
      members.configure(`ticket = "shop"\n${times}ticket = "mail"\n${times}`, authfile)
      await startAll(members, program)
      for (const line of ['booth list', 'booth grant none', 'booth revoke shop', 'booth grant -C shop'])
        await transcribe(line)
      await members.ownedBy(a)
      for (const member of addresses) {
        await knownAt(checks, members, member, /shop, leader: 127/)
        await transcribe('booth list', member)
      }
      await transcribe('booth peers')
      await transcribe('booth grant shop', b)
      await transcribe('booth grant mail', arbitrator)
      await transcribe('booth revoke -w shop', b)
      await members.ownedBy(undefined)
      await knownAt(checks, members, b, /shop, leader: NONE/i)
      await transcribe('booth list')
      if (authfile !== null) {
        const wrong = members.file('wrong.conf')
        // The key is fixed: with one that begins with a zero byte, booth's client does not check the reply.
        members.writeKey('other', Buffer.alloc(64, 0xe1))
        members.configure(`ticket = "shop"\n${times}`, 'other', wrong)
        for (const line of ['booth list', 'booth grant -F shop']) await transcribe(line, a, wrong)
        await transcribe('booth list')
      }
      await members.stop(b)
      await transcribe('booth grant -F -w mail')
      await members.ownedBy(a, 'mail')
    })(checks, folder)
}

const delayedGrant = compared(async (members, transcribe, program) => {
  members.configure(`ticket = "shop"\n${times}expire = 600\nticket = "mail"\n${times}`)
  await startAll(members, program, [a, arbitrator])
  await transcribe('booth grant -w shop')
  await transcribe('booth list')
  await transcribe('booth grant -C mail')
  await members.ownedBy(a, 'mail')
})

const geostore = compared(async (members, transcribe, program) => {
  members.configure(`ticket = "shop"\n${times}attr-prereq = manual state eq ready\n`)
  await startAll(members, program)
  for (const line of [
    ...['booth grant shop', 'geostore set state ready', 'geostore get state', 'geostore get -t shop none'],
    ...[
      'geostore list',
      'geostore set -t none state ready',
      `geostore set long ${'é'.repeat(63)}`,
      'geostore get long',
    ],
    ...['geostore delete long', 'geostore delete long', 'booth grant -w shop'],
  ])
    await transcribe(line)
  await members.ownedBy(a)
})

/** At each limit and beyond it, `muster check` and a real boothd agree on whether the file starts. */
const names: Scenario['play'] = (checks, folder) =>
  Members.with(checks, folder, async members => {
    const files = [62, 63, 64, 65].flatMap(length => [
      `ticket = "${'t'.repeat(length)}"\n`,
      `name = ${'n'.repeat(length)}\nticket = "shop"\n`,
      `ticket = "shop"\nbefore-acquire-handler = /${'h'.repeat(length - 1)}\n`,
    ])
    for (const text of files) {
      members.configure(text)
      const starts = await members.start(a, 'boothd').then(
        () => true,
        () => false,
      )
      await members.stop(a)
      const accepted = readBoothConf(`site = ${a}\n${text}`, 'booth.conf').conf !== undefined
      checks.expect(`boothd ${accepted ? 'starts' : 'does not start'} with ${text}`, starts === accepted)
    }
  })

export const clientScenarios: Readonly<Record<string, Scenario>> = {
  booth: { play: booth('key') },
  booth_without_key: { play: booth(null), nightly: true },
  delayed_grant: { play: delayedGrant, nightly: true },
  geostore: { play: geostore },
  names: { play: names, nightly: true },
}
