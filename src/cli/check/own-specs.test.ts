import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Ajv } from 'ajv'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { folderWith, runCapturingOutput as printed } from '../../spec-loader/testing/folder.ts'
import { type CheckOptions, run } from './check.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-own-'))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => vi.restoreAllMocks())

/** Two nodes that send each other a message whenever they are asked to count. */
const counters = `
message Ping(n: int)
signal Count

machine Counter {
  config { peers: set<Node> }
  state { heard: int = 0 }
  on Count { send Ping(n: 1) to config.peers - { self } }
  on Ping(n) from peer { heard := heard + n }
}

stack Counting = Counter
`
const model = (name: string, rest: string, links = 'links datagram') => `
model ${name} {
  nodes 2 of Counting { Counter { peers: nodes } }
  world {
    ${links}
    operator Count at any node <= 1
  }
  ${rest}
}
`
const quiet = 'always quiet: forall n in nodes: n.heard == 0'

let count = 0
/** Checks a folder of specs with this one file in it; or, with `named`, the file by its name. */
async function check(text: string, options: CheckOptions = {}, named = false, ...names: string[]) {
  const own = path.join(folder, String(count++))
  mkdirSync(own)
  const file = path.join(own, 'own.mu')
  writeFileSync(file, counters + text)
  let output = ''
  const capture = (chunk: unknown) => {
    output += chunk
    return true
  }
  vi.spyOn(process.stdout, 'write').mockImplementation(capture)
  vi.spyOn(process.stderr, 'write').mockImplementation(capture)
  const code = await run(named ? [file, ...names] : [], { ...options, spec: own })
  return { code, output }
}

describe('specs of one’s own', () => {
  it('with several models in a file: a name selects that model alone', async () => {
    const { code, output } = await check(model('Loud', '') + model('Quiet', quiet), {}, true, 'Loud')
    expect([code, output]).toEqual([0, expect.stringMatching(/^Loud {2}holds [^\n]*\n$/)])
  })
  it('are refused when an operator acts at a node that does not exist', async () => {
    const { output } = await check(model('Beyond', '').replace('at any node', 'at 7'))
    expect(output).toContain('Beyond: `operator`: there is no node 7')
  })
  it('with a named model do not clash with the shipped specs', async () => {
    const root = folderWith({ 'own.mu': `${counters} monitor Evs {} ${model('Loud', '')}` })
    expect(await printed(() => run([path.join(root, 'own.mu'), 'Loud'], {}))).toMatchObject({ code: 0 })
  })
  it.each([
    ['an error', model('Wrong', 'always odd: nobody')],
    [
      'a counterexample',
      `monitor Never { on crash at node { assert alive: false } }${model('Dying', 'monitors Never', 'links datagram crashes <= 1')}`,
    ],
  ])('are named by the path of their folder in %s', async (_, text) => {
    const { output } = await check(text)
    expect(output).toContain(`${path.join(folder, String(count - 1), 'own.mu')}:`)
  })
  it('with several models in a file: a name selects the one to replay or checkpoint', async () => {
    const two = model('Loud', '') + model('Quiet', quiet)
    expect((await check(two, { path: '0/0' }, true)).output).toContain('exactly one model; name it after its file')
    expect((await check(two, { path: '0/0' }, true, 'Quiet')).output).toContain('heard: 0 → 1')
    const { output } = await check(two, { checkpoint: path.join(folder, 'checkpoint') }, true, 'Quiet')
    expect(output.match(/^\w+(?= {2}(holds|violated))/gm)).toEqual(['Quiet'])
  })

  it('with a model that is named beside its file: it is checked once', async () => {
    const { output } = await check(model('Quiet', quiet), {}, true, 'Quiet')
    expect(output.match(/^Quiet {2}violated/gm)).toHaveLength(1)
  })

  it('with a model without expect: it should hold', async () => {
    for (const options of [{}, { expect: true }]) {
      const { code, output } = await check(model('Quiet', quiet), options)
      expect(output).toContain('it has no `expect`, so it should hold; found violated')
      expect(output).toContain('0 of 1 models match their `expect`')
      expect(code).toBe(1)
    }
    expect((await check(model('Quiet', quiet), { expect: true }, true)).code).toBe(1)
    expect((await check(model('Quiet', quiet.replace('==', '>=')))).code).toBe(0)
  })
  it('with a model that has an expect: it is checked against that', async () => {
    expect((await check(model('Quiet', `${quiet} expect violated quiet`))).code).toBe(0)
  })
  it('skip a model that is marked as a base', async () => {
    const { code, output } = await check(`base ${model('Base', quiet)}\nmodel Real of Base { expect violated quiet }\n`)
    expect(output).toContain('1 of 1 models')
    expect(code).toBe(0)
  })
  it('without any model are misuse', async () => {
    expect(await check('')).toEqual({ code: 4, output: 'muster: there is no model in these specs\n' })
  })
  it('are vacuous if the world has no links, since no message arrives', async () => {
    const { code, output } = await check(model('Quiet', quiet, ''), {}, true)
    expect(output).toContain('Ping never arrived: the world has no `links`')
    expect(code).toBe(3)
  })
})

describe('scenarios of one’s own specs', () => {
  const base = model('Talk', 'expect holds')
  const right = 'scenario "they talk" on Talk { run Count at 1  settle  expect 2.heard == 1 }\n'
  const wrong = 'scenario "they shout" on Talk { run Count at 1  settle  expect 2.heard == 2 }\n'
  it('are played', async () => {
    const { code, output } = await check(base + right)
    expect(output).toContain('1 of 1 scenarios pass')
    expect(code).toBe(0)
  })
  it.each([
    ['of a folder', false],
    ['of a file', true],
  ])('%s that fail make the check exit with 1, and report the line and the values', async (_, named) => {
    const { code, output } = await check(base + right + wrong, {}, named)
    expect(output).toMatch(
      /scenario "they shout" fails \(.*own\.mu:\d+\): expected 2\.heard == 2\n +2\.Counter\.heard: 1\n/,
    )
    expect(output).toContain('1 of 2 scenarios pass')
    expect(code).toBe(1)
  })
  it('appear in the JSON, which matches its schema', async () => {
    const { code, output } = await check(base + wrong, { json: true })
    const schema = JSON.parse(readFileSync(new URL('../../report/check.schema.json', import.meta.url), 'utf8'))
    const json = JSON.parse(output)
    expect(json.scenarios).toMatchObject([{ title: 'they shout', ok: false }])
    expect(new Ajv({ strict: false }).validate(schema, json)).toBe(true)
    expect(code).toBe(1)
  })
})
