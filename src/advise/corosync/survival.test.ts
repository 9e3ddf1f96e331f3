import { expect, test } from 'vitest'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { survivalOf } from './survival.ts'
import { survivalText } from './survival-text.ts'

async function told(nodes: number, options: string): Promise<string[]> {
  const list = Array.from({ length: nodes }, (_, i) => `node {\n nodeid: ${i + 1}\n ring0_addr: 127.0.0.${i + 1}\n}`)
  const text = `totem {\n version: 2\n}\nnodelist {\n${list.join('\n')}\n}\nquorum {\n provider: corosync_votequorum\n${options}\n}\n`
  const { conf, diagnostics } = readCorosyncConf(text, 'x.conf')
  const survival = conf && (await survivalOf(conf))
  if (!survival) throw new Error(diagnostics[0]?.message ?? 'nothing is said')
  return survivalText(survival)
}

test.each([
  [
    3,
    '',
    [
      'keeps quorum without any 1 of its 3 nodes; loses quorum when 2 are lost at once',
      'after an outage it gains quorum with any 2 of 3',
    ],
  ],
  [
    4,
    '',
    [
      'keeps quorum without any 1 of its 4 nodes; loses quorum when 2 are lost at once',
      'split 2|2: both lose quorum',
      'after an outage it gains quorum with any 3 of 4',
    ],
  ],
  [
    4,
    'auto_tie_breaker: 1',
    [
      'keeps quorum without any 1 of its 4 nodes; loses quorum when 3 are lost at once',
      'split 2|2: the side with node 1 keeps quorum',
      'after an outage it gains quorum with any 3 of 4',
    ],
  ],
  [
    2,
    'two_node: 1',
    [
      'keeps quorum without any 1 of its 2 nodes',
      'split 1|1: BOTH KEEP QUORUM (split brain), and only fencing protects the data',
      'after an outage it gains quorum with all 2 nodes',
    ],
  ],
  [
    4,
    'last_man_standing: 1\nwait_for_all: 1',
    [
      'keeps quorum without any 1 of its 4 nodes; loses quorum when 2 are lost at once; it survives the loss of 2 one at a time',
      'split 2|2: both lose quorum',
      'after an outage it gains quorum with all 4 nodes',
    ],
  ],
  [
    3,
    'expected_votes: 7',
    ['loses quorum when a node is lost', 'after an outage it does not gain quorum, even with all nodes'],
  ],
  [1, '', ['single node: quorate as long as it runs']],
])('%i nodes with "%s"', async (nodes, options, lines) => {
  expect(await told(nodes, options)).toEqual(lines)
})

test('a quorum device lets one half keep quorum', async () => {
  expect(
    await told(4, 'device {\n model: net\n votes: 1\n net {\n host: 127.0.0.9\n algorithm: ffsplit\n }\n }'),
  ).toEqual([
    'with the votes of the quorum device it keeps quorum without any 2 of its 4 nodes; loses quorum when 3 are lost at once',
    'split 2|2: one side keeps quorum',
    'after an outage it gains quorum with any 2 of 4',
  ])
})
