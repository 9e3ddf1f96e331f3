import { describe, expect, test } from 'vitest'
import { viewName } from '../groups/view-names.ts'
import { readRequest } from '../protocol/request.ts'
import { readRing, ringName } from './ring-name.ts'

describe('a ring is named as corosync names it', () => {
  test.each([
    [1, 44, '1.2c'],
    [10, 13, 'a.d'],
    [26, 38, '1a.26'],
    [0xffff_ffff, 2 ** 52, 'ffffffff.10000000000000'],
  ])('node %i, sequence %i: %s', (rep, seq, name) => {
    expect(ringName({ rep, seq })).toBe(name)
    expect(readRing(name)).toEqual({ rep, seq })
  })
  test.each(['', '1', '.1', '1.', '0.1', '1.x', '1A.1', '100000000.1', '1.20000000000000', '1.1/0'])(
    'and %j names none',
    text => expect(readRing(text)).toBeUndefined(),
  )
  test('by the daemon of a quorum device, too', () => {
    const poll = '{"do":"device-poll","name":"Q","castsVote":true,"ring":"1a.26"}'
    expect(readRequest(poll)).toMatchObject({ ring: { rep: 26, seq: 38 } })
  })
})

test('the name of a lineage that an application stored is the same in every version', () => {
  const lineage = { ring: { rep: 26, seq: 38 }, round: 1 }
  expect(viewName({ lineage, generation: 3 })).toEqual({ lineage: '26.26/1', generation: 3 })
  const join = '{"do":"view-join","group":"db","remembers":{"lineage":"26.26/1","generation":3}}'
  expect(readRequest(join)).toMatchObject({ remembers: { ...lineage, generation: 3 } })
})
