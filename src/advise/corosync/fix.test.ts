import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Ajv } from 'ajv'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { run } from '../../cli/check/conf.ts'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { sarifSchema } from '../../report/testing/schemas.ts'
import { checkConf } from './check.ts'
import { differences } from './differ.ts'
import { type Edit, edited, unifiedDiff } from './edit.ts'
import { fixOf } from './fix.ts'
import { type CheckedConf, confSummary } from './summary.ts'

let folder: string
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'muster-fix-'))
})
afterAll(() => rmSync(folder, { recursive: true }))

function textOf(nodes: number, options: readonly string[], votes: readonly number[] = []): string {
  const node = (i: number) => {
    const own = votes[i] === undefined ? '' : `\n    quorum_votes: ${votes[i]}`
    return `  node {\n    ring0_addr: 127.0.0.${i + 1}\n    nodeid: ${i + 1}${own}\n  }\n`
  }
  const list = Array.from({ length: nodes }, (_, i) => node(i)).join('')
  const quorum = ['provider: corosync_votequorum', ...options].map(option => `  ${option}\n`).join('')
  return `totem {\n  version: 2\n  transport: udpu\n}\nnodelist {\n${list}}\nquorum {\n${quorum}}\n`
}

function written(name: string, text: string): string {
  const file = path.join(folder, name)
  writeFileSync(file, text)
  return file
}

/** No proof, and the smallest search that shows the findings. */
const searching = { proofWork: 0, abandoned: 0 }

async function told(name: string, text: string, faults = 2): Promise<CheckedConf> {
  const made = await checkConf(written(name, text), { faults, ...searching })
  if (typeof made === 'string') throw new Error(made)
  return made
}

describe('the smallest change', () => {
  it.each<[string, string, number, string[]]>([
    ['wait_for_all', textOf(3, ['wait_for_all: 1']), 2, ['remove wait_for_all']],
    ['too few votes expected', textOf(4, ['expected_votes: 2']), 1, ['remove expected_votes']],
    [
      'what corosync refuses',
      textOf(3, ['auto_tie_breaker: 1', 'last_man_standing: 1']),
      2,
      ['remove auto_tie_breaker'],
    ],
    ['nodes that leave', textOf(4, ['allow_downscale: 1']), 1, ['remove allow_downscale']],
    ['one heavy node', textOf(3, [], [3, 1, 1]), 1, ['one vote for every node']],
    [
      'two at once',
      textOf(3, ['expected_votes: 2', 'wait_for_all: 1']),
      2,
      ['remove expected_votes', 'remove wait_for_all'],
    ],
  ])('removes every finding about %s, and its text holds', async (name, text, faults, changes) => {
    const before = await told('before.conf', text, faults)
    expect(before.check.verdict).toBe('violated')
    const fix = await fixOf(before, searching)
    expect(fix, name).toMatchObject({ changes, verdict: 'holds', left: [] })
    const gone = fix?.diff.split('\n').filter(line => /^-(?!--)/.test(line)) ?? []
    const rest = text.split('\n').filter(line => !gone.includes(`-${line}`))
    expect((await told('after.conf', rest.join('\n'), faults)).check).toMatchObject({ verdict: 'holds' })
  })

  it('leaves the fewest findings if no change removes all', async () => {
    const fix = await fixOf(await told('pair.conf', textOf(2, ['two_node: 1'])), searching)
    expect(fix?.changes).toEqual(['remove two_node'])
    expect(fix?.left.map(one => [one.property, one.severity])).toEqual([['oneLoss', 'warning']])
  })

  it('is absent if there are no findings or no change reduces them', async () => {
    expect(await fixOf(await told('plain.conf', textOf(3, [])), searching)).toBeUndefined()
    expect(await fixOf(await told('bare.conf', textOf(2, [])), searching)).toBeUndefined()
  })
})

describe('a unified diff', () => {
  const edits = fc.array(fc.constantFrom('a', 'b', ' c: 1', ''), { minLength: 1, maxLength: 12 }).chain(lines =>
    fc
      .record({
        without: fc.uniqueArray(fc.integer({ min: 1, max: lines.length })),
        insert: fc.array(fc.record({ after: fc.integer({ min: 0, max: lines.length }), line: fc.constant('new') })),
      })
      .map((edit): [string, Edit] => [lines.join('\n'), edit]),
  )
  it('turns the old text into the new one, hunk by hunk', async () => {
    await fc.assert(
      fc.property(edits, ([text, edit]) => {
        const [, , ...lines] = unifiedDiff(text, edit, 'x.conf').trimEnd().split('\n')
        const old = text.split('\n')
        const made: string[] = []
        let at = 0
        for (const line of lines) {
          const head = line.match(/^@@ -(\d+),(\d+) \+(\d+),(\d+) @@$/)
          if (head) {
            while (at < Number(head[1]) - 1) made.push(old[at++] as string)
            expect(made.length).toBe(Number(head[3]) - 1)
          } else if (line[0] === '+') made.push(line.slice(1))
          else {
            expect(line.slice(1)).toBe(old[at])
            if (line[0] === ' ') made.push(old[at] as string)
            at++
          }
        }
        expect([...made, ...old.slice(at)].join('\n')).toBe(edited(text, edit))
      }),
    )
  })
})

describe('files of one cluster', () => {
  const read = (text: string, file = 'x.conf') => {
    const { conf } = readCorosyncConf(text, file)
    if (!conf) throw new Error('no configuration')
    return conf
  }

  it('must have the same values, each difference on its line', () => {
    const [a, b] = [textOf(3, ['wait_for_all: 1']), textOf(3, ['expected_votes: 5'], [2])]
    const found = differences(read(a, 'a.conf'), read(b, 'b.conf'))
    expect(found?.map(one => [one.property, one.at?.line])).toEqual([
      ['differing-quorum.wait_for_all', 21],
      ['differing-the-votes-of-node-1', 9],
      ['differing-quorum.expected_votes', 22],
    ])
    expect(differences(read(a), read(a))).toEqual([])
    expect(differences(read(a), read(a.replaceAll('127.0.0.', '127.0.1.')))).toBeUndefined()
    expect(differences(read(a), read(a.replace('version: 2', 'version: 2\n  cluster_name: y')))).toBeUndefined()
  })

  it('must have the same config_version, which Muster does not use', () => {
    const version = (n: number) => textOf(2, []).replace('version: 2', `version: 2\n  config_version: ${n}`)
    expect(differences(read(version(1)), read(version(2)), [version(1), version(2)])).toMatchObject([
      { property: 'differing-totem.config_version', severity: 'error', at: { line: 3 } },
    ])
  })

  it('do not have to list their nodes in one order', () => {
    const [first = '', second = ''] = textOf(2, []).match(/ {2}node \{[^}]*\}\n/g) ?? []
    expect(differences(read(textOf(2, [])), read(textOf(2, []).replace(first + second, second + first)))).toEqual([])
  })
})

describe('a report', () => {
  it('is SARIF on the lines of the file, with the diagnostics of the parser', async () => {
    const one = await told('report.conf', textOf(2, ['two_node: 1', 'wait_for_al: 1']))
    const made = JSON.parse(confSummary('sarif', [one], {}))
    const valid = new Ajv({ strict: false }).compile(sarifSchema)
    expect(valid(made), JSON.stringify(valid.errors)).toBe(true)
    const results: { ruleId: string; level: string; locations: { physicalLocation: { region: object } }[] }[] =
      made.runs[0].results
    const places = results.map(({ ruleId, level, locations }) => [
      ...[ruleId, level, locations[0]?.physicalLocation.region],
    ])
    expect(places).toEqual([
      ['corosync.conf/oneQuorate', 'error', { startLine: 17, startColumn: 1 }],
      ['corosync.conf/fencingNeeded', 'note', { startLine: 17, startColumn: 1 }],
      ['CF008', 'warning', { startLine: 18, startColumn: 3 }],
    ])
  })

  it('is JUnit in which notes do not fail', async () => {
    const one = await told('junit.conf', textOf(2, ['two_node: 1']))
    const made = confSummary('junit', [one], {})
    expect(made).toMatch(/failures="1"/)
    expect(made).toMatch(/name="fencingNeeded" time="0">\s*<system-out>/)
  })

  it('is written where it is expected, and others are refused', async () => {
    const file = written('wanted.conf', textOf(3, []))
    const report = path.join(folder, 'wanted.json')
    const [out, err] = [vi.spyOn(process.stdout, 'write'), vi.spyOn(process.stderr, 'write')]
    for (const one of [out, err]) one.mockReturnValue(true)
    expect(await run([file], { report: [`json=${report}`] })).toBe(0)
    expect(await run([file], { report: ['itf=x'] })).toBe(4)
    for (const one of [out, err]) one.mockRestore()
    expect(JSON.parse(readFileSync(report, 'utf8'))).toMatchObject({
      version: 2,
      configurations: [{ verdict: 'holds' }],
    })
  })
})
