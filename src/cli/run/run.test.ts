import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { Evs } from '../../../gen/totem/evs.ts'
import { byName, largestMessage } from '../../core/codec.ts'
import { example, spec } from '../../runtime/model/testing/examples.ts'
import { muster } from '../../testing/muster.ts'
import { linesOf, readSignal } from './signals.ts'

test.each([
  ['run Tickets', '1 (server), 2 (clients), 3 (clients)'],
  ['run Ticket --node 1', 'did you mean Tickets?'],
  ['run Tickets --node 2 --signal Wish', 'expected one of Want, found "Wish"'],
  ['run Tickets --node 1 --seed 1', "unknown option '--seed'"],
  ['run Tickets --node 1 --address 1', 'as 2=beta:7400'],
  ['simulate nodes Tickets --app absent.js', 'absent.js: no such file'],
  ['simulate nodes Tickets --runs 0', 'runs: expected an integer of at least 1'],
])('muster %s is misuse', async (words, why) => {
  const ran = await muster(...words.split(' '), '--spec', spec)
  expect(ran).toMatchObject({ status: 4, stderr: expect.stringContaining(why) })
})

test('a finding ends with the seed that repeats it', async () => {
  const simulated = (...more: string[]) => muster('simulate', 'nodes', 'Credulous', '--spec', spec, ...more)
  const first = await simulated('--seed', '1')
  const again = await simulated(...first.stdout.trim().split(' ').slice(-4))
  expect([first.status, again.status]).toEqual([1, 1])
  expect(again.stdout.split('\n').slice(1)).toEqual(first.stdout.split('\n').slice(1))
})

test('signals are read line by line, and an endless line is not kept', async () => {
  const heard = byName((await example('Feed')).machines.flatMap(machine => machine.hears))
  const chunks = [
    'Put {"bo',
    'dy":"a"}\r\n',
    ...Array(5).fill('x'.repeat(largestMessage)),
    '\n{"kind":"Put","body":"a"}',
  ]
  const lines: string[] = []
  for await (const line of linesOf(Readable.from(chunks))) lines.push(line)
  const [short = '', endless = '', json = ''] = lines
  expect(readSignal(heard, short)).toEqual(readSignal(heard, json))
  expect(endless.length).toBeLessThanOrEqual(2 * largestMessage)
  expect(() => readSignal(heard, endless)).toThrow('at most')
  expect(() => readSignal(heard, 'Put {"body":1}')).toThrow('Put.body: not a string')
})

test('a signal may be written as in a spec', () => {
  const heard = byName(Evs.hears)
  const payload = { kind: 'NodeInfo', about: 2, votes: -1, expected: 3, flags: ['First'] }
  expect(readSignal(heard, 'Send(urgent: true, body: Plain(NodeInfo(Some(2), -1, 3, { First })))')).toEqual(
    readSignal(heard, JSON.stringify({ kind: 'Send', body: { kind: 'Plain', payload }, urgent: true })),
  )
  expect(() => readSignal(heard, 'Send(bdy: 1)')).toThrow('column 6: expected Send(body, urgent)')
  expect(() => readSignal(heard, 'SyncDone(Ring(1, 1 + 1))')).toThrow('column 18: expected a literal int')
  expect(() => readSignal(heard, 'Send(')).toThrow('column')
})
