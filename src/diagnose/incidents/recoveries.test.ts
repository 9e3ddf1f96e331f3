import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal, musterJournal } from '../testing/diagnosed.ts'

const members = '00:00 n1 n2 (node 2) has joined\n00:00 n2 n1 (node 1) has joined\n'
const firstLines = async (log, present) =>
  reportDiagnosis(await diagnosed([log], present), false)
    .split('\n\n')[0]
    .replace(/\s+/g, ' ')
const told = (text, present) => firstLines(musterJournal(members + text), present)
const crash = '01:00 n1 db does not run any more\n01:00 n1 decided to recover db on n1\n'

test('a stop that lasts comes before a cured failure, and is not blamed on it', async () => {
  const statuses = [{ file: 'status', text: 'Online: [ n1 n2 ]\ndb (ocf:heartbeat:pgsql): Stopped' }]
  const text = `${crash}01:01 n1 start of db done\n01:08 n1 decided to stop db on n1: location ssd bans it\n01:08 n1 stop of db done`
  expect(await told(text, { statuses })).toMatch(
    /^What: Jan 02 10:01:08 [^.]*stop db.*ssd bans it.* Also: .*monitor of db[^.]*\. That ended/,
  )
})

test('a failure that keeps returning is over only for now', async () => {
  const rounds = [0, 2, 4].map(
    s => `01:0${s} n1 promote of db failed with 1 (error)\n01:0${s + 1} n2 promote of db done`,
  )
  expect(await told(rounds.join('\n'))).toMatch(/failed again after its recoveries.* Over: For now/)
})

test.each(['start', 'monitor'])(
  'another instance of a clone does not replace one whose %s has failed',
  async action => {
    const text = `01:00 n1 ${action} of db failed with 1 (error)\n01:00 n1 decided to stop db:0 on n1\n01:20 n2 start of db done\n`
    expect(await told(text)).toMatch(/Over: In part.* the instance on n1/)
    expect(await told(`${text}02:00 n1 start of db done`)).toMatch(/Over: Yes/)
  },
)

test('the plan for the dependents is told only if the recovery has not failed', async () => {
  const text = `${crash}01:00 n1 decided to restart web on n1\n`
  expect(await told(`${text}01:01 n1 start of db done`)).toMatch(/decided to restart web too/)
  expect(await told(`${text}01:01 n1 start of db failed with 1 (error)`)).toMatch(/^(?!.*to restart).*affected web too/)
})

test('a failed start after a fencing counts until the cluster tries another node', async () => {
  const text =
    '01:00 n1 decided to move db from n3 to n1\n01:00 n1 n3 is fenced\n01:01 n1 start of db failed with 1 (error)\n'
  expect(await told(text)).toMatch(/Over: No: the start of db on n1 failed/)
  expect(await told(`${text}01:09 n1 decided to start db on n2`)).toMatch(/Over: The cluster chose n2 for db/)
})

test('a start of Muster without a stop before it is reported', async () => {
  const start = '02:00 n1 started for the 2nd time, on x'
  expect(await told(start)).toMatch(/Muster started again on n1, and no stop/)
  expect(await told(`01:00 n1 stopped\n${start}`)).toMatch(/^What:(?!.*no stop)/)
})

test('a promotion score on which the scheduler has acted does not explain its next decision', async () => {
  const log = journal(`00:42 pacemaker-attrd notice: Setting master-db[alpha]: (unset) -> 3000
    00:42 pacemaker-schedulerd notice: Actions: Promote db:1 ( Unpromoted -> Promoted alpha )
    00:48 pacemaker-schedulerd notice: Actions: Demote db:1 ( Promoted -> Unpromoted alpha )`)
  expect(await firstLines(log)).toMatch(/demote db.* Why: Muster recognises no cause/)
})

test('a live migration is over with its arrival, and the probe after a failed one is no cleanup', async () => {
  const plan = '01:00 n1 decided to migrate db from n1 to n2\n'
  expect(await told(`${plan}01:02 n2 migrate_from of db done`)).toMatch(/Over: Yes.*db was migrated to n2/)
  const failed = `${plan}01:02 n2 migrate_from of db failed with 1 (error)\n01:03 n2 db does not run here`
  expect(await told(failed)).toMatch(/Over: No(?!.*was cleared)/)
})

test('a promotion that was undone is no recovery', async () => {
  const failure = 'n1 promote of db failed with 1 (error)\n'
  const text = `01:00 ${failure}01:01 n2 promote of db done\n01:02 n2 demote of db done\n01:03 ${failure}`
  expect(await told(text)).toMatch(/Over: No recognised line shows db promoted again/)
})

test.each([
  'Result of migrate_from operation for db on alpha: ok',
  'Operation db_migrate_from_0: ok (node=alpha, call=9, rc=0, cib-update=4, confirmed=true)',
])('Pacemaker ends a live migration with "%s"', async result => {
  const log = journal(`01:00 pengine notice: Migrate db (Started beta -> alpha)\n01:02 crmd notice: ${result}`)
  expect(await firstLines(log)).toMatch(/Over: Yes.*db was migrated to alpha/)
})

test('a failure with a result is told before one that only a fail count shows', async () => {
  const log = journal(`01:00 pacemaker-attrd notice: Setting fail-count-db#start_0[beta]: (unset) -> INFINITY
    01:03 pacemaker-controld error: Result of start operation for db on alpha: Timed Out after 3s`)
  expect(await firstLines(log)).toMatch(/start of db on alpha timed out/)
})
