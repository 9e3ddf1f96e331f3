import { expect, test } from 'vitest'
import { LogLaws } from '../../../gen/totem/properties/logs.ts'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { survey } from '../../../src/diagnose/survey.ts'
import { textOf } from '../../suites/logs/recorded.ts'
import { checkLogs } from './check.ts'
import { linesOf, logsOf, type Said } from './testing/logs.ts'

/** corosync writes both numbers of a ring id in hexadecimal. Everywhere else, node ids are decimal. */
const joined = (ring: string): Said[] => [
  'QUORUM Sync members[3]: 10 11 26',
  'QUORUM Sync joined[2]: 10 11',
  `TOTEM A new membership (${ring}) was formed. Members joined: 10 11`,
  'QUORUM Members[3]: 10 11 26',
]
const boot: Said[] = [
  'MAIN Corosync Cluster Engine 3.1.7 starting up',
  'TOTEM Created or loaded sequence id 1a.1 for this ring.',
  'QUORUM Sync members[1]: 26',
  'QUORUM Sync joined[1]: 26',
  'TOTEM A new membership (1a.5) was formed. Members joined: 26',
  'QUORUM Members[1]: 26',
]
const verdictOf = (said: readonly Said[]) => checkLogs(logsOf({ 26: said }), LogLaws as AnyMachine)

test('a ring whose lowest node is 10 is called a, and its logs are accepted', async () => {
  expect(await verdictOf([...boot, ...joined('a.d')])).toMatchObject({ judgement: 'accepted' })
  expect(await verdictOf([...boot, ...joined('10.d')])).toMatchObject({ rejection: { law: 'lowestIsRep' } })
})

test('a node is known by the ring that it loads', async () => {
  expect(await survey(textOf('x', linesOf(boot.slice(1, 2))))).toMatchObject([{ node: 26 }])
})
