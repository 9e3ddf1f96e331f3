import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { runInChild } from './child-process.ts'
import { corosyncConf } from './conf/suite.ts'
import { type Options, run, suites } from './run.ts'
import { type SuiteResult, skipped } from './suite.ts'

let corpus: string
beforeAll(() => {
  corpus = mkdtempSync(path.join(tmpdir(), 'muster-corpus-'))
  const logs = path.join(corpus, 'corosync', 'logs', 'two_of_three')
  mkdirSync(logs, { recursive: true })
  mkdirSync(path.join(corpus, 'vqsim'))
  writeFileSync(path.join(logs, 'corosync.conf'), conf)
  const row = (node: number, members: number[], quorate: string) => ({
    node,
    up: true,
    members,
    quorate,
    expected: '3',
    quorum: '2',
  })
  writeFileSync(
    path.join(logs, 'events.json'),
    JSON.stringify([
      { t: 100, ev: 'start', node: 1 },
      { t: 100.5, ev: 'snap', label: 'one', rows: [row(1, [1], 'No'), { node: 2, up: false }] },
      { t: 101, ev: 'start', node: 2 },
      { t: 101.5, ev: 'snap', label: 'two', rows: [row(1, [1, 2], 'Yes'), row(2, [1, 2], 'Yes')] },
    ]),
  )
  const steps = [
    { cmd: '(start)', state: { 1: [0, '1', '1 2 3'], 2: [0, '1', '1 2 3'], 3: [0, '1', '1 2 3'] } },
    { cmd: 'split 1:3', state: { 1: [0, '1', '1 2'], 2: [0, '1', '1 2'], 3: [1, '1', '3'] } },
  ]
  writeFileSync(path.join(corpus, 'vqsim', 'wrong.conf'), conf)
  writeFileSync(
    path.join(corpus, 'vqsim', 'wrong.json'),
    JSON.stringify({ nodes: { 1: null, 2: null, 3: null }, steps }),
  )
  writeFileSync(path.join(corpus, 'vqsim', 'broken.conf'), 'totem {')
  mkdirSync(path.join(corpus, 'booth-conf'))
  for (const name of ['base.conf', 'mine.conf']) writeFileSync(path.join(corpus, 'booth-conf', name), 'site')
  writeFileSync(path.join(corpus, 'booth-conf', 'verdicts.tsv'), 'file\nbase.conf\trefused\nmine.conf\trefused\n')
})
afterAll(() => rmSync(corpus, { recursive: true }))

const nodes = [1, 2, 3].map(id => `node {\nring0_addr: 127.0.0.${id}\nnodeid: ${id}\n}\n`).join('')
const conf = `totem {\nversion: 2\ntransport: udpu\n}\nnodelist {\n${nodes}}\nquorum {\nprovider: corosync_votequorum\n}\n`

async function suite(names: string[], options: Omit<Options, 'write'>) {
  let text = ''
  const write = (more: string) => {
    text += more
  }
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colours, when the tests run on a terminal
  return { exit: await run(names, { ...options, write }), text: () => text.replace(/\u001b\[\d+m/g, '') }
}

async function resultOf(name: string, outside: string): Promise<SuiteResult> {
  return JSON.parse((await suite([name], { corpus: outside, json: true })).text()).suites[0]
}

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

describe('the conformance suites', () => {
  it('add the scenarios of any folder to their own', async () => {
    const [own, both] = [await resultOf('quorum-table', ''), await resultOf('quorum-table', corpus)]
    expect(own.matched).toBeGreaterThan(20)
    expect(both).toMatchObject({ matched: own.matched + 1, looks: own.looks + 3, failures: [] })
  })

  it('merge the lists of cases, and prefer their own case to another of the same name', async () => {
    const own = await resultOf('booth-conf', '')
    expect(await resultOf('booth-conf', corpus)).toMatchObject({ matched: own.matched + 1, failures: [] })
  })

  it('report each difference step by step, and exit 1', async () => {
    const { exit, text } = await suite(['vqsim'], { corpus })
    expect(exit).toBe(1)
    expect(text()).toMatch(/^differs vqsim: \d+ of \d+ scenarios, \d+ comparisons\n/)
    expect(text()).toContain('\n  wrong\n    step 2, split 1:3: node 3 shows quorate false, expected true\n')
  })

  it('give the same results in a child process', async () => {
    vi.stubEnv('MUSTER_MAY_SKIP', undefined)
    const { text } = await suite(['booth-conf', 'policy'], { corpus, json: true })
    expect(await runInChild(['policy', 'booth-conf'], corpus)).toEqual(JSON.parse(text()).suites)
  })

  it('can be limited to those with or without daemons', async () => {
    const { exit, text } = await suite(['booth-conf', 'live'], { corpus, daemons: false, json: true })
    expect([exit, JSON.parse(text()).suites]).toMatchObject([0, [{ suite: 'booth-conf' }]])
  })

  it('report the position of an error in a configuration', async () => {
    // Without a path no corosync is found, and none is asked about random files.
    vi.stubEnv('PATH', '')
    expect(await corosyncConf({ corpus })).toMatchObject({
      suite: 'corosync-conf',
      matched: 2,
      played: 3,
      failures: [{ name: 'vqsim/broken.conf' }],
      leftOut: [{ name: 'random files', reason: 'there is no corosync here' }],
    })
  })

  it('say how to supply outside data, and pass without any even in CI', async () => {
    const { exit, text } = await suite(['booth-conf', 'policy'], { corpus: '', maySkip: [] })
    expect(exit).toBe(0)
    expect(text()).toMatch(/^ {2}left out: .*outside data.*DIR\/booth-conf\/published with --corpus DIR/m)
    expect(text()).toMatch(/^skipped policy: .*DIR\/pacemaker-scheduler with --corpus DIR/m)
  })

  it.each(['policy', 'booth-conf'])('fail in CI if the outside folder lacks the data of %s', async name => {
    const { exit, text } = await suite([name], { corpus, maySkip: ['tla'] })
    expect([exit, text()]).toEqual([1, expect.stringContaining('must not be skipped')])
    expect((await suite([name], { corpus, maySkip: [name] })).exit).toBe(0)
    expect((await suite([name], { corpus })).exit).toBe(0)
  })

  it('fail in CI without their peer, even if there is no outside data', async () => {
    vi.spyOn(suites, 'cib-schema').mockResolvedValueOnce(skipped('cib-schema', 'cibadmin is not installed'))
    expect((await suite(['cib-schema'], { corpus: '', maySkip: [] })).exit).toBe(1)
  })

  it('fail on empty outside data, and name a missing file even in the first row of a list', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-corpus-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    for (const name of ['booth-conf', 'cibs-as-published']) mkdirSync(path.join(folder, name))
    writeFileSync(path.join(folder, 'booth-conf', 'verdicts.tsv'), 'absent.conf\trefused\r\n')
    const { exit, text } = await suite(['booth-conf', 'cib-texts'], { corpus: folder })
    expect(exit).toBe(1)
    expect(text()).toMatch(/lacks booth-conf\/absent\.conf.*differs cib-texts.*no scenario/s)
  })

  it('refuse suites and folders that do not exist', async () => {
    expect(await suite(['nonsense'], {})).toMatchObject({ exit: 4 })
    expect(await suite([], { corpus: path.join(corpus, 'nowhere') })).toMatchObject({ exit: 4 })
  })
})
