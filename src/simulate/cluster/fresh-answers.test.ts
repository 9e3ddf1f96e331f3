import { expect, test } from 'vitest'
import { drawTrial } from './simulate.ts'
import { shippedSpec } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'
import { pair } from './testing/pair.ts'
import { mutant, play } from './testing/play.ts'

const spec = await shippedSpec()

const withBooth = (trial, more) => ({ ...trial, setup: { ...trial.setup, booth: { ...trial.setup.booth, ...more } } })
const grant = { at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }
const rebuilt = [
  grant,
  { at: 20_000, kind: 'edit-members', on: ['b1'], subject: 'rebuilt', action: 'restart', ms: 0 },
  { at: 20_000, kind: 'state-lost', unit: 'booth', on: ['arbitrator2'], ms: 500 },
  { at: 20_000, kind: 'edit-members', on: ['arbitrator2'], subject: 'rebuilt', action: 'restart', ms: 0 },
  { at: 25_000, kind: 'bid', on: ['b1'], subject: 'shop', amount: 5, ms: 0 },
  { at: 25_000, kind: 'late-packets', on: ['arbitrator3'], ms: 80_000 },
]

test.each([false, true])('the owner tells newcomers of its registry, with TLS: %s', async tls => {
  const { property, log } = await play(withBooth(keptTrial('second-registry', spec), { tls }), rebuilt)
  expect(property).toBeUndefined()
  expect(log).toContain('b1 booth: shop: 10.0.1.1 belongs to a registry that does not list this member')
})

test('newcomers that are not told still wait for the owner', async () => {
  const silent = await mutant('RegistryMembers', '} else if isAgreed() {', '} else if false {')
  const { property, log } = await play(withBooth(keptTrial('second-registry', silent), { tls: false }), rebuilt)
  expect(property).toBeUndefined()
  expect(log).not.toContain('b1 booth: shop: 10.0.1.1 belongs to a registry')
})

test('newcomers that are cut off from the owner wait for it', async () => {
  const cut = { at: 19_000, kind: 'partition', on: ['b1', 'b2', 'arbitrator2'], ms: 86_000 }
  const hasty = await mutant('RegistryMembers', 'if hasInherited then unlistedBy', 'if true then unlistedBy')
  expect((await play(keptTrial('second-registry', spec), [...rebuilt, cut])).property).toBeUndefined()
  expect((await play(keptTrial('second-registry', hasty), [...rebuilt, cut])).property).toBe('oneOwner')
})

test('a member that keeps its old file can accept a step to members that it does not list', async () => {
  expect((await play(keptTrial('second-registry', spec))).property).toBeUndefined()
})

test('a wiped site that waits for a site which is gone retires it on the word of the operator', async () => {
  expect((await play(keptTrial('wiped-beside-rebuilt', spec))).property).toBeUndefined()
})

test('a step of the members waits for a majority that can vote', async () => {
  const hasty = await mutant('RegistryMembers', 'and hasMajority(ballot, facts)', '')
  expect((await play(keptTrial('step-without-majority', spec))).property).toBeUndefined()
  expect((await play(keptTrial('step-without-majority', hasty))).property).toBe('stepsStopNothing')
})

const edits = (at, subject, ...names) =>
  ['a1', 'b1', ...names].map(name => ({ at, kind: 'edit-members', on: [name], subject, action: 'reload', ms: 0 }))
/** Both arbitrators miss a handover, and return with their promises to the former owner when the list is to grow. */
const returning = [
  grant,
  ...edits(8000, 'four', 'arbitrator', 'arbitrator2'),
  { at: 20_000, kind: 'kill', unit: 'booth', on: ['arbitrator'], ms: 90_000 },
  ...edits(21_000, 'replaced', 'arbitrator2'),
  { at: 35_000, kind: 'kill', unit: 'booth', on: ['arbitrator2'], ms: 75_000 },
  { at: 40_000, kind: 'release', on: ['a1'], subject: 'shop', ms: 0 },
  ...edits(100_000, 'four', 'arbitrator', 'arbitrator2'),
]

test('a step does not rely on members that back a former owner', async () => {
  const stopped = 'b1: [shop is no longer active'
  const { property, log } = await play(keptTrial('step-beside-promises', spec), returning)
  expect([property, log.includes(stopped)]).toEqual([undefined, false])
  const hasty = await mutant('RegistryMembers', 'and not backsFormerOwner(facts)', '')
  expect((await play(keptTrial('step-beside-promises', hasty), returning)).log).toContain(stopped)
})

test('the first member turns a grant by hand into a lease, and the service keeps running', async () => {
  const { property, log } = await play(keptTrial('first-member', spec))
  expect(property).toBeUndefined()
  expect(log).toContain('a1 booth: shop: granted here')
  expect(log).not.toContain('[shop is no longer active')
  const revokes = await mutant('TicketWriter', 'it.entry == Revoked and not reached', 'false')
  expect((await play(keptTrial('first-member', revokes))).property).toMatch(/^steps/)
})

test('a first member that finds no majority stops the service without fencing', async () => {
  const trial = keptTrial('first-member', spec)
  const absent = { at: 0, kind: 'members-absent', unit: 'booth', on: ['b1', 'arbitrator'], ms: 90_000 }
  const { property, log } = await play(trial, [...trial.faults, absent])
  expect(property).toBeUndefined()
  expect(log).toContain('[shop is no longer active')
  expect(log).not.toContain('decided to fence')
})

const paused = (given, action) => {
  const trial = keptTrial('resumed-site', given)
  return play(
    trial,
    trial.faults.map(one => (one.kind === 'pause' ? { ...one, action } : one)),
  )
}
const afterPause = log => log.slice(log.indexOf('end of pause'))

test.each(['suspend', 'hidden'])(
  'a site starts nothing on its old lease after a pause of the kind %s',
  async action => {
    const { property, log } = await paused(spec, action)
    expect(property).toBeUndefined()
    expect(afterPause(log)).not.toContain('a1: [shop is active')
  },
)

test('a start whose agent was called just before a pause counts as a service that resumes', async () => {
  const { property, log } = await play({ ...keptTrial('resumed-site', spec), timing: 9 })
  expect(property).toBeUndefined()
  expect(log).toMatch(/end of pause.*\n.*a1: \[shop is active\]\n.*b1: \[still has shop/)
})

test('without the doubt after a step of its clock, it does', async () => {
  const trusts = await mutant('Controller', 'isActivation(job) and awaitsRenewal(job)', 'false')
  const trial = keptTrial('resumed-site', trusts)
  const faults = trial.faults.map(one => (one.kind === 'pause' ? { ...one, action: 'hidden' } : one))
  const cut = { at: 3000, kind: 'partition', on: ['a1'], ms: 115_000 }
  expect((await play(trial, [...faults, cut])).property).toBe('once')
  expect((await play({ ...trial, spec }, [...faults, cut])).property).toBeUndefined()
})

test('an owner whose clocks all stood still gives up as soon as the others name a successor', async () => {
  const secondsToStop = async given => {
    const log = afterPause((await paused(given, 'freeze')).log)
    const [resumed, stopped] = [/([\d.]+)s/, /([\d.]+)s a1 booth: shop: not granted here/].map(one =>
      Number(one.exec(log)[1]),
    )
    return stopped - resumed
  }
  const stays = await mutant('Ticket', 'if not isMajority(members() - deserters) { endLease() }', '')
  const { expire } = keptTrial('resumed-site', spec).setup.booth.conf.tickets[0]
  expect(await secondsToStop(spec)).toBeLessThan(expire / 2000)
  expect(await secondsToStop(stays)).toBeGreaterThan(expire / 2000)
})

test('a step of the wall clock delays the recovery of a service only until the next renewal', async () => {
  const step = { at: 20_000, kind: 'clock-step', on: ['a1'], amount: 3600, ms: 60_000 }
  const dies = { at: 20_000, kind: 'resource-dies', subject: 'shop', on: ['a1'], ms: 0 }
  const { property, log } = await play(keptTrial('resumed-site', spec), [grant, step, dies])
  expect(property).toBeUndefined()
  expect(log).toMatch(/the clock was stepped by \+3600 s.* 2\d\.\d+s a1: \[shop is active/s)
})

test('a sick disk does not excuse a second instance that has another cause', async () => {
  const { property } = await play(drawTrial({ spec, setup: pair({ fencing: false }) }, 1), [
    { at: 10_000, kind: 'disk-full', on: ['a1', 'a2'], ms: 20_000 },
    { at: 15_000, kind: 'kill', unit: 'node', on: ['a2'] },
  ])
  expect(property).toBe('once')
})

test.each(['suspend', 'stall'])('a node that is paused during a plan does not halt, with the kind %s', async action => {
  const trial = keptTrial('paused-during-plan', spec)
  const faults = trial.faults.map(one => (one.kind === 'pause' ? { ...one, action } : one))
  expect((await play(trial, faults)).property).toBeUndefined()
})
