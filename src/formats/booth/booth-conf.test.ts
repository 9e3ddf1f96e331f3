import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { advise } from '../../advise/booth/advise.ts'
import { memberId } from './address.ts'
import { looksLikeBooth, readBoothConf } from './booth-conf.ts'

const members = 'site = 192.0.2.1\nsite = 192.0.2.2\narbitrator = 192.0.2.3\n'
const read = (text: string) => readBoothConf(text, 'booth.conf')

describe('a booth.conf', () => {
  test('that is too slow for its renewals is refused at the line to change, and each value that is proposed works', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 900 }),
        fc.integer({ min: 1, max: 60 }),
        fc.integer({ min: 3, max: 20 }),
        (e, t, r) => {
          const ticket = (expire: number | string, timeout: number | string) =>
            `${members}ticket = "shop"\nexpire = ${expire}\ntimeout = ${timeout}\nretries = ${r}\n`
          const { conf, diagnostics } = read(ticket(e, t))
          expect(conf !== undefined).toBe(2 * t * (r + 1) < e)
          if (conf) return
          expect(diagnostics[0]).toMatchObject({ code: 'BC002', span: { line: 5 } })
          const hint = diagnostics[0]?.hint ?? ''
          const [, timeout] = /timeout = (\w+)/.exec(hint) ?? []
          const [, expire = ''] = /expire = (\w+)/.exec(hint) ?? []
          if (timeout) expect(read(ticket(e, timeout)).conf).toBeDefined()
          expect(read(ticket(expire, t)).conf).toBeDefined()
        },
      ),
      { seed: 1, numRuns: 200 },
    )
  })

  test('is read from any text, with spans inside the text', async () => {
    const word = fc.constantFrom(
      'site',
      'ticket',
      'expire',
      '=',
      '"',
      "'",
      '#',
      ' ',
      '\n',
      '1',
      '500ms',
      '\ufeff',
      '\0',
      'x',
    )
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 60 }), words => {
        const text = words.join('')
        const { conf, diagnostics } = read(text)
        for (const { span } of [...diagnostics, ...(conf ? advise(conf) : [])])
          expect(span.line).toBeLessThanOrEqual(text.split('\n').length)
      }),
      { seed: 1, numRuns: 500 },
    )
  })

  test('that does not behave as written gets a warning', () => {
    const { conf } = read(`${members}port = 9930\nticket = "shop"\nmode = manuel\nweights = 1,2\nacquire-after = 60\n`)
    expect(conf && advise(conf).map(one => one.span.line)).toEqual([4, 1, 6, 7])
  })

  test('is distinguished from a corosync.conf by its content', () => {
    expect(looksLikeBooth(members)).toBe(true)
    expect(looksLikeBooth('# a = b\ntotem {\n  version: 2\n}\n')).toBe(false)
  })

  test('names members as boothd does', () => {
    expect(memberId('10.99.0.1')).toBe(1936685719)
    expect(memberId('10.99.0.2')).toBe(1785080621)
  })
})
