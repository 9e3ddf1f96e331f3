import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { programLine } from '../../formats/program-line.ts'
import { reportDiagnosis } from '../report/text.ts'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

const incident = (...texts: readonly string[]) => diagnosed(texts)
const answer = async (...texts: readonly string[]) => (await answersTo(...texts))[0]

function recorded(scenario: string, files: RegExp): string[] {
  const folder = new URL(`../../../conformance/examples/incidents/${scenario}/`, import.meta.url)
  return readdirSync(folder)
    .filter(name => files.test(name))
    .map(name => readFileSync(new URL(name, folder), 'utf8'))
}

describe('logs of Pacemaker 2.1.5 show the fault that the lab injected', () => {
  test.each<readonly [string, RegExp, RegExp]>([
    [
      'power-loss',
      /./,
      /^op3 was fenced by op1. Because op1 lost contact with op3.* lost power.* vip and web were started on op2/,
    ],
    ['power-loss', /op1-pacemaker/, /^op3 was fenced by op1. Because op1 lost contact with op3.* Read the log of op3/],
    ['power-loss', /op2-/, /^op3 was fenced by op1. Most likely because op2 lost contact with op3/],
    ['hanging-stop', /./, /^op3 was fenced by op1. Because .*the stop of db on op3 timed out after 20 s/],
    ['hanging-stop', /op1-/, /^op3 was fenced by op1. Because .*the stop of db on op3 (?:had )?failed/],
    ['hanging-stop', /op2-/, /^op3 was fenced by op1. Most likely because .*the stop of db on op3 failed/],
    ['hanging-stop', /op3-/, /^op3 was to be fenced. Most likely because .*the stop of db on op3 timed out/],
  ])('%s, from %s', async (scenario, files, expected) => {
    expect(await answer(...recorded(scenario, files))).toMatch(expected)
  })
  test('a failed stop is one incident, and the network is not blamed', async () => {
    const { answers, causes, advice } = await incident(...recorded('hanging-stop', /./))
    expect(answers.filter(({ severity }) => severity === 'fault')).toHaveLength(1)
    expect(causes.map(({ text }) => text)).toContainEqual(expect.stringContaining('follows from its fencing'))
    expect(JSON.stringify([causes, advice])).not.toContain('network')
  })
  test('the chain has every stage, and the outage that the lab measured as 10.8 s', async () => {
    const { answers } = await incident(...recorded('power-loss', /./))
    const chain = answers[0]?.chain ?? []
    expect(answers.filter(({ severity }) => severity === 'fault')).toHaveLength(1)
    expect([...new Set(chain.map(({ role }) => role))]).toEqual([
      'trigger',
      'decision',
      'fencing',
      'recovery',
      'outage',
    ])
    expect(chain.at(-1)).toMatchObject({ text: expect.stringMatching(/^about 9 s/), inferred: true })
  })
})

const leaves = `
  01:04 corosync [KNET  ] link: host: 2 link: 0 is down
  01:04 corosync [KNET  ] host: host: 2 has no active links
  01:06 corosync [TOTEM ] A processor failed, forming new configuration.
  01:09 corosync [TOTEM ] A new membership (1.d) was formed. Members left: 2
  01:09 corosync [TOTEM ] Failed to receive the leave message. failed: 2
  01:09 corosync [QUORUM] Members[1]: 1`
const asked = `01:00 pacemaker-fenced notice: Client stonith_admin.41 wants to fence (off) beta using any device`
const fenced = `\n01:12 pacemaker-fenced notice: Operation 'off' targeting beta by alpha for stonith_admin.41@alpha: OK (Done)`

describe('cause and effect', () => {
  test('a link that drops after a fencing is not its cause', async () => {
    const { answers, causes, advice } = await incident(journal(asked + leaves + fenced))
    expect(answers[0]?.text).toBe('beta was fenced by alpha. stonith_admin asked for it.')
    expect(causes[0]?.text).toMatch(/follows from its fencing/)
    expect(JSON.stringify(advice)).not.toContain('network')
  })
  test.each([
    ['of another node', `${asked}${leaves}\n01:09 crmd notice: Node gamma state is now lost`],
    [
      'that failed',
      `${asked}\n01:01 crmd notice: Peer beta was not terminated (off) by alpha for x: Timer expired${leaves}`,
    ],
    ['that is an unfencing', asked.replace('(off)', '(on)') + leaves],
  ])('a fencing %s does not explain a lost link', async (_, log) => {
    expect((await incident(journal(log))).causes[0]?.text).toMatch(/^The link to \w+( 2)? went down/)
  })
  test('the outcome alone does not tell which came first', async () => {
    const log = `${leaves}\n01:12 crmd notice: Peer beta was terminated (reboot) by gamma on behalf of crmd.4: OK`
    expect(await answer(journal(log))).toMatch(/^beta was fenced by gamma. Muster recognises no cause/)
  })
  test('unfencing, probes and cancelled monitors are no incident', async () => {
    const log = `00:01 stonith-ng notice: Operation on of beta by beta for crmd.4@alpha.1f: OK
      00:02 crmd notice: Result of probe operation for web on alpha: 7 (not running)
      00:02 crmd notice: Operation web_monitor_0: not running (node=alpha, call=5, rc=7)
      00:03 crmd info: Result of monitor operation for web on alpha: Cancelled`
    expect((await incident(journal(log))).answers).toEqual([])
  })
})

test.each<readonly [string, RegExp]>([
  [
    'Jan 02 10:00:00 [12] alpha       crmd:    error: process_lrm_event:\tOperation web_monitor_5000: Timed Out (node=alpha, call=9)',
    /^The monitor of web on alpha failed with "Timed Out"/,
  ],
  [
    '2026-01-02T10:00:00.5+01:00 alpha pacemaker-controld[3]:  notice: Result of start operation for db on alpha: Error occurred (no disk)',
    /^The start of db on alpha failed with "Error occurred". The agent said "no disk"/,
  ],
  [
    `00:00 pacemaker-attrd notice: Setting pingd[alpha]: 1000 -> 0
     00:05 pacemaker-schedulerd notice: Actions: Move       vip     ( alpha -> beta )`,
    /^pingd of alpha was set to 0. Then the cluster decided to move vip from alpha to beta/,
  ],
  [
    `00:00 pve-ha-crm node 'beta': state changed from 'online' => 'unknown'
     01:00 pve-ha-crm node 'beta': state changed from 'unknown' => 'fence'
     02:00 pve-ha-crm fencing: acknowledged - got agent lock for node 'beta'
     02:00 pve-ha-crm recover service 'vm:100' from fenced node 'beta' to node 'alpha'
     02:09 pve-ha-lrm service status vm:100 started`,
    /^beta was fenced: its HA lock had expired, so it was down or its watchdog had reset it. Because alpha lost contact with beta.*vm:100 was started on alpha/,
  ],
  [
    `00:00 watchdog-mux client watchdog is about to expire
     00:04 watchdog-mux client watchdog was updated before expiring`,
    /Yes, as of 10:00:04: .* in time/,
  ],
  [
    `00:00 sbd warning: servant_md: Latency: 6s exceeded watchdog warning timeout 3s on disk /dev/sdc
     00:02 sbd emerg: do_exit: Rebooting system: reboot`,
    /^sbd began to reset alpha. Most likely because sbd's disk \/dev\/sdc was slow/,
  ],
  ['00:00 corosync-qdevice Connect timeout', /^alpha could not reach qnetd/],
  [
    `00:00 boothd-site [warning] db (Fllw/3/0): lost at 10.0.0.1
     00:01 boothd-site [info] db (Lead/4/9000): granted successfully here`,
    /^Ticket db was lost at 10.0.0.1.* Yes, as of 10:00:01: ticket db was granted to alpha/,
  ],
  [
    '00:00 kernel Out of memory: Killed process 4 (java)\n-- Reboot --',
    /^alpha rebooted. Muster recognises no orderly shutdown .* Possibly related: alpha ran out of memory/,
  ],
])('%s', async (log, expected) => {
  expect(await answer(journal(log))).toMatch(expected)
})

describe('logs as they are saved', () => {
  const lines = `${journal(asked + leaves + fenced)}\n`.split(/(?<=\n)/)
  const texts = async (...logs: readonly string[]) => (await incident(...logs)).events.map(({ text }) => text)
  test('overlapping excerpts tell each event once, in one file or two and in either order', async () => {
    const [early, late] = [lines.slice(0, 7).join(''), lines.slice(3).join('')]
    const whole = await texts(lines.join(''))
    expect(await texts(early, late)).toEqual(whole)
    expect(await texts(late, early)).toEqual(whole)
    expect(await texts(early + late)).toEqual(whole)
  })
  test('the line that follows the NUL bytes of a crash is read', async () => {
    const damaged = [...lines.slice(0, 4), '\0'.repeat(300), ...lines.slice(4)].join('')
    expect(await texts(damaged)).toEqual(expect.arrayContaining(await texts(lines.join(''))))
    expect(await texts(lines.join('').replace('Members left', 'Members\0 left'))).toEqual(await texts(lines.join('')))
  })
  test('any lines give a report without control characters', async () => {
    const real = recorded('power-loss', /op1-pacemaker/)
      .join('')
      .split('\n')
      .slice(-30)
    const line = fc.tuple(fc.constantFrom(...real, ...lines), fc.nat(200), fc.constantFrom('', '\u001b[2J', '\0', ')'))
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 25 }), async some => {
        const log = some.map(([text, at, more]) => text.slice(0, at) + more + text.slice(at)).join('\n')
        const report = reportDiagnosis(await incident(log), true)
        expect([report.includes('\u001b'), report.includes('undefined')]).toEqual([false, false])
      }),
      { numRuns: 60 },
    )
    await fc.assert(fc.property(fc.string(), text => programLine(`Jan 02 10:00:00 a b[1]: x${text}`)?.program === 'b'))
  })
})
