import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readBoolean, readMs, readNumber, readRole, readScore, readThousandths } from './data-types.ts'
import { readInstant } from './dates.ts'
import { digestOf } from './digest.ts'
import { readCib } from './read-cib.ts'
import { limits } from './xml.ts'

/** Code, line and column of each finding. */
function found(text: string): string[] {
  return readCib(text, 'cib.xml').diagnostics.map(({ code, span }) => `${code} ${span.line}:${span.column}`)
}

describe('a broken CIB', () => {
  test('is refused with the position and the cause', () => {
    const { root, diagnostics } = readCib('<cib>\n  <configuration>\n  </configration>\n</cib>', 'cib.xml')
    expect(root).toBeUndefined()
    expect(diagnostics).toMatchObject([{ code: 'CB001', span: { line: 3 } }])
    expect(diagnostics[0]?.message).toMatch(/tag/)
    expect(found('<cib a="1" a="2"/>')).toEqual(['CB001 1:19'])
    expect(found('<crm_mon/>')).toEqual(['CB004 1:1'])
    expect(found('')[0]).toMatch(/^CB001/)
  })

  test('has no entities of its own, and stays within limits', () => {
    const bomb = '<!DOCTYPE cib [<!ENTITY a "aa"><!ENTITY b "&a;&a;">]><cib>&b;</cib>'
    expect(found(bomb)[0]).toMatch(/^CB002 1:/)
    expect(found('<a>'.repeat(200_000))[0]).toMatch(/^CB003 1:/)
    const many = Array.from({ length: 100_000 }, (_, i) => `a${i}=""`).join(' ')
    expect(found(`<cib ${many}/>`)[0]).toMatch(/^CB003 1:/)
    expect(found('<cib>'.repeat(limits.depth))[0]).toMatch(/^CB001/)
    const asking = (inside: string) => found(`<cib><configuration>${inside}</configuration></cib>`)
    expect(asking('<nvpair name="clone-max" value="1001"/>')[0]).toMatch(/^CB003 1:/)
    expect(asking('<bundle><podman replicas="INFINITY"/></bundle>')[0]).toMatch(/^CB003 1:/)
    expect(asking(`<nvpair name="clone-max" value="200"/>${'<clone/>'.repeat(300)}`)[0]).toMatch(/^CB003 1:/)
    expect(asking('<nvpair name="clone-max" value="200"/><clone/>')).toEqual([])
  })

  test('gets a warning for a constraint that names an unknown resource', () => {
    const text = `<cib><configuration>
<resources><primitive id="web" class="ocf" provider="heartbeat" type="apache"/></resources>
<constraints><rsc_location id="l" rsc="wab" node="a" score="1"/></constraints></configuration></cib>`
    const { root, diagnostics } = readCib(text, 'cib.xml')
    expect(root?.name).toBe('cib')
    expect(diagnostics.map(one => [one.code, one.severity, one.span.line, one.hint])).toEqual([
      ['CB005', 'warning', 3, 'did you mean web?'],
    ])
  })

  test('never throws, and every diagnostic has a position', async () => {
    const piece = fc.constantFrom(
      '<cib>',
      '</cib>',
      '<configuration>',
      '<a b="',
      '">',
      '&amp;',
      '&x;',
      '<!--',
      ']]>',
      '\n',
      '=',
    )
    await fc.assert(
      fc.property(fc.array(fc.oneof(piece, fc.string()), { maxLength: 12 }), parts => {
        const { root, diagnostics } = readCib(parts.join(''), 'cib.xml')
        expect(root !== undefined || diagnostics.length > 0).toBe(true)
        for (const { span } of diagnostics) expect(Math.min(span.line, span.column)).toBeGreaterThan(0)
      }),
    )
  })
})

test('values are read as Pacemaker reads them', () => {
  expect(['INFINITY', '-infinity', '+5', '2000000', 'red', 'much'].map(readScore)).toEqual([
    1_000_000,
    -1_000_000,
    5,
    1_000_000,
    -1_000_000,
    null,
  ])
  expect(['yes', 'OFF', '1', 'maybe'].map(readBoolean)).toEqual([true, false, true, null])
  expect(['10', '10s', '500ms', '2min', '1h', 'PT1M30S', 'soon'].map(readMs)).toEqual([
    10_000,
    10_000,
    500,
    120_000,
    3_600_000,
    90_000,
    null,
  ])
  expect([readNumber('7 of 9'), readNumber('x'), readThousandths('2.5'), readThousandths('2.5.1')]).toEqual([
    7,
    null,
    2500,
    null,
  ])
})

test('dates are calendar dates, days of a year or of a week', () => {
  const at = (text: string) => new Date((readInstant(text) ?? Number.NaN) * 1000).toISOString()
  expect(at('2005-020T12:30')).toBe('2005-01-20T12:30:00.000Z')
  expect(at('2014-05-07 00:28:00')).toBe('2014-05-07T00:28:00.000Z')
  expect(at('2009-W53-7T00:00+01:00')).toBe('2010-01-02T23:00:00.000Z')
  expect(readInstant('tomorrow')).toBeUndefined()
})

test('parameters have the digest that Pacemaker keeps', () => {
  expect(digestOf(new Map())).toBe('f2317cad3d54cec5d7d7aa7d0bf35cf8')
})

test('a duration needs a number, and inherited properties are neither units nor roles', () => {
  expect(['P', 'PT', '5constructor'].map(readMs)).toEqual([null, null, null])
  expect(readRole('constructor')).toBe(0)
})
