/* Laws that relate the verdicts of two models. They need no second engine, which could share a misreading of the semantics. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

const body = fc
  .tuple(
    fc.constantFrom('', '', 'when not done', 'when self == 1'),
    fc.subarray(['done := true', 'count := count + 1', 'send Ping to { 1, 2 } - { self }', 'arm retry'], {
      maxLength: 2,
    }),
  )
  .map(([guard, statements]) => [guard, ...statements].join('  '))

const drawn = fc.record({
  start: fc.constantFrom('', 'send Ping to 2', 'if self == 1 { arm retry }', 'done := booted  booted := true'),
  handlers: fc.tuple(body, body, body),
  fair: fc.subarray(['weak deliver', 'strong Ping', 'weak retry', 'weak Go', 'strong timers', 'weak restarts, heal'], {
    maxLength: 3,
  }),
  property: fc.constantFrom(
    'eventually goal: 2.done',
    'eventually goal: 1.flushed',
    'always eventually goal: exists n in alive: n.done',
    'leadsTo goal: not 1.done ~> 1.done or not 1.up or 2.paused or not healed',
  ),
  faults: fc.constantFrom('', '', 'reboots <= 1', 'pauses <= 1'),
})

function textOf(
  { start, handlers: [ping, retry, go], fair, property, faults },
  { more = '', bound = 1, as = _ => '' } = {},
) {
  return `message Ping${as('Echo')}  signal Go${as('Begin')}
    machine Peer {
      durable { booted: bool = false }
      state { done${as('over')}: bool = false  count: int = 0 }
      timer retry${as('again')} = 1s
      on start { ${start} }
      on Ping { ${ping} }
      on retry { ${retry} }
      on Go { ${go} }
    }
    machine Writer {
      state { flushed: bool = false }
      timer flush${as('again')} = 1s
      on start { if self == 1 { arm flush } }
      on flush { flushed := true }
    }
    stack Peers = Peer, Writer
    model Drawn {
      nodes 2 of Peers
      world { links soup ${more}  operator Go at 1 <= 1  ${faults} }
      within few: 1.count + 2.count <= ${bound}
      ${fair.map(one => `fair ${one}`).join('  ')}
      ${property}
    }`
}

const verdictOf = text => explore(closedOf(text)).verdict
const runs = { numRuns: 60 }

test('permitting another fault never removes a violation', async () => {
  const fault = fc.constantFrom(
    ...[', lossy', ', duplicating <= 1', 'crashes <= 1', 'kills <= 1', 'reboots <= 1', 'pauses <= 1'],
    ...['partitions <= 1', 'cuts <= 1', 'schedule { crash 1 }'],
  )
  await fc.assert(
    fc.property(drawn, fault, (model, more) => {
      fc.pre(verdictOf(textOf(model)) === 'violated')
      expect(verdictOf(textOf(model, { more }))).toBe('violated')
    }),
    runs,
  )
})

test('neither other names nor other serialised names change a verdict', () =>
  fc.assert(
    fc.property(drawn, model => {
      const renamed = textOf(model).replace(/\b(Ping|Go|retry|done|Peer)\b/g, name =>
        /^[A-Z]/.test(name) ? `Z${name}` : `a${name}`,
      )
      const verdict = verdictOf(textOf(model))
      expect([renamed, textOf(model, { as: name => ` as "${name}"` })].map(verdictOf)).toEqual([verdict, verdict])
    }),
    runs,
  ))

test('a wider bound keeps a counterexample, and what `eventually` has established', () =>
  fc.assert(
    fc.property(drawn, model => {
      const [narrow, wide] = [0, 2].map(bound => verdictOf(textOf(model, { bound })))
      if (narrow === 'violated' || (narrow === 'holds' && model.property.startsWith('eventually')))
        expect(wide).toBe(narrow)
    }),
    runs,
  ))
