import { expect, test } from 'vitest'
import { acceptedAs } from './accepted.ts'
import { differenceOf, readCall } from './compare.ts'

const device = id => ({ id, abilities: [], parameters: {}, disabled: false, bannedFrom: ['op2'] })
const scenario = { devices: [device('a'), device('b')], levels: [['a', 'b']] }
const call = (action, label, more = '', host = 'op1') => readCall(`${host}\t0\taction=${action}\tlabel=${label}${more}`)
const [a, b] = [call('off', 'a'), call('off', 'b')]

test.each([
  [[a, call('off', 'b', '\t$PWD=/', 'op3')], undefined],
  [[a, b, call('on', 'a')], 'the calls differ'],
  [[b], 'the calls differ'],
  [[a, call('off', 'b', '\tnodeid=4')], expect.stringContaining('nodeid=4')],
  [[a, call('off', 'b', '\t$PCMK_service=x')], expect.stringContaining('PCMK_service')],
  [[a, call('off', 'b', '', 'op2')], 'op2 must not call off by b'],
])('the calls of case %# are compared with two calls of off', (calls, difference) => {
  const [ours, theirs] = [calls, [a, b]].map(calls => ({ ok: true, calls }))
  expect(differenceOf(scenario, { target: 'op4' }, ours, theirs)).toEqual(difference)
  if (difference === 'the calls differ')
    expect(acceptedAs(scenario, { option: '--reboot' }, ours, theirs)).toBeUndefined()
})
