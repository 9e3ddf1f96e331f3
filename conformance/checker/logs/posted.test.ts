import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { run } from '../../../src/cli/conform/conform.ts'
import { printed } from '../../../src/testing/printed.ts'
import { alone, boot, coarse, formed, lost, type Said } from './testing/logs.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-posted-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Node 1 forms a ring with 2 and 3, loses 3, and restarts. */
const story: readonly Said[] = [
  ...alone(1),
  ...formed(1, { seq: 9, from: { 1: '1.5', 2: '2.5', 3: '3.5' }, before: [1], turns: 'primary' }),
  ...[...lost, ...formed(1, { seq: 13, from: { 1: '1.9', 2: '1.9' }, before: [1, 2, 3] })],
  ...[...boot(1, 14), ...formed(1, { seq: 17, from: { 1: '1.e' }, before: [] })],
]
const plain = coarse(story)
const clock = (i: number) => `03:${String(10 + i).padStart(2, '0')}:05`
const parts = (said: Said) => [said.slice(0, said.indexOf(' ')), said.slice(said.indexOf(' ') + 1)] as const
const tag = (said: Said) => `[${parts(said)[0].padEnd(6)}] ${parts(said)[1]}`
const journal = plain.map((said, i) => `Jan 02 ${clock(i)} alpha corosync[7]:   ${tag(said)}`)

async function judged(name: string, content: string | Uint8Array): Promise<string> {
  const file = path.join(folder, name)
  writeFileSync(file, content)
  return (await printed(() => run([file], {}), folder)).text
}
const text = (lines: readonly string[]) => lines.map(line => `${line}\n`).join('')
const accepted = new RegExp(`^accepted: ${plain.length} lines of 1 node \\(1\\)`, 'm')

describe('a log is read as people save and post it', () => {
  const iso = (line: string, i: number) => line.replace(/^\S+ \S+ \S+/, `2026-01-02T${clock(i)}+01:00`)
  test.each<readonly [string, string | Uint8Array]>([
    ['as it is', text(journal)],
    ['from another country', text(journal.map(line => line.replace('Jan', 'янв.')))],
    [
      'with the unit',
      text(
        journal.map((line, i) =>
          iso(line, i).replace('T', ' ').replace('+01:00 alpha corosync', ' CET n1 corosync.service'),
        ),
      ),
    ],
    ['with single blanks', text(journal.map(line => line.replace(/ +/g, ' ')))],
    ['with blanks of a web page', text(journal.map(line => line.replaceAll('  ', '\u00a0 ')))],
    ['with numbers of lines', text(journal.map((line, i) => ` ${i + 1} ${line}`))],
    ['quoted in a mail', text(journal.map(line => `> ${line}`))],
    ['in Markdown', text(journal.map(line => line.replace(/[[\]]/g, '\\$&')))],
    ['newest first', text(journal.toReversed())],
    ['without a last line end', text(journal).trimEnd()],
    ['from Windows', Buffer.from(`\ufeff${text(journal).replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['with carriage returns alone', text(journal).replaceAll('\n', '\r')],
    [
      'with a name in another encoding',
      Buffer.from(`Jan 02 03:00:00 alpha app[3]: M\u00fcller\n${text(journal)}`, 'latin1'),
    ],
    [
      'with places in the source',
      text(journal.map(line => line.replace(/(\[\w+ *\] )/, '$1totemsrp.c:memb_state_operational_enter:2133 '))),
    ],
    [
      'twice, as Debian has it',
      text(journal.flatMap((line, i) => [line.replace(']:   ', `]: Jan 02 ${clock(i)} notice  `), line])),
    ],
    [
      'as JSON of the journal',
      text(
        journal.map((line, i) =>
          JSON.stringify({
            __REALTIME_TIMESTAMP: String((1_767_322_800 + 60 * i) * 1e6),
            _HOSTNAME: 'alpha',
            SYSLOG_IDENTIFIER: 'corosync',
            _PID: '7',
            MESSAGE: line.slice(line.indexOf(']:') + 2),
          }),
        ),
      ),
    ],
    [
      'caught by another program',
      text(plain.map((said, i) => `agent-corosync[9] INFO run: Jan 02 ${clock(i)} notice  ${tag(said)}`)),
    ],
    [
      'with explanations of the journal',
      text(
        journal.flatMap((line, i) =>
          i % 5 === 2 ? [line, '-- Subject: Unit x has begun', '-- Support: http://x', '--'] : [line],
        ),
      ),
    ],
    ['wrapped', text(journal).replaceAll('formed. ', 'formed.\n')],
    [
      'of corosync 3.0',
      text(journal.map(line => line.replace(/\(1\.(\w+)\)/, (_, seq) => `(1:${Number.parseInt(seq, 16)})`))),
    ],
    [
      'of corosync 2',
      text(
        journal.map(line =>
          line
            .replace(/\(1\.(\w+)\)/, (_, seq) => `(192.0.2.7:${Number.parseInt(seq, 16)})`)
            .replace(/Engine.*starting up/, "Engine ('2.4.4'): started and ready to provide service."),
        ),
      ),
    ],
  ])('%s', async (name, content) => {
    expect(await judged(`${name}.log`, content)).toMatch(accepted)
  })

  test('with lines left out, which it says', async () => {
    const [first = [], rest = []] = [journal.slice(0, 6), journal.slice(12)]
    expect(await judged('none.log', text([...first, ...rest]))).toContain('rejected')
    for (const mark of ['[...]', '...', '(snip)', '--', '-- Reboot --', 'later, on the same node:'])
      expect(await judged('left-out.log', text([...first, mark, ...rest]))).toMatch(
        /^accepted.*[\s\S]*gaps in the log: 1$/m,
      )
  })
  test('of several hosts in one file', async () => {
    const beta = coarse([
      ...alone(2),
      ...formed(2, { seq: 9, from: { 1: '1.5', 2: '2.5', 3: '3.5' }, before: [2], turns: 'primary' }),
    ])
    const other = beta.map((said, i) => `Jan 02 ${clock(i)} beta corosync[9]:   ${tag(said)}`)
    const mixed = journal.flatMap((line, i) => [line, ...(other[i] ? [other[i]] : [])])
    expect(await judged('central.log', text(mixed))).toMatch(/^accepted: \d+ lines of 2 nodes \(1, 2\)/m)
  })
  test('without the lines that would tell a start', async () => {
    const grepped = journal.filter(line => !line.includes('[MAIN'))
    expect(await judged('grepped.log', text(grepped))).toContain(
      'only a restart that is missing from the log explains this line',
    )
    // With them there, nothing is left to be guessed.
    const hidden = journal.filter(line => !line.includes('starting up'))
    expect(await judged('hidden.log', text(hidden))).toContain('rejected')
  })
  test('cut off by a terminal', async () => {
    const cut = journal.map(line => (line.length > 90 ? `${line.slice(0, 89)}>` : line))
    expect(await judged('cut.log', text(cut))).toMatch(/^accepted/m)
  })
})
