import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Diagnosis } from '../diagnosis.ts'
import { pictureOf } from '../report/picture.ts'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed } from '../testing/diagnosed.ts'

/** Logs by host; a line begins with its time of day. */
function incident(logs: Readonly<Record<string, string>>): Promise<Diagnosis> {
  return diagnosed(
    Object.entries(logs).map(([host, text]) =>
      text.trim().replace(/^ *(\S+) (?=\[)/gm, `Jan 02 $1 ${host} corosync[7]:   `),
    ),
  )
}
const meaning = async (logs: Readonly<Record<string, string>>) => (await incident(logs)).answers.map(one => one.text)

const together = `
  10:00:00 [QUORUM] Sync members[3]: 1 2 3
  10:00:00 [QUORUM] Sync joined[2]: 2 3
  10:00:00 [TOTEM ] A new membership (1.9) was formed. Members joined: 2 3
  10:00:00 [QUORUM] This node is within the primary component and will provide service.
  10:00:00 [QUORUM] Members[3]: 1 2 3
  10:00:00 [MAIN  ] Completed service synchronization, ready to provide service.`
const without3 = `
  10:05:05 [QUORUM] Sync members[2]: 1 2
  10:05:05 [QUORUM] Sync left[1]: 3
  10:05:05 [TOTEM ] A new membership (1.d) was formed. Members left: 3
  10:05:05 [TOTEM ] Failed to receive the leave message. failed: 3
  10:05:05 [QUORUM] Members[2]: 1 2
  10:05:05 [MAIN  ] Completed service synchronization, ready to provide service.`
const late = `
  10:05:01 [TOTEM ] Token has not been received in 2250 ms
  10:05:02 [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus.`
const linkDown = `
  10:05:00 [KNET  ] link: host: 3 link: 0 is down
  10:05:00 [KNET  ] host: host: 3 has no active links`

describe('what happened to a cluster', () => {
  test('is told with its cause, what to look at, and the lines that say so', async () => {
    expect(reportDiagnosis(await incident({ alpha: together + linkDown + late + without3 }), false)).toBe(
      `What:  Jan 02 10:05:05  alpha lost contact with node 3. 2 of 3 nodes remained, and no loss of quorum is logged. (line 13)
Why:   The link to node 3 went down 1 s before the token was missed: the network to it failed, or the host or daemon there. (lines 7, 9)
Over:  No recognised line shows node 3 joining after that. (line 13)
Do:    Read the log of node 3 around 10:05:00: it shows whether the network or the host failed. Only link 0 is logged: a second one on another network (\`ring1_addr\`) survives the failure of one.
Also:  No other incident was recognised. \`muster explain --verbose\` shows all.

  trigger   10:05:00  link 0 from alpha to node 3 went down (line 7)
  trigger   10:05:01  alpha had no token for 2250 ms (line 9)
  trigger   10:05:05  alpha saw node 3 leave the cluster (line 13)

`,
    )
  })

  test.each<readonly [string, string, RegExp]>([
    [
      'load',
      `${together}\n10:05:01 [MAIN  ] Corosync main process was not scheduled for 4100.5 ms (threshold is 2400.0 ms). Consider token timeout increase.${late}${without3}`,
      /alpha was not scheduled for 4101 ms.*not to the network/,
    ],
    [
      'an administrator',
      `${together}\n10:05:01 [CFG   ] Node 3 was shut down by sysadmin${without3.replace(/.*Failed.*\n/, '')}`,
      /^Node 3 was shut down by an administrator/,
    ],
    ['a stop', together + without3.replace(/.*Failed.*\n/, ''), /^Node 3 left the cluster.* stopped in an orderly way/],
    ['nothing that the log has', together + without3, /No leave message came from node 3/],
    [
      'a daemon that hangs, since links stay up',
      `${together}\n10:01:00 [KNET  ] rx: host: 3 link: 0 is up${late}${without3}`,
      /a hung host or daemon/,
    ],
    [
      'the machine or its network, where there are no link messages',
      together + late + without3,
      /line shows whether the network or the host/,
    ],
    [
      'a link that the ring was faster to miss',
      `${together}\n10:01:00 [KNET  ] rx: host: 3 link: 0 is up${late}${without3}${linkDown.replaceAll('10:05:00', '10:05:06')}`,
      /link to node 3 went down right after/,
    ],
  ])('a node that left, by %s', async (_, log, expected) => {
    expect((await meaning({ alpha: log }))[0]).toMatch(expected)
  })

  test('packets that never get through, and those that are only late', async () => {
    const list = '10:01:00 [TOTEM ] Retransmit List: 6724'
    expect(
      await meaning({ alpha: `${together}\n${`${list}\n`.repeat(3)}10:01:05 [TOTEM ] FAILED TO RECEIVE` }),
    ).toEqual([expect.stringMatching(/Packet 6724 did not get through.*MTU/)])
    expect(await meaning({ alpha: `${together}\n${list}` })).toEqual([
      expect.stringContaining('harmless by themselves'),
    ])
  })

  test('a daemon that does not start says why', async () => {
    const log = `10:00:00 [MAIN  ] parse error in config: No valid name found for local host
      10:00:00 [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1445.`
    expect(await meaning({ alpha: log })).toEqual([
      expect.stringMatching(/^corosync on alpha exited with status 8.*No valid name found for local host/),
    ])
  })

  test('what is told of a ring is not taken for the next one, whatever comes in between', async () => {
    const late = '10:00:00 [TOTEM ] Retransmit List: 3'
    const log = together.replace('10:00:00 [QUORUM] This', `${late}\n10:00:00 [QUORUM] This`)
    const { events } = await incident({ alpha: log + without3 })
    expect(events.flatMap(({ members, quorate }) => (members ? [[members.length, quorate]] : []))).toEqual([
      [3, true],
      [2, undefined],
    ])
  })

  test('rings that the log does not have are told by their numbers', async () => {
    const again = together.replaceAll('10:00:00', '10:02:00').replace('(1.9)', '(1.1f9)').replace('[MAIN', '[SERV')
    expect(
      await meaning({ alpha: `${together}\n10:01:00 [TOTEM ] A processor failed, forming new configuration.${again}` }),
    ).toContainEqual(expect.stringContaining('about 124 rings'))
  })

  describe('with the logs of several nodes', () => {
    const of3 = together.replace('Sync joined[2]: 2 3', 'Sync joined[2]: 1 2').replace('joined: 2 3', 'joined: 1 2')
    const alone = `
      10:05:04 [QUORUM] Sync members[1]: 3
      10:05:04 [QUORUM] Sync left[2]: 1 2
      10:05:04 [TOTEM ] A new membership (3.d) was formed. Members left: 1 2
      10:05:04 [TOTEM ] Failed to receive the leave message. failed: 1 2
      10:05:04 [QUORUM] This node is within the non-primary component and will NOT provide any services.
      10:05:04 [QUORUM] Members[1]: 3`
    test('a split is told from a machine that died', async () => {
      expect(await meaning({ alpha: together + late + without3, gamma: of3 + late + alone })).toEqual([
        expect.stringMatching(/^gamma lost quorum.* with alpha and node 2. The nodes were partitioned/),
      ])
      const anew = '\n10:07:00 [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n10:07:01 [QUORUM] Members[1]: 3'
      expect(await meaning({ alpha: together + late + without3, gamma: of3 + anew })).toEqual([
        expect.stringContaining('The log of gamma breaks off'),
      ])
      expect(await meaning({ alpha: together + late + without3, gamma: of3 })).toEqual([
        expect.stringContaining('The log of gamma breaks off'),
      ])
    })
    test('their clocks do not matter', async () => {
      const hourLater = (of3 + late + alone).replaceAll('10:0', '11:0')
      const { events } = await incident({ alpha: together + late + without3, gamma: hourLater })
      expect(events[0]).toMatchObject({ by: [1, 3], members: [1, 2, 3], quorate: true })
      expect(events.filter(one => one.members).map(one => one.members)).toEqual([[1, 2, 3], [3], [1, 2]])
    })
    test('a picture has a lane for each node, and what each is', async () => {
      const { nodes, steps } = pictureOf(
        'x',
        await incident({ alpha: together + late + without3, gamma: of3 + late + alone }),
      )
      expect(nodes).toEqual([1, 2, 3])
      expect(steps.flatMap(({ pictures }) => pictures).findLast(({ node }) => node === 2)?.phase).toBe('no quorum')
    })
  })

  test('a log of any lines tells something or nothing, and never fails', async () => {
    const real = (together + linkDown + late + without3).trim().split('\n')
    const line = fc.oneof(
      fc.constantFrom(...real),
      fc.string({ maxLength: 60 }),
      fc.constantFrom('...', '-- Reboot --', '\0'),
    )
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 40 }), async lines => {
        const one = await incident({ alpha: lines.join('\n') })
        expect(typeof reportDiagnosis(one, true)).toBe('string')
        pictureOf('x', one)
      }),
      { numRuns: 200 },
    )
  })
  test('a log as long as one likes takes bounded room', async () => {
    const rings = Array.from(
      { length: 9_000 },
      (_, i) => `10:00:00 [TOTEM ] A new membership (1.${(i * 4 + 9).toString(16)}) was formed. Members`,
    )
    const { events, dropped } = await incident({ alpha: rings.join('\n') })
    expect(events.length + dropped).toBe(9_000)
    expect(events.length).toBeLessThan(5_000)
  })
})

test.each([
  ['a list of members that is cut off', ['Members[12]: 1 2'], 'nodes 8 and 9 left'],
  ['one over two lines', ['Members[3]: 1 2', 'Members[3]: 3'], /nodes 1, 2 and 3 are members$/],
  ['a minority whose past is not told', ['Members[1]: 1'], /^nodes 8 and 9 left: node 1 is alone$/],
])('no more is told than the lines say: %s', async (_, lists, text) => {
  const lines = [
    '[TOTEM ] A new membership (1.d) was formed. Members left: 8 9',
    ...lists.map(one => `[QUORUM] ${one}`),
  ]
  const { events } = await incident({ alpha: lines.map(one => `10:00:00 ${one}`).join('\n') })
  expect(events[0]?.text).toEqual(typeof text === 'string' ? text : expect.stringMatching(text))
})
