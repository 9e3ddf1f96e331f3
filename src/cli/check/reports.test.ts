import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { folderWith, runCapturingOutput } from '../../spec-loader/testing/folder.ts'
import { run as testProject } from '../test/project.ts'
import { run as check } from './check.ts'

const counter = (model: string, rest = ''): string => `signal Go
machine Counter {
  state { n: int = 0 }
  on Go { if n < 5 { n := n + 1 } }
}
stack Counting = Counter
model Counts {
  nodes 1 of Counting
  world { operator Go at any node <= 2 }
  ${model}
}
${rest}`
const broken = 'always small: 1.n <= 1'

type Command = (options: { spec: string; report: string[] }, folder: string) => Promise<number>

/** Runs a command in a folder that has the passing reports of an earlier run. */
async function reported(text: string, command: Command, more: Record<string, string> = {}) {
  const folder = folderWith({ 'spec/count.mu': text, ...more })
  const at = (name: string): string => path.join(folder, name)
  for (const name of ['junit', 'sarif']) writeFileSync(at(name), 'stale')
  const report = ['junit', 'sarif'].map(name => `${name}=${at(name)}`)
  const { code } = await runCapturingOutput(() => command({ spec: at('spec'), report }, folder))
  const junit = readFileSync(at('junit'), 'utf8')
  const results: { level: string }[] = JSON.parse(readFileSync(at('sarif'), 'utf8')).runs[0].results
  return { code, junit, fails: /<(failure|error) /.test(junit), results: results.filter(one => one.level !== 'note') }
}

const underExpect: Command = options => check([], { ...options, expect: true })

test.each([
  ['a model that holds', counter('always small: 1.n <= 2'), 0],
  ['a known bug', counter(`${broken} expect violated small`), 0],
  ['an expected vacuity', counter('sometimes large: 1.n > 2 expect vacuous'), 0],
  ['a new bug', counter(broken), 1],
  ['a known bug that no longer shows', counter('always small: 1.n <= 2 expect violated small'), 1],
  ['another count', counter('always small: 1.n <= 2 expect holds, distinct 99'), 1],
  ['a failed scenario', counter('always small: 1.n <= 2', 'scenario "s" on Counts { expect 1.n == 1 }'), 1],
  ['an error in the spec', counter('always small: 1.m <= 2'), 4],
])('the reports of check --expect and of test fail exactly if the command does: %s', async (_, text, code) => {
  for (const command of [underExpect, testProject]) {
    const found = await reported(text, command)
    expect([found.code, found.fails, found.results.length > 0]).toEqual([code, code !== 0, code !== 0])
  }
})

test('the report of a known bug has its counterexample', async () => {
  const { junit } = await reported(counter(`${broken} expect violated small`), underExpect)
  expect(junit).toMatch(/<system-out>violated as expected.*2\. .*Go/s)
})

test('the report of muster test has a mutant that survives, with its line', async () => {
  const mutant = 'mutant Kind of Counter on Counts {\n  change `n < 5` to `n < 4`\n  caught by small\n}\n'
  const { junit, results } = await reported(counter('always small: 1.n <= 2', mutant), testProject)
  expect(junit).toMatch(/<failure message="mutant Kind: not caught/)
  expect(results).toMatchObject([{ locations: [{ physicalLocation: { region: { startLine: 12 } } }] }])
})

test.each<[string, string, Command, number]>([
  ['a violated note', counter('always note small: 1.n <= 1'), options => check(['Counts'], options), 1],
  [
    'a gap in coverage',
    counter('always small: 1.n <= 2'),
    options => check(['Counts'], { ...options, strict: true }),
    3,
  ],
  ['a replay that violates', counter(broken), options => check(['Counts'], { ...options, path: '0/0' }), 1],
  ['a replay that does not', counter(broken), options => check(['Counts'], { ...options, path: '0' }), 0],
  ['a booth.conf', '', (options, folder) => check([path.join(folder, 'booth.conf')], options), 1],
])('without --expect, the report of %s agrees with the exit code', async (_, text, command, code) => {
  const found = await reported(text, command, { 'booth.conf': 'site = 192.0.2.1\nticket = "shop"\nnonsense\n' })
  expect([found.code, found.fails]).toEqual([code, code !== 0])
})

test('the report of a support archive fails for a file that differs between the nodes', async () => {
  const conf = (token: number): string => `totem {\n version: 2\n cluster_name: c\n token: ${token}\n}
nodelist {\n node {\n nodeid: 1\n name: a\n ring0_addr: 192.0.2.1\n }\n}\nquorum {\n provider: corosync_votequorum\n}\n`
  const command: Command = ({ report }, folder) => check([path.join(folder, 'report')], { report })
  const withToken = (token: number) =>
    reported('', command, { 'report/a/corosync.conf': conf(3000), 'report/b/corosync.conf': conf(token) })
  expect(await withToken(3000)).toMatchObject({ code: 0, fails: false })
  expect(await withToken(5000)).toMatchObject({ code: 2, fails: true })
})

test.each<[string, Command]>([
  ['check', underExpect],
  ['test', testProject],
])('%s draws each counterexample, and removes the drawings once there is none', async (_, command) => {
  const folder = folderWith({ 'spec/count.mu': counter(broken, 'model Again of Counts {}') })
  const files = ['found.html', 'found-2.html'].map(name => path.join(folder, 'reports', name))
  const options = { spec: path.join(folder, 'spec'), report: [`html=${files[0]}`] }
  await runCapturingOutput(() => command(options, folder))
  expect(files.map(existsSync)).toEqual([true, true])
  writeFileSync(path.join(folder, 'spec/count.mu'), counter('always small: 1.n <= 2'))
  await runCapturingOutput(() => command(options, folder))
  expect(files.map(existsSync)).toEqual([false, false])
})

test('a report that would replace an input, a folder or another report is refused, and nothing is lost', async () => {
  const files = { 'spec/count.mu': counter(broken), 'corosync.conf': 'totem {\n}\n', kept: 'notes' }
  const folder = folderWith(files)
  const at = (name: string): string => path.join(folder, name)
  const commands = [
    () => testProject({ spec: at('spec'), report: [`json=${at('spec/count.mu')}`] }),
    () => check([at('corosync.conf')], { report: [`junit=${at('corosync.conf')}`] }),
    () => check([], { spec: at('spec'), report: [`junit=${at('spec')}`] }),
    () => check([], { spec: at('spec'), report: [`junit=${at('kept')}`, `sarif=${at('kept')}`] }),
  ]
  for (const command of commands) expect((await runCapturingOutput(command)).code).toBe(4)
  for (const [name, text] of Object.entries(files)) expect(readFileSync(at(name), 'utf8')).toBe(text)
})
