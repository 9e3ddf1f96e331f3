import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { report } from '../report.ts'
import { byNode, type File, judged, line, specsOf } from '../testing/runs.ts'
import { keyNames, type Mapping, parseMapping } from './mapping.ts'

const read = (file: string) => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8')
const specs = await specsOf(read('examples/programs/spec/lock.mu'))
const said = (...files: File[]) => report(judged(files, specs))
const verdict = (...files: File[]) => judged(files, specs).judgement

const ask = (node: number) => [
  line(node, 'signal', 'Want'),
  line(node, 'send', 'Request', { fields: { attempt: 1 }, to: 1 }),
  line(1, 'receive', 'Request', { fields: { attempt: 1 }, from: node }),
]
const grant = (to: number, token: number) => line(1, 'send', 'Grant', { fields: { attempt: 1, token }, to })
const granted = (node: number, token: number) =>
  line(node, 'receive', 'Grant', { fields: { attempt: 1, token }, from: 1 })
const turn = (node: number, token: number) => [
  ...[...ask(node), grant(node, token), granted(node, token), line(node, 'signal', 'Done')],
  line(node, 'send', 'Release', { fields: { token }, to: 1 }),
  line(1, 'receive', 'Release', { fields: { token }, from: node }),
]
const all = (event: string) => [1, 2, 3].map(node => line(node, event))
const good = [...all('start'), ...turn(2, 1), ...turn(3, 2), ...all('stop')]
const asked = [...all('start'), ...ask(2)]
const state = (fields: object) => line(1, 'state', undefined, { state: fields })

describe('a plain trace', () => {
  test('is accepted in one file, in one for each node, joined, and among other lines', () => {
    const noisy = good.flatMap(one => [
      'ready {',
      '{"event":"cache miss","node":1}',
      `INFO {main} ${JSON.stringify(one)}\r`,
    ])
    for (const files of [[good], byNode(good), [byNode(good).flat()], [noisy]])
      expect(judged(files, specs)).toMatchObject({ judgement: 'accepted', properties: ['Fencing', 'exclusive'] })
  })

  test('may have other ids and more nodes than its model', () => {
    const clients = [7, 8, 9].flatMap((node, i) => [line(node, 'start'), ...turn(node, i + 1)])
    expect(said([line(1, 'start'), ...clients])).toMatch(/accepted.*exclusive: held/s)
  })

  test('is rejected when a line of a step is left out, or a message is sent twice', () => {
    for (let i = 3; i < good.length - 4; i++) {
      expect(verdict(...byNode(good.toSpliced(i, 1))), `without ${i}`).toBe('rejected')
      const one = good[i]
      if (one?.event === 'send') expect(verdict(good.toSpliced(i, 0, one))).toBe('rejected')
    }
  })

  test('is rejected with its line, the line of the spec, and both values', () => {
    expect(judged([[...asked, grant(2, 1), state({ last_token: 5 })]], specs)).toMatchObject({
      rejection: {
        line: 8,
        expected: 'lastToken = 1',
        found: 'lastToken = 5',
        site: { text: 'lastToken := lastToken + 1' },
      },
    })
    const old = line(1, 'receive', 'Release', { fields: { token: 0 }, from: 9 })
    expect(said([...asked, grant(2, 1), old, state({ holder: null })])).toMatch(/guard m\.mu:\d+:\d+: .*an old release/)
    expect(said([...all('start'), line(2, 'timer', 'retry')])).toContain('retry is not armed')
  })

  test('has a message that nobody sent only if no lines of the sender can be missing', () => {
    expect(verdict(...byNode([...asked, granted(2, 9), ...all('stop').slice(1)]))).toBe('undetermined')
    expect(verdict(...byNode([...asked, grant(2, 1), granted(2, 9), ...all('stop')]))).toBe('rejected')
  })

  test.each([
    [line(2, 'signal', 'Wnat'), 'did you mean Want?'],
    [line(2, 'recieve', 'Grant'), 'did you mean receive?'],
    [line(1, 'receive', 'Request', { from: 2 }), 'Request.attempt: expected an integer, found nothing'],
    [state({ holdr: null }), 'did you mean holder?'],
    [line(0, 'start'), 'expected a node id'],
    [line(4, 'signal', 'Want'), 'node 4 is not running'],
    [`{"node":1,"event":"state","state":${'['.repeat(9999)}${']'.repeat(9999)}}`, 'nested'],
    ['{"node":1,"event":"rec\n{"node":1,"event":"stop"}', 'not JSON'],
  ])('is undetermined where a line cannot be understood (%#)', (wrong, message) => {
    expect(judged([[...asked, grant(2, 1), wrong]], specs)).toMatchObject({
      judgement: 'undetermined',
      diagnostics: [{ span: { line: 8 }, message: expect.stringContaining(message) }],
    })
  })

  test('gets a judgement whatever its lines hold', async () => {
    const property = fc.property(
      fc.nat(good.length - 1),
      fc.constantFrom(...keyNames),
      fc.jsonValue(),
      (at, key, value) => {
        expect(said(good.map((one, i) => (i === at ? { ...one, [key]: value } : one)))).toMatch(/accepted|undetermined/)
      },
    )
    await fc.assert(property, { numRuns: 80 })
  })
})

describe('a crash', () => {
  const back = (lastToken: number) => [line(1, 'start'), state({ lastToken })]

  test('may come before or after a step is saved, unless the step has sent something', () => {
    expect([0, 1, 2].map(token => verdict([...asked, ...back(token)]))).toEqual(['accepted', 'accepted', 'rejected'])
    expect([0, 1].map(token => verdict([...asked, grant(2, 1), ...back(token)]))).toEqual(['rejected', 'accepted'])
  })

  test('may tear a line anywhere, and the next incarnation may continue in that line', () => {
    const text = JSON.stringify(grant(2, 1))
    for (let end = 1; end <= text.length; end++)
      expect(verdict([...asked, text.slice(0, end) + JSON.stringify(line(1, 'start')), state({ lastToken: 1 })])).toBe(
        'accepted',
      )
  })
})

describe('a mapping', () => {
  const [lines = '', text = ''] = [...read('../src/docs/conform.md').matchAll(/```json\n(.*?)```/gs)].map(
    found => found[1],
  )

  test('and the lines on the page are understood', () => {
    expect(verdict([lines])).toBe('accepted')
    const run = (token: number) => [
      { host: 'alpha', op: 'boot' },
      { host: 'alpha', op: 'rx', peer: 'beta', msg: { type: 'REQ', seq: 1 } },
      { host: 'alpha', op: 'tx', peer: 'beta', msg: { type: 'PING' } },
      { host: 'alpha', op: 'tx', peer: 'beta', msg: { type: 'GRANT', attempt: 1, token } },
    ]
    const mapping = parseMapping(text, 'map') as Mapping
    expect([1, 2].map(token => judged([run(token)], { ...specs, mapping }).judgement)).toEqual(['accepted', 'rejected'])
  })

  test('that is wrong is refused with a line and column', async () => {
    expect(parseMapping('{\n"nodes": {"a": 0}}', 'map')).toMatch(/^map:2:\d+: expected a node id/)
    expect(parseMapping('{"name": {}}', 'map')).toContain('did you mean names?')
    const sections = fc.dictionary(fc.constantFrom('keys', 'events', 'nodes', 'names', 'model'), fc.jsonValue())
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          sections.map(one => JSON.stringify(one)),
        ),
        any => {
          const made = parseMapping(any, 'map')
          if (typeof made === 'string') expect(made).toMatch(/^map:\d+:\d+: /)
        },
      ),
    )
  })
})
