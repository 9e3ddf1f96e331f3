import { describe, expect, test } from 'vitest'
import { checkText } from '../../report/check-text.ts'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

const report = text => explore(closedOf(text))

test.each(['fair weak deliver', ''])('a reboot is not obliged to rescue a run, with "%s"', fair => {
  const { findings } = report(`
    message Hello
    message Welcome
    machine Greeter {
      durable { ever: bool = false }
      on start { send Hello to { 1, 2 } - { self } }
      on Hello from peer {
        send Welcome to peer
        ever := true
      }
      on Welcome { ever := true }
    }
    stack Greeters = Greeter
    model Lossy { nodes 2 of Greeters  world { links soup, lossy <= 2  reboots <= 3 }  ${fair}  eventually met: exists n in nodes: n.ever }`)
  expect(findings).toMatchObject([{ property: 'met' }])
  expect(findings[0].missingFairness).toBeUndefined()
})

describe('an action that no `fair` clause names', () => {
  const desk = (fair, more = '') =>
    report(`
    signal Ask
    signal Serve
    signal Blink
    machine Desk {
      state { asked: bool = false  served: bool = false  lamp: bool = false }
      on Ask { when not asked  asked := true }
      on Serve { when asked and not served  served := true }
      on Blink { lamp := not lamp }
    }
    stack Desks = Desk
    model Alone { nodes 1 of Desks  world { operator Ask at 1  operator Serve at 1  ${more} }  ${fair}  eventually served: 1.served }`)

  test.each(['', 'operator Blink at 1'])(
    'need not happen, and the counterexample names the clause that helps: "%s"',
    more => {
      expect(desk('fair weak Serve', more).findings).toMatchObject([{ missingFairness: ['fair weak Ask'] }])
      expect(desk('fair weak Serve  fair weak Ask', more).verdict).toBe('holds')
    },
  )
  test('happens in a model without such clauses', () => expect(desk('').verdict).toBe('holds'))
})

describe('a livelock that counts its rounds', () => {
  const counting = more =>
    report(`
    machine Candidate {
      config { modulus: int }
      state { round: int = 0  won: bool = false }
      timer again = 1s
      on start { arm again }
      on again {
        won := oneOf([true, false])
        if not won { round := (round + 1) mod config.modulus  arm again }
      }
    }
    stack Candidates = Candidate
    model Counts { nodes 1 of Candidates { modulus: 9 }  within few: 1.round < 4  within any: true  fair weak again  eventually wins: 1.won  ${more} }`)

  test.each(['', 'assume within any'])('leaves the verdict incomplete, and is shown: "%s"', more => {
    expect(counting(more)).toMatchObject({
      verdict: 'incomplete',
      findings: [],
      undecided: [{ bound: 'few', run: { length: 4 } }],
    })
    expect(checkText(counting(more), 0)).toMatch(/wins is undecided: a run leaves the bound few.*round: 3 → 4/s)
  })
  test('can be assumed away, which the report says', () =>
    expect(checkText(counting('assume within few'), 0)).toMatch(/holds.*assumed: wins is not checked .* bound few/s))
  test('cannot be assumed away by a bound that the model lacks', () =>
    expect(() => counting('assume within fwe')).toThrow('no bound'))
})

test('fairness to a timer does not reach another with its serialised name', () => {
  const { findings } = report(`
    machine Pinger {
      state { odd: bool = false }
      timer ping as "again" = 1s
      on start { arm ping }
      on ping { odd := not odd  arm ping }
    }
    machine Writer {
      state { flushed: bool = false }
      timer flush as "again" = 1s
      on start { arm flush }
      on flush { flushed := true }
    }
    stack Both = Pinger, Writer
    model Namesake {
      nodes 1 of Both
      fair weak ping
      eventually flushes: 1.flushed
      expect violated flushes
    }`)
  expect(findings).toMatchObject([{ property: 'flushes', missingFairness: ['fair weak flush'] }])
})

describe('a timer that is restarted', () => {
  const follower = (world, fair, heard) =>
    report(`
    type Ring = { rep: Node, seq: int }
    signal Regular(ring: Ring, members: set<Node>)
    signal Multicast(payload: int)
    signal Deliver(payload: int, from: Node)
    signal Ask
    machine Follower {
      state { stands: bool = false }
      timer election = 1s
      on start { if self == 2 { arm election } }
      on Regular { ignore "any ring will do" }
      on Ask { emit Multicast(payload: 1) }
      on Deliver { if self == 2 { ${heard} } }
      on election { stands := true }
    }
    stack Followers = Follower
    model Asked { nodes 2 of Followers  world { ${world} }  ${fair}  eventually stands: 2.stands }`)
  const direct = 'operator Deliver(payload in { 1 }, from in { 1 }) at 2'
  const views = order => `views Regular, Multicast, Deliver${order}  operator Ask at 1`

  test.each([direct, views(''), views(', any order')])('need not fire, with %s', world => {
    for (const fair of ['fair weak timers', 'fair strong timers']) {
      expect(follower(world, fair, 'arm election').findings).toMatchObject([{ property: 'stands', loop: 0 }])
      expect(follower(world, fair, 'if not armed(election) { arm election }').verdict).toBe('holds')
    }
  })

  test('is not suggested for fairness', () => {
    const { findings } = follower(direct, 'fair weak Deliver', 'arm election')
    expect(findings[0].loop).toBeDefined()
    expect(findings[0].missingFairness).toBeUndefined()
  })
})

test('a runtime error on the left of ~> is a violation, even after the condition has held', () => {
  const { findings } = report(`
    signal Next
    machine Worker { state { job: int = 0 }  on Next { when job < 2  job := job + 1 } }
    stack Workers = Worker
    model Works { nodes 1 of Workers  world { operator Next at 1 }  leadsTo done: [1, 0][1.job] > 0 ~> 1.job == 1 }`)
  expect(findings).toMatchObject([{ property: 'done', length: 2, text: expect.stringContaining('no item 2') }])
})
