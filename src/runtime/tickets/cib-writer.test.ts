import { expect, test } from 'vitest'
import { rec } from '../../core/value.ts'
import { generatedMachines } from '../../spec-loader/load.ts'
import { createHost } from '../host/host.ts'

const machine = (await generatedMachines(['TicketWriter'])).get('TicketWriter')

const revoke = { kind: 'WriteTicket', granted: false, owner: null, term: 3, validFor: 0, awaited: true }
const grant = { ...revoke, granted: true, owner: 1, validFor: 2500, awaited: false }
const drain = { kind: 'DrainTicket', term: 3, validFor: 60_000 }
const failed = { kind: 'WriteFailed' }
const [active, stopped] = [false, true].map(stopped => ({ kind: 'NodeWrote', stopped }))
const clean = { activeHere: false, activeElsewhere: false, lastNode: false, rebooted: false }
const left = (record?: object) => ({ kind: 'NoSocket', shutdown: record ? rec({ ...clean, ...record }) : null })

/** The writes and reports of `TicketWriter` for these signals and outcomes. A second passes after each outcome. */
function played(...inputs) {
  const seen = []
  const timers = new Set()
  let now = 0
  const ports = {
    now: () => now,
    after: (ms, fire) => {
      const timer = { at: now + ms, fire }
      timers.add(timer)
      return () => timers.delete(timer)
    },
    observe: ({ effects }) => {
      for (const { effect } of effects)
        if (effect.kind === 'emit') seen.push(effect.signal.entry ?? effect.signal.status ?? effect.signal.kind)
    },
    send: () => undefined,
    save: () => undefined,
    choose: Math.min,
  }
  const { config } = machine.configure(1, { enabled: true, patience: 1500 })
  const node = { stack: { name: 'Writers', machines: [machine] }, self: 1, contexts: [{ self: 1, config }] }
  const host = createHost(node, ports, { incarnation: 0, changes: false, onHalt: error => seen.push(error) })
  host.start()
  for (const input of inputs) {
    if ('term' in input) {
      host.sendSignal(rec(input))
      continue
    }
    host.sendSignal(rec({ kind: 'CibWritten', outcome: rec(input) }))
    now += 1000
    for (const timer of [...timers]) if (timer.at <= now && timers.delete(timer)) timer.fire()
  }
  return seen.join(' ')
}

test('a revocation is repeated until it succeeds and the resources have stopped', () => {
  expect(played(revoke, failed, active, stopped)).toBe('Revoked Revoked Revoked AllStopped')
})

test('a handover revokes after the stop, and reports after the revocation', () => {
  expect(played(drain, active, stopped, stopped)).toBe('Standby Standby Revoked AllStopped')
})

test('a grant is repeated, but not beyond its lease', () => {
  expect(played(grant, active, active, active)).toBe('Granted Granted Granted Revoked')
})

test('an answer from before a grant is not reported', () => {
  expect(played(revoke, grant, stopped)).toBe('Revoked Granted')
})

test.each([
  ['S_IDLE', 'Revoked AllStopped'],
  [null, 'Revoked AllStopped'],
  ['S_TRANSITION_ENGINE', 'Revoked Revoked'],
  ['', 'Revoked Revoked'],
])("Pacemaker's status counts only while its DC is idle: %s", (dcState, expected) => {
  expect(played(revoke, { kind: 'PacemakerWrote', dcState, stopped: true })).toBe(expected)
})

test.each([
  ['a second SIGTERM', undefined, ''],
  ['maintenance mode', { activeHere: true, lastNode: true }, 'LeftRunning '],
  ['maintenance mode and a reboot', { activeHere: true, lastNode: true, rebooted: true }, 'AllStopped '],
  ['an unmanaged resource on another node', { activeElsewhere: true, rebooted: true }, 'LeftRunning '],
  ['a shutdown of one node', {}, 'NodeShutDown '],
  ['a shutdown of the last node', { lastNode: true }, 'AllStopped '],
])('the missing socket of a node after %s', (_, record, report) => {
  expect(played(grant, drain, active, left(record))).toBe(`Granted Standby ${report}Standby`)
})

test('a site counts as unavailable only when all of it has been down for a while', () => {
  const down = left({ lastNode: true })
  expect(played(grant, down, down)).toContain('SiteUnavailable')
  expect(played(grant, down, active, down)).not.toContain('SiteUnavailable')
  expect(played(grant, left({}), left({}), left({}))).not.toContain('SiteUnavailable')
})
