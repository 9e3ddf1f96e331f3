import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { withoutRestartHolds } from '../../../policy/edits/roles.ts'
import { idOf } from '../../../policy/edits/tree.ts'
import { seed, usually } from '../../../testing/random.ts'
import { digestOf, partsOf, select, withCopy } from './copy.ts'
import { differenceOf } from './difference.ts'
import { withLocalValues, withoutLocalValues } from './local-values.ts'
import { decodeMessage, encodeMessage, type Offer } from './messages.ts'
import { recordIn, withRecord } from './record.ts'
import { readSettings } from './settings.ts'

const run = { seed, numRuns: usually(200) }

function cib(resources: string, constraints = '', more = ''): Element {
  const text = `<cib><configuration><crm_config/><resources>${resources}</resources><constraints>${constraints}</constraints>${more}</configuration></cib>`
  return readVerbatim(text, '').root as Element
}
function primitive(id: string, pairs: Readonly<Record<string, string>> = {}): string {
  const all = Object.entries(pairs).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  )
  return `<primitive id="${id}"><instance_attributes id="${id}-set">${all.join('')}</instance_attributes></primitive>`
}
const needs = (id: string, ticket = 'shop'): string => `<rsc_ticket id="${id}-needs" rsc="${id}" ticket="${ticket}"/>`
const copyOf = (root: Element): Element => select(root, 'shop').copy
const idsOf = (root: Element): string[] => partsOf(copyOf(root)).map(idOf)
const [a, b, c] = ['a', 'b', 'c'].map(id => primitive(id)) as [string, string, string]

test('the temporary stop of a restart is no part of the copy, and a copy still replaces the resource', () => {
  const hold =
    '<meta_attributes id="cli-restart-a"><nvpair id="h" name="target-role" value="Stopped"/></meta_attributes>'
  const held = cib(`<group id="g">${a.replace('</primitive>', `${hold}$&`)}</group>`, needs('g'))
  expect(digestOf(copyOf(held))).toBe(digestOf(copyOf(cib(`<group id="g">${a}</group>`, needs('g')))))
  const changed = withCopy(held, 'shop', copyOf(cib(`<group id="g">${a}${b}</group>`, needs('g'))))
  expect([idsOf(changed), withoutRestartHolds(changed)]).toEqual([['g', 'g-needs'], changed])
})

describe('what depends on a ticket', () => {
  test.each([
    ['a member brings its group', cib(`<group id="g">${a}${b}</group>${c}`, needs('b')), 'g b-needs'],
    ['not owning counts', cib(a + b, needs('a', 'not.shop') + needs('b', 'mail')), 'a a-needs'],
    ['a mandatory order', cib(a + b, `${needs('a')}<rsc_order id="o" first="a" then="b"/>`), 'a b a-needs o'],
    ['not what it waits for', cib(a + b, `${needs('a')}<rsc_order id="o" first="b" then="a"/>`), 'a a-needs'],
    [
      'not a preference',
      cib(a + b, `${needs('a')}<rsc_colocation id="o" rsc="b" with-rsc="a" score="9"/>`),
      'a a-needs',
    ],
    [
      'a colocation whose score is as large as INFINITY',
      cib(a + b, `${needs('a')}<rsc_colocation id="o" rsc="b" with-rsc="a" score="1000000"/>`),
      'a b a-needs o',
    ],
    ['a tag', cib(a + b, needs('t'), '<tags><tag id="t"><obj_ref id="a"/></tag></tags>'), 'a t-needs t'],
    ['a template stays', cib('<template id="t"/><primitive id="a" template="t"/>', needs('t')), 'a t-needs'],
    [
      'a set',
      cib(
        a + b,
        '<rsc_ticket id="n" ticket="shop"><resource_set id="s"><resource_ref id="b"/></resource_set></rsc_ticket>',
      ),
      'b n',
    ],
    [
      'a rule, unless it names a node',
      cib(
        a,
        needs('a') +
          ['pingd', '#uname']
            .map(
              (name, i) =>
                `<rsc_location id="l${i}" rsc="a"><rule><expression attribute="${name}"/></rule></rsc_location>`,
            )
            .join(''),
      ),
      'a a-needs l0',
    ],
  ])('%s', (_, root, ids) => expect(idsOf(root).join(' ')).toBe(ids))

  test('the digest ignores the order of resources, but not that in a group', () => {
    const both = needs('a') + needs('b')
    const digest = (resources: string): number => digestOf(copyOf(cib(resources, both)))
    expect(digest(a + b)).toBe(digest(b + a))
    expect(digest(`<group id="g">${a}${b}</group>`)).not.toBe(digest(`<group id="g">${b}${a}</group>`))
  })
})

describe('taking an offer', () => {
  const offer = copyOf(cib(a, needs('a')))

  test('replaces, adds and deletes in the copy, and leaves the rest', () => {
    const location = '<rsc_location id="l" rsc="a" node="n1"/>'
    const own = cib(`${primitive('a', { x: '1' })}<!--c-->${b}${c}`, location + needs('b') + needs('a'))
    expect(printVerbatim(withCopy(own, 'shop', offer))).toBe(
      printVerbatim(cib(`${a}<!--c-->${c}`, location + needs('a'))),
    )
  })

  test.each([
    [cib(a), offer, 'already has the id a, on something that does not depend on shop'],
    [
      cib(b, `${needs('b')}<rsc_location id="l" rsc="b" node="n"/>`),
      offer,
      'b would be deleted, but l of the receiver',
    ],
    [
      cib(''),
      copyOf(cib('<primitive id="a" template="t"/>', needs('a'))),
      'a refers to t, which the receiver has to define',
    ],
    [cib(''), cib(a + b, needs('a')).children[0] as Element, 'other resources or constraints would depend'],
    [cib(b), cib(a, needs('a') + needs('b')).children[0] as Element, 'other resources or constraints would depend'],
  ])('is refused: %#', (own, offered, why) => expect(() => withCopy(own, 'shop', offered)).toThrow(why))
})

describe('local values', () => {
  const site = (ip: string, port = '80'): Element => copyOf(cib(primitive('a', { ip, port }), needs('a')))
  const local = (value: string, name = 'ip') => [{ resource: 'a', name, value, at: 'f:2' }]

  test('do not leave their site, and survive an offer even where they are not declared', () => {
    const offer = withoutLocalValues(site('first', '81'), local('first'))
    expect(printVerbatim(offer)).not.toContain('first')
    expect(digestOf(withLocalValues(offer, local('new'), site('old')))).toBe(digestOf(site('new', '81')))
    expect(digestOf(withLocalValues(offer, [], site('old')))).toBe(digestOf(site('old', '81')))
    expect(() => withLocalValues(offer, [], copyOf(cib('')))).toThrow('needs "local a ip = VALUE"')
  })

  test('a misspelt one is refused at both ends', () => {
    expect(() => withoutLocalValues(site('x'), local('y', 'ipp'))).toThrow('f:2: a has no parameter ipp')
    expect(() => withLocalValues(site('x'), local('y', 'ipp'), site('y'))).toThrow('f:2: a has no parameter ipp')
  })
})

test('a difference has the changed lines, without secrets', () => {
  const site = (password: string): Element => copyOf(cib(primitive('a', { ip: '1', password }), needs('a')))
  expect(differenceOf(site('old'), site('newer'))).toEqual([
    'modify primitive a',
    '-     <nvpair id="a-password" name="password" value="***"/>',
    '+     <nvpair id="a-password" name="password" value="*****"/>',
  ])
})

describe('decoders', () => {
  const word = fc.stringMatching(/^[a-z0-9-]{1,20}$/)
  const version = fc.array(fc.tuple(fc.nat(), word, fc.nat()), { maxLength: 3 })
  const offers = fc.record({
    kind: fc.constant('offer'),
    id: word,
    ticket: word,
    version,
    xml: fc.string(),
    dryRun: fc.boolean(),
  })

  test('an offer and a record are read as they were written', async () => {
    const property = fc.property(offers, fc.nat(), (offer, digest) => {
      expect(decodeMessage(encodeMessage(offer as Offer))).toEqual(offer)
      const record = { version: offer.version, digest }
      expect(recordIn(withRecord(cib(''), offer.ticket, record), offer.ticket)).toEqual(record)
    })
    await fc.assert(property, run)
  })

  test('any field may be anything, and a reply never carries control characters', async () => {
    const reply = {
      format: 1,
      kind: 'reply',
      id: 'i',
      ticket: 't',
      version: [],
      outcome: 'Failed',
      lines: ['\x1b[2J\n'],
    }
    const changed = fc.tuple(fc.constantFrom(...Object.keys(reply)), fc.jsonValue({ maxDepth: 2 }))
    const texts = changed.map(([key, value]) => Buffer.from(JSON.stringify({ ...reply, [key]: value })))
    const property = fc.property(fc.oneof(texts, fc.uint8Array()), bytes => {
      const read = decodeMessage(bytes)
      if (!('refused' in read)) expect(read.kind === 'reply' && read.lines.join()).not.toMatch(/\p{Cc}/u)
    })
    await fc.assert(property, run)
  })

  const read = (text: string) => readSettings(text, 'f', new Set(['shop']))

  test('settings may have a byte order mark, CRLF, quotes and comments', () => {
    const text =
      '\ufeffticket = "shop"\r\n  accept = yes # since May\r\n  send=60\r\n  local fs directory = "/srv/a #1"\r\n'
    const values = [{ resource: 'fs', name: 'directory', value: '/srv/a #1', at: 'f:4' }]
    expect(read(text).get('shop')).toEqual({ accept: true, send: 60_000, values })
  })

  test('other settings are read or refused with their line', async () => {
    const pieces = fc.constantFrom(
      'ticket = shop\n',
      'accept',
      'send',
      'local',
      ' ',
      'a',
      '=',
      '"',
      '#',
      '\n',
      'yes',
      '0',
    )
    const property = fc.property(fc.array(pieces, { maxLength: 14 }), all => {
      try {
        expect(read(all.join('')).size).toBeLessThan(2)
      } catch (error) {
        expect((error as Error).message).toMatch(/^f:\d+: (?!Cannot)\w/)
      }
    })
    await fc.assert(property, run)
  })
})
