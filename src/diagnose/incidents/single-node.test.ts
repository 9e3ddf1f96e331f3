import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal, musterJournal } from '../testing/diagnosed.ts'

// Most users give the log of one node, which lacks what the others did.

const report = async (...logs) => reportDiagnosis(await diagnosed(logs), false)
const counted = (time, from, to) =>
  `${time} pacemaker-attrd notice: Setting last-failure-web#monitor_2000[beta]: ${from} -> ${1_767_348_000 + to}\n`
const failure = counted('00:00', '(unset)', 0)
const result = (time, action) =>
  `${time} pacemaker-controld notice: Result of ${action} operation for web on alpha: ok\n`
const lost = '00:40 pacemaker-controld notice: Node beta state is now lost\n'
const diff = (time, text) => `${time} pacemaker-based info: ${text}\n`
const record = "/cib/status/node_state[@id='2']/lrm[@id='2']/lrm_resources/lrm_resource[@id='web']"
const ban = '<rsc_location id="cli-ban-web-on-gamma" rsc="web" role="Started" node="gamma" score="-INFINITY"/>'
const fenced = `00:30 pacemaker-schedulerd warning: Cluster node beta will be fenced: peer is no longer part of the cluster
  00:30 pacemaker-schedulerd notice: Actions: Stop       web     (  beta )  due to node availability
  00:31 pacemaker-controld notice: Peer beta was terminated (reboot) by alpha on behalf of pacemaker-controld.7: OK\n`

test('a start after another event does not date the recovery from a failure elsewhere', async () => {
  const late = await report(journal(failure + lost + result('00:45', 'start')))
  const { answers } = await diagnosed([journal(failure + lost + result('00:45', 'start'))])
  const failed = answers.find(({ kind }) => kind === 'resource')
  expect(late).toContain('monitor of web on beta failed')
  expect(failed.text).toContain('A log that is missing may show an earlier recovery.')
  expect(failed.chain.map(({ role }) => role)).not.toContain('outage')
})

test('a start that waits only for a slow stop elsewhere does', async () => {
  const text = await report(journal(failure + result('00:45', 'start')))
  expect(text).toMatch(/Over: +Yes, as of 10:00:45: web was started on alpha\. \(/)
  expect(text).toMatch(/outage +about 45 s/)
})

test.each([
  [
    'each rise of a fail count is a new failure',
    failure + counted('00:20', '1767348000', 20) + counted('00:40', '1767348020', 40),
    /It failed again after its recoveries, last at 10:00:40/,
  ],
  [
    'a later record in the CIB has the reason of a failure elsewhere',
    `00:00 pacemaker-controld notice: Node beta state is now member | nodeid=2 previous=unknown\n${failure}${diff('00:00', `+  ${record}/lrm_rsc_op[@id='web_last_failure_0']:  @operation_key=web_monitor_2000, @operation=monitor, @exit-reason=no reply, twice, @call-id=40, @rc-code=1`)}`,
    /Why: +The agent said "no reply, twice"/,
  ],
  [
    'a record in the CIB shows a timeout elsewhere',
    diff(
      '00:00',
      `++ ${record}:  <lrm_rsc_op id="web_last_failure_0" operation_key="web_monitor_2000" exit-reason="Resource agent did not complete within 3s" on_node="beta" op-status="2"/>`,
    ) + failure,
    /monitor of web on beta timed out after 3 s/,
  ],
  [
    'a changed parameter precedes a failure, and its value is not shown',
    diff(
      '00:00',
      "+  /cib/configuration/resources/primitive[@id='web']/instance_attributes[@id='a']/nvpair[@id='p']:  @value=secret",
    ) + failure,
    /^(?![\s\S]*secret)[\s\S]*Before that, a parameter of web was changed/,
  ],
  [
    'a ban is told without the decision of the DC',
    diff('00:00', `++ /cib/configuration/constraints:  ${ban}`) + result('00:01', 'stop'),
    /cli-ban-web-on-gamma was created by a ban or move[\s\S]*crm_resource --clear/,
  ],
  [
    'a resource of a fenced node may have no other, because of a ban',
    diff('00:00', `++ /cib/configuration/constraints:  ${ban}`) + fenced,
    /Over: +No: the cluster chose no other node for web\. Possibly related: the constraint cli-ban-web-on-gamma/,
  ],
  [
    'a ban that was removed is no obstacle',
    diff('00:00', `++ /cib/configuration/constraints:  ${ban}`) +
      diff('00:05', "-- /cib/configuration/constraints/rsc_location[@id='cli-ban-web-on-gamma']") +
      fenced,
    /Over: +No: the cluster chose no other node for web\. No recognised/,
  ],
  [
    'the escapes of XML are not part of a reason',
    `00:00 pacemaker-schedulerd warning: Unexpected result (error: Couldn&apos;t bind) was recorded for start of web on beta at Jan  2 10:00:00 2026`,
    /The agent said "Couldn't bind"/,
  ],
  [
    "the reason of a timeout is not the agent's",
    `00:00 pacemaker-schedulerd warning: Unexpected result (error: Resource agent did not complete within 3s) was recorded for start of web on beta at Jan  2 10:00:00 2026`,
    /Pacemaker recorded "Resource agent did not complete within 3s"/,
  ],
  [
    'a loss is the likely cause of a fencing by the controller if no fail count has risen',
    `00:28 pacemaker-attrd notice: Node beta state is now lost
     00:31 pacemaker-controld notice: Peer beta was terminated (reboot) by gamma on behalf of pacemaker-controld.7@gamma: OK`,
    /Why: +Most likely because alpha lost contact with beta/,
  ],
  [
    'a ban that has had its effect does not explain the stop after a later command',
    `${diff('00:00', `++ /cib/configuration/constraints:  ${ban}`)}00:00 pacemaker-schedulerd notice: Actions: Move web ( gamma -> alpha )
     ${diff('00:04', '++   <nvpair id="disk-meta_attributes-target-role" name="target-role" value="Stopped"/>')}00:04 pacemaker-schedulerd notice: Actions: Stop web ( alpha ) due to node availability`,
    /Why: .*Before that, target-role of disk was set to Stopped/,
  ],
  [
    'a fencing waits while no resource is managed',
    `00:00 pacemaker-controld notice: Node beta state is now lost
     00:01 pacemaker-schedulerd notice: No fencing will be done until there are resources to manage\n${fenced}`,
    /The fencing had waited since 10:00:00, because no resource was managed/,
  ],
  [
    'a failback does not undo the end of a failover',
    `00:31 pacemaker-controld notice: Peer beta was terminated (reboot) by alpha on behalf of pacemaker-controld.7: OK
     ${result('00:31', 'promote')}00:35 pacemaker-controld notice: Node beta state is now member\n${result('00:37', 'demote')}`,
    /Over: +Yes, as of 10:00:31: web was promoted on alpha\. beta was back/,
  ],
  [
    'a node that has paused may be fenced without a line in its own log',
    '00:00 corosync [MAIN  ] Corosync main process was not scheduled for 9336.1 ms (threshold is 2920.0 ms). Consider token timeout increase.',
    /they may still have fenced it: its log ends within a minute/,
  ],
])('%s', async (_, log, expected) => {
  expect(await report(journal(log))).toMatch(expected)
})

test('a later move from the chosen node shows that a resource was started there', async () => {
  const text = await report(
    musterJournal(`00:00 n1 decided to fence n2: peer is no longer part of the cluster
      00:00 n1 decided to move db from n2 to n3: n2 is lost\n00:01 n1 n2 is fenced\n00:20 n1 n2 (node 2) has joined
      00:21 n1 decided to move db from n3 to n2: n2 wins by 2 to 1`),
  )
  expect(text).toMatch(/Over: +Yes, as of 10:00:20: n2 was back/)
})

test.each([
  [
    'a promotion after the loss of a node does not date the recovery from an earlier failure',
    `00:00 n1 on n2, monitor of db failed with 9 (promoted and failed)\n00:00 n1 decided to demote db:0 on n2\n00:01 n1 start of db done
     00:20 n1 n2 (node 2) has left\n00:20 n1 decided to promote db:1 on n1\n00:21 n1 promote of db done`,
  ],
  [
    'nor does a promotion after a cleanup, whatever was started with that',
    `00:00 n1 on n2, promote of db failed with 1 (error)\n00:01 n1 the fail count of db on n2 was cleared
     00:01 n1 decided to start db:1 on n1\n00:01 n1 start of db done\n00:20 n1 promote of db done`,
  ],
  [
    'nor does a start after a cleanup, whose probe only the failed node logs',
    `00:00 n1 on n2, monitor of db failed with 1 (error)\n00:02 n1 the fail count of db on n2 was cleared
     00:20 n1 decided to move db from n2 to n1: n2 is lost\n00:21 n1 start of db done`,
  ],
])('%s', async (_, log) => {
  const { answers } = await diagnosed([musterJournal(log)])
  expect(answers.find(({ kind }) => kind === 'resource').text).toContain('may show an earlier recovery')
})

const calculated = (time, number) =>
  `${time} pacemaker-schedulerd notice: Calculated transition ${number}, saving inputs in /var/lib/pacemaker/pengine/pe-input-${number}.bz2\n`

test.each([
  ['a move that was withdrawn does not prolong a recovery', calculated('00:01', 2), '10:00:02'],
  ['a move that every transition repeats does, since its stop may be slow', '', '10:00:31'],
])('%s', async (_, withdrawal, end) => {
  const move = 'pacemaker-schedulerd notice: Actions: Move ip ( alpha -> beta )'
  const text = await report(
    journal(`00:00 pacemaker-controld notice: Result of monitor operation for web on alpha: error\n00:00 ${move}
      ${calculated('00:00', 1)}${withdrawal}${result('00:02', 'start')}00:30 ${move}
      00:30 pacemaker-controld notice: Initiating start operation ip_start_0 on beta
      00:31 pacemaker-controld notice: Initiating monitor operation ip_monitor_1000 on beta`),
  )
  expect(text).toContain(`Yes, as of ${end}: web was started on alpha`)
})

test('what a fenced node starts after a later failure is no part of its return', async () => {
  const text = await report(
    musterJournal(`00:00 n1 stop of db failed with 1 (error)\n00:00 n1 decided to fence n1: db failed there
      00:10 n1 started for the 2nd time, on 10.0.0.1:5405\n00:12 n1 n1 (node 1) has joined\n00:12 n1 n2 (node 2) has joined
      00:12 n1 decided to start db on n1\n00:12 n1 start of db done
      00:17 n1 on n2, web does not run any more\n00:17 n1 decided to recover web from n2 to n1: it failed\n00:17 n1 start of web done`),
  )
  expect(text).toContain('Then db was started on n1.')
})

test('a monitor that fails on the chosen node shows an earlier start there, even if its recovery fails', async () => {
  const { answers } = await diagnosed([
    musterJournal(`00:00 n1 decided to move db from n2 to n3: location cli-ban-db-on-n2, left by a move or ban command, bans it
      00:30 n1 on n3, monitor of db failed with 1 (error)\n00:30 n1 decided to recover db on n3: it has failed
      00:30 n1 on n3, start of db failed with 5 (not installed)`),
  ])
  const move = answers.find(({ what }) => what[0].text.includes('decided to move db'))
  expect(move.over.map(({ text }) => text).join(' ')).not.toContain('not installed')
})

test('the first of two failures is told with its own result', async () => {
  const text = await report(
    musterJournal(`00:00 n1 on n2, monitor of ip failed with 1 (error)\n00:00 n1 decided to recover ip on n2: it has failed
      00:14 n1 on n2, ip does not run any more\n00:14 n1 decided to recover ip on n2: it has failed`),
  )
  expect(text).toContain(
    '10:00:00  The monitor of ip on n2 failed with "error". It failed again after its recovery, at 10:00:14.',
  )
})

test('a move that a second failure has replaced is not told as an effect', async () => {
  const text = await report(
    musterJournal(`00:00 n1 on n2, db does not run any more\n00:00 n1 decided to promote db:0 on n1
      00:00 n1 decided to move ip from n2 to n1: colocation c keeps it with db-clone, which is promoted on n1
      00:00 n1 promote of db failed with 1 (error)\n00:00 n1 decided to promote db:1 on n3\n00:00 n1 decided to start ip on n3`),
  )
  expect(text).toMatch(/^What: .* The cluster decided to promote db on n3\. \(/)
})

test('a decision before the last failure is not told as its sequel', async () => {
  const text = await report(
    musterJournal(`00:00 n1 start of web failed with 1 (error)\n00:00 n1 web has reached its migration threshold on n1
      00:00 n1 decided to move fs from n1 to n2: it follows web\n00:00 n1 on n2, start of web failed with 1 (error)
      00:00 n1 web has reached its migration threshold on n2`),
  )
  expect(text).toContain('Meanwhile the cluster decided to move fs')
})

test('a fencing that has failed names the resources that wait', async () => {
  const text = await report(
    journal(lost.replace('40', '30') + fenced.replace(/was terminated(.*)OK/, 'was not terminated$1Error')),
  )
  expect(text).toContain('Its resources (web) are not recovered until it is fenced')
})

test('an instance that moves while another takes its place is no incident', async () => {
  const move = `00:00 pacemaker-schedulerd notice: Actions: Move db:1 ( alpha -> beta )
    00:00 pacemaker-controld notice: Initiating start operation db_start_0 on beta
    00:01 pacemaker-controld notice: Initiating monitor operation db_monitor_1000 on beta\n`
  const replaced = '00:01 pacemaker-controld notice: Initiating start operation db_start_0 locally on alpha\n'
  const done = result('00:01', 'start').replace('web', 'db')
  expect(await report(journal(move))).toContain('The cluster decided to move db')
  expect(await report(journal(move + replaced + done))).toContain('nothing wrong')
})

test('a syslog shows that no resource was managed at last', async () => {
  const unmanaged = '00:10 pacemaker-schedulerd notice: No fencing will be done until there are resources to manage\n'
  expect(await report(journal(result('00:00', 'start') + unmanaged))).toContain('No resource was managed at 10:00:10')
  expect(await report(journal(unmanaged + result('00:20', 'start')))).not.toContain('No resource was managed')
})

test('the start of Pacemaker after a power loss is no sign that the host kept running', async () => {
  const victim = journal(`${result('00:20', 'start')}00:46 pacemakerd notice: Starting Pacemaker 2.1.5
    00:47 pacemaker-controld notice: Node alpha state is now member`)
    .replaceAll(' alpha pace', ' beta pace')
    .replace('on alpha', 'on beta')
  expect(await report(journal(lost), victim)).toContain('The log of beta breaks off before that')
})

test('a restart that was withdrawn after a cleanup does not prolong a recovery until the next move', async () => {
  const text = await report(
    journal(`00:00 pacemaker-controld notice: Result of monitor operation for web on alpha: error
      00:02 pacemaker-schedulerd notice: Actions: Restart ip ( alpha ) due to required web start
      00:02 pacemaker-schedulerd notice: Calculated transition 1\n00:02 pacemaker-schedulerd notice: Calculated transition 2
      ${result('00:02', 'start')}00:30 pacemaker-schedulerd notice: Actions: Move ip ( alpha -> beta )
      00:30 pacemaker-controld notice: Initiating start operation ip_start_0 on beta
      00:31 pacemaker-controld notice: Initiating monitor operation ip_monitor_1000 on beta`),
  )
  expect(text).toContain('Yes, as of 10:00:02: web was started on alpha.')
})

const timedOut =
  '00:03 pacemaker-schedulerd warning: Unexpected result (error: Resource agent did not complete within 3s) was recorded for start of web on beta at Jan 2 10:00:00 2026'

test('the time in the record of a timeout is its beginning', async () => {
  expect(await report(journal(timedOut))).toContain('had failed after its beginning at Jan 2 10:00:00')
})

test('a start that has timed out needs a cleanup, whatever there is to read', async () => {
  const text = await report(
    journal(`00:03 pacemaker-controld error: Result of start operation for web on alpha: Timed Out after 3s (Resource agent did not complete within 3s)
      00:03 pacemaker-execd warning: web_start_0[9] timed out after 3000ms`),
  )
  expect(text).toMatch(/Do: .*crm_resource --cleanup -r web/)
})

test('a transition without a saved input is not listed among the events', async () => {
  const text = await report(journal(`${fenced}00:30 pacemaker-schedulerd notice: Calculated transition 4`))
  expect(text).toContain('beta was fenced')
  expect(text).not.toContain('calculated a transition')
})

test('a failover is not dated by a later move of a resource whose first move was withdrawn', async () => {
  const move = 'pacemaker-schedulerd notice: Actions: Move ip ( alpha -> gamma )'
  const text = await report(
    journal(`${fenced.replace('Stop       web     (  beta )', 'Move web ( beta -> alpha )')}00:31 ${move}
      ${calculated('00:31', 1)}${calculated('00:32', 2)}${result('00:32', 'start')}01:30 ${move}
      01:30 pacemaker-controld notice: Initiating start operation ip_start_0 on gamma
      01:31 pacemaker-controld notice: Initiating monitor operation ip_monitor_1000 on gamma`),
  )
  expect(text).toContain('Yes, as of 10:00:32: web was started on alpha.')
})
