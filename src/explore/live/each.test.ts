import { describe, expect, test } from 'vitest'
import { exchangeable } from '../reduce/exchangeable.ts'
import { noLimits } from '../results/report.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'

/** Each node works off its jobs, but for the one that it is stuck on. */
const workers = (property: string, stuck = 0, own = '') => `
  signal Submit(job: int)
  signal Taken(job: int)
  signal Done(job: int)
  machine Worker {
    config { stuck: int = 0 }
    state { jobs: set<int> = {} }
    timer work(job: int) = 1s
    on Submit(job) { jobs := jobs + { job }  arm work(job)  emit Taken(job) }
    on work(job) { when job != config.stuck  jobs := jobs - { job }  emit Done(job) }
  }
  monitor Ledger {
    state { open: map<int, Node> = {} }
    on Taken(job) at node { open[job] := node }
    on Done(job) at node { open := open - { job } }
    ${own}
  }
  stack Workers = Worker
  model M {
    nodes sound: 2 of Workers
    nodes odd: 1 of Workers { stuck: ${stuck} }
    world { operator Submit(job in 1 .. 2) at any node <= 2 }
    monitors Ledger
    fair weak timers, operators
    ${property}
  }`
const report = (text: string) => explore(closedOf(text))

describe('a property for each node or value', () => {
  test.each([
    ['leadsTo p for n in nodes: n.jobs != {} ~> n.jobs == {}', 'n = 3'],
    ['leadsTo p for n in nodes, j in n.jobs: true ~> j not in n.jobs', 'n = 3, j = 2'],
    ['leadsTo p for j in 1 .. 2: j in Ledger.open ~> j not in Ledger.open', 'j = 2'],
    ['leadsTo p for j, owner in Ledger.open: true ~> j not in Ledger.open', 'j = 2, owner = 3'],
    ['always eventually p for n in nodes: n.jobs == {}', 'n = 3'],
  ])('%s holds, or fails for %s', (property, instance) => {
    expect(report(workers(property)).verdict).toBe('holds')
    const [finding] = report(workers(property, 2)).findings
    expect(finding).toMatchObject({ property: 'p', instance, text: expect.stringContaining(instance) })
  })

  test('may stand in a monitor', () => {
    const own = 'leadsTo p for j in keys(open): true ~> j not in open'
    expect(report(workers('', 0, own)).verdict).toBe('holds')
    expect(report(workers('', 2, own)).findings).toMatchObject([{ instance: 'j = 2' }])
  })

  test('reads its monitor in functions and in the arms of a match', () => {
    const own = `fn gone(j: int): bool = if j > 2 then gone(j - 1) else j not in open
      leadsTo p for j in 1 .. 2: match j { 0 => false  _ => j in open } ~> gone(j)`
    expect(report(workers('', 0, own)).verdict).toBe('holds')
    expect(report(workers('', 2, own)).findings).toMatchObject([{ instance: 'j = 2' }])
  })

  test('lets each reach its goal at another time, unlike `forall`', () => {
    const size = 'size(Ledger.open) == k'
    expect(report(workers(`eventually p for k in 0 .. 1: ${size}`)).verdict).toBe('holds')
    expect(report(workers(`eventually p: forall k in 0 .. 1: ${size}`)).verdict).toBe('violated')
    expect(report(workers(`eventually p for k in 0 .. 2: ${size}`)).findings).toMatchObject([{ instance: 'k = 2' }])
  })

  test('is vacuous when nothing is ever due', () => {
    expect(report(workers('leadsTo p for n in nodes: 7 in n.jobs ~> false')).verdict).toBe('vacuous')
  })

  test.each(['eventually', 'always eventually'])('is vacuous when `%s` ranges over nothing', temporal => {
    expect(report(workers(`${temporal} p for j in [1 .. 0]: j in Ledger.open`))).toMatchObject({
      verdict: 'vacuous',
      vacuous: [`an instance of ${temporal} p`],
    })
  })

  test('reports a runtime error in its condition', () => {
    const { findings } = report(workers('leadsTo p for n in nodes: 1 div (2 - size(n.jobs)) >= 0 ~> true'))
    expect(findings).toMatchObject([{ length: 2, text: expect.stringContaining('div 0') }])
  })

  test.each([0, 2])('has the same findings under symmetry (stuck on %d)', stuck => {
    const { model, closed } = modelOf(workers('leadsTo p for n in nodes: n.jobs != {} ~> n.jobs == {}', stuck))
    const reduced = explore(closed, noLimits, () => {}, [], {
      ...defaultSearchOptions,
      reduce: exchangeable(model, closed),
    })
    const full = explore(closed)
    expect(reduced.distinct).toBeLessThan(full.distinct)
    expect([reduced.verdict, reduced.findings]).toEqual([full.verdict, full.findings])
  })
})
