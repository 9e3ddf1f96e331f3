import { readFileSync } from 'node:fs'
import path from 'node:path'
import { Ajv } from 'ajv'
import * as fc from 'fast-check'
import { beforeAll, describe, expect, test } from 'vitest'
import { noLimits, type Report } from '../explore/results/report.ts'
import { explore } from '../explore/search/search.ts'
import { ballot, closedOf } from '../explore/testing/closed-of.ts'
import { Space } from '../explore/world/space.ts'
import { checkJson } from './check-json.ts'
import { plain, scriptJson, xml } from './escape.ts'
import { html } from './html.ts'
import { itf } from './itf.ts'
import { type Checked, junit } from './junit.ts'
import { mermaid } from './mermaid.ts'
import { sarif } from './sarif.ts'
import { shiviz } from './shiviz.ts'
import { storyOfPath } from './story-of-path.ts'
import { itfSchema, sarifSchema } from './testing/schemas.ts'

const model = closedOf(`${ballot}
  model Ballots {
    nodes 3 of Voting { peers: nodes }
    world { links datagram, lossy <= 1 partitions <= 1 operator Go at any node <= 1 }
    always nobody: no n in nodes: n.phase == Done
    sometimes never: forall n in nodes: n.phase == Done
  }`)
/** Violated by a run that ends in a cycle. */
const lively = closedOf(`${ballot}
  model Asked {
    nodes 2 of Voting { peers: nodes }
    world { links soup, duplicating timers early <= 0 operator Go at any node <= 1 }
    leadsTo answered: 1.phase == Waiting ~> 1.phase == Done
  }`)
let report: Report
let checked: Checked
beforeAll(() => {
  report = explore(model, noLimits)
  const place = { file: 'spec/a b&c.mu', line: 7 }
  checked = {
    report,
    cpuSeconds: 0.5,
    unmet: [],
    ...place,
    properties: [{ name: 'nobody', text: 'no "n" < 3', ...place }],
  }
})

/** A minimal XML parser that checks well-formedness, and returns the elements with their attributes in order. */
function elements(text: string): { name: string; attributes: Record<string, string> }[] {
  const found: { name: string; attributes: Record<string, string> }[] = []
  const open: string[] = []
  const tag = /<\?[^>]*\?>|<(\/?)([a-z-]+)((?: [a-z]+="[^"<]*")*)(\/?)>|([^<>]+)/y
  while (tag.lastIndex < text.length) {
    const at = tag.lastIndex
    const match = tag.exec(text)
    if (!match) throw new Error(`not well-formed: ${text.slice(at, at + 60)}`)
    const [, end, name, attributes = '', empty, inner] = match
    if (inner !== undefined && /&(?!(?:amp|lt|gt|quot|apos|#\d+);)/.test(inner + attributes))
      throw new Error(`bare &: ${inner}`)
    if (name === undefined) continue
    if (end) expect(open.pop()).toBe(name)
    else {
      const all = [...attributes.matchAll(/([a-z]+)="([^"]*)"/g)].map(one => [one[1] as string, one[2] as string])
      found.push({ name, attributes: Object.fromEntries(all) })
      if (!empty) open.push(name)
    }
  }
  expect(open).toEqual([])
  return found
}

describe('JUnit', () => {
  test('has a case for each property and for the search, with the counts that CI servers read', () => {
    const all = elements(junit([checked]))
    expect(all[1]).toMatchObject({
      name: 'testsuite',
      attributes: { name: 'Ballots', tests: '2', failures: '1', errors: '0' },
    })
    expect(all.filter(one => one.name === 'testcase').map(one => one.attributes.name)).toEqual(['nobody', 'search'])
  })

  test('marks a property as undecided if the search stopped at a violation of another', () => {
    const two = { ...checked, properties: [...checked.properties, { name: 'other', text: '', file: '', line: 1 }] }
    expect(elements(junit([two])).filter(one => one.name === 'skipped')).toHaveLength(1)
    expect(elements(junit([{ ...two, open: { why: 'x', properties: [] } }])).map(one => one.name)).not.toContain(
      'skipped',
    )
  })

  test('reports undecided properties together with the findings', () => {
    const properties = ['other', 'decided'].map(name => ({ name, text: '', file: '', line: 1 }))
    const part = { ...checked, properties, open: { why: 'stopped at <dusk>', properties: ['other'] } }
    const text = junit([part])
    const names = elements(text).map(one => one.name)
    expect(names.filter(one => one === 'skipped')).toHaveLength(1)
    expect(names.filter(one => one === 'failure')).toHaveLength(1)
    expect(text).toMatch(/name="other"[^>]*>\s*<skipped/)
    expect(text).toMatch(/<error message="stopped at &lt;dusk&gt;" type="incomplete"/)
    expect(JSON.stringify(sarif([part], '1.0.0', []))).toContain('stopped at <dusk>')
  })

  test('marks the properties of an incomplete search as undecided', () => {
    const cut = { ...checked, report: explore(model, { ...noLimits, depth: 2 }) }
    const names = elements(junit([cut])).map(one => one.name)
    expect(names).toContain('skipped')
    expect(names).toContain('error')
  })

  test('is well-formed for any text', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), text => {
        const finding = { property: text, text, length: 1, path: [0], steps: [{ action: 0, text, changes: [text] }] }
        elements(junit([{ ...checked, report: { ...report, findings: [finding] } }]))
      }),
    )
  })
})

describe('SARIF', () => {
  test('fits the schema, and points at the line of the property', () => {
    const log = sarif(
      [checked],
      '1.0.0',
      model.nodes.flatMap(node => node.stack.machines),
    ) as { runs: { results: object[] }[] }
    const validate = new Ajv({ strict: false }).compile(sarifSchema)
    expect([validate(log), validate.errors]).toEqual([true, null])
    expect(log.runs[0]?.results[0]).toMatchObject({
      ruleId: 'Ballots/nobody',
      level: 'error',
      locations: [{ physicalLocation: { artifactLocation: { uri: 'spec/a%20b%26c.mu' }, region: { startLine: 7 } } }],
    })
  })

  test('has no placeholder without an argument', () => {
    const text = '{1} quorate'
    const finding = { property: 'nobody', text, length: 1, path: [0], steps: [{ action: 0, text, changes: [text] }] }
    const [place] = checked.properties
    const properties = place ? [{ ...place, text }] : []
    const texts: string[] = []
    JSON.stringify(
      sarif([{ ...checked, properties, report: { ...report, findings: [finding] } }], '1.0.0', []),
      (key, one) => {
        if (key === 'text') texts.push(one)
        return one
      },
    )
    const braced = texts.filter(one => /[{}]/.test(one))
    expect(braced).toHaveLength(4)
    for (const one of braced) expect(one.replaceAll(/\{\{|\}\}/g, '')).not.toMatch(/[{}]/)
  })
})

describe('JSON', () => {
  test('fits its schema, for every verdict', () => {
    const schema = JSON.parse(readFileSync(path.join(import.meta.dirname, 'check.schema.json'), 'utf8'))
    const validate = new Ajv({ strict: false }).compile(schema)
    const reports = [report, explore(model, { ...noLimits, depth: 2 }), explore(lively)]
    expect(reports.map(one => one.verdict)).toEqual(['violated', 'incomplete', 'violated'])
    expect(reports[2]?.findings[0]?.loop).toBeDefined()
    const json = JSON.parse(
      JSON.stringify(checkJson(reports.map(one => ({ report: one, cpuSeconds: 1, unmet: ['x'] })))),
    )
    expect([validate(json), validate.errors]).toEqual([true, null])
  })
})

describe('ITF', () => {
  test('fits the schema, with one more state than steps', () => {
    const [finding] = report.findings
    if (!finding) throw new Error('nothing was found')
    const trace = itf(new Space(model, () => {}), finding) as { states: object[]; vars: string[] }
    const validate = new Ajv({ strict: false }).compile(itfSchema)
    expect([validate(trace), validate.errors]).toEqual([true, null])
    expect(trace.states.length).toBe(finding.length + 1)
    for (const state of trace.states) expect(Object.keys(state)).toEqual(['#meta', ...trace.vars])
  })

  test('names the messages in flight when links have a delay', () => {
    const timed = closedOf(`${ballot}
      model Delayed {
        nodes 2 of Voting { peers: nodes }
        world { clocks timed, tick 1s links datagram, delay 0s .. 1s operator Go at any node <= 1 }
        always nobody: no n in nodes: n.phase == Done
      }`)
    const [finding] = explore(timed, noLimits).findings
    if (!finding) throw new Error('nothing was found')
    const { states } = itf(new Space(timed, () => {}), finding) as { states: { network: { '#set': object[] } }[] }
    const inFlight = states.flatMap(state => state.network['#set'])
    expect(inFlight.length).toBeGreaterThan(1)
    for (const letter of inFlight) expect(JSON.stringify(letter)).toMatch(/"from".*"(Ask|Yes)"/)
  })
})

describe('drawings', () => {
  const story = () => storyOfPath(new Space(model, () => {}), report.findings[0] as (typeof report.findings)[number])

  test('record which step sent each received message', () => {
    const { steps } = story()
    const received = steps.flatMap((step, i) => (step.takes ? [{ i, ...step.takes }] : []))
    expect(received.length).toBeGreaterThan(0)
    for (const { i, sent, to, name } of received) {
      expect(sent).toBeLessThan(i)
      expect(steps[sent]?.sends).toContainEqual({ to, name })
    }
  })

  test('in ShiViz format have vector clocks that order each receipt after its send', () => {
    const [parser = '', empty, ...lines] = shiviz(story()).trimEnd().split('\n')
    expect(empty).toBe('')
    const found = [...lines.join('\n').matchAll(new RegExp(parser, 'g'))]
    expect(found.length).toBe(lines.length / 2)
    const clocks = found.map(one => JSON.parse(one.groups?.clock ?? '') as Record<string, number>)
    expect(Object.keys(clocks.at(-1) ?? {}).length).toBeGreaterThan(1)
  })

  test('as Mermaid have an arrow for each delivery and nothing that would be read as syntax', () => {
    const lines = mermaid(story()).split('\n')
    expect(lines[0]).toBe('sequenceDiagram')
    expect(lines.filter(line => line.includes('->>')).length).toBe(story().steps.filter(step => step.takes).length)
    for (const line of lines.filter(one => one.includes(': ')))
      expect(line.split(': ').slice(1).join().replaceAll(/#\d+;/g, '')).not.toMatch(/[;{}<>"]/)
  })

  test('in HTML contain no text that closes the script element', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), text => {
        const page = html({ title: text, nodes: [1], steps: [], start: [], text }, { script: '', style: '' })
        const data = /<script type="application\/json" id="story">(.*)<\/script>/.exec(page)?.[1] ?? ''
        expect(JSON.parse(data)).toMatchObject({ title: text })
        expect(page.match(/<script/g)?.length).toBe(2)
      }),
    )
    expect(scriptJson('</script>')).not.toContain('<')
  })
})

test('control characters and lone surrogates are escaped', () => {
  expect(plain('a\u0000\u001b\ud800b')).toBe('a\\u0000\\u001b\\ud800b')
  expect(xml(`<"&'>`)).toBe('&lt;&quot;&amp;&apos;&gt;')
})
