import { expect, test } from 'vitest'
import { diagnosed, journal } from '../testing/diagnosed.ts'

const answersIn = async (log: string) => (await diagnosed([journal(log)])).answers

const recalled = '00:00 pengine warning: Processing failed monitor of web on beta: not running'

test.each([
  ['00:00 pengine notice: Scheduling shutdown of node beta', /^beta was asked to shut down\. .*orderly stop/],
  ['00:00 crmd notice: Node gamma state is now lost', /^alpha lost contact with gamma/],
  ['00:00 kernel Out of memory: Killed process 40 (java)', /^alpha ran out of memory/],
])('a failure that is only recalled does not stand in for: %s', async (line, first) => {
  expect((await answersIn(`${recalled}\n${line}`)).map(one => one.text)).toEqual([
    expect.stringMatching(first),
    expect.stringMatching(/^The monitor of web on beta had failed/),
  ])
})

test.each([
  [
    '00:00 pengine warning: Forcing web away from beta after 1000000 failures (max=1000000)',
    /threshold on beta\. .*INFINITY, as after a single failed start/,
  ],
  ['00:00 pengine warning: Forcing web away from beta after 3 failures (max=3)', /of 3 on beta\. It may not run/],
  ['00:00 pengine error: Resource data is active on 3 nodes (attempting recovery)', /outside the cluster/],
  ['00:00 pengine warning: Processing failed op monitor for db:1 on beta: master (8)', /running as the promoted/],
  ['00:00 crmd notice: Result of monitor operation for db on alpha: 9 (master (failed))', /promoted instance broken/],
  ['`00:00 pgsql(db) ERROR: no space left`', /said "no space left"\.$/],
])('%s', async (line, expected) => {
  expect((await answersIn(line))[0]?.text).toMatch(expected)
})

test("an agent's errors on two nodes are two answers", async () => {
  const log = '00:00 pgsql(db) ERROR: crashed\nJan 02 10:00:09 beta pgsql(db)[8]: ERROR: cannot promote'
  expect((await answersIn(log)).map(one => one.text)).toEqual([
    'The agent of db on beta reported an error. The agent said "cannot promote".',
    'The agent of db on alpha reported an error. The agent said "crashed".',
  ])
})

test('a chain is in time order, and ends with the outage', async () => {
  const [answer] = await answersIn(`00:00 crmd notice: Result of monitor operation for web on alpha: 7 (not running)
    00:01 pengine notice:  * Recover web ( alpha )
    00:02 crmd notice: Result of stop operation for web on alpha: 0 (ok)
    00:05 crmd notice: Result of start operation for web on alpha: 1 (unknown error)
    00:09 crmd notice: Result of start operation for web on beta: 0 (ok)`)
  expect(answer?.chain.map(({ role, told }) => `${role} ${told[0]?.line}`)).toEqual([
    'trigger 1',
    'decision 2',
    'recovery 3',
    'trigger 4',
    'recovery 5',
    'outage 1',
  ])
})
