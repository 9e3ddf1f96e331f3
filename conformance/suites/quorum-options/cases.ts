/** A `quorum` section for a cluster of `nodes` nodes, with their `quorum_votes` if the file sets them. */
export interface Case {
  readonly nodes: number
  readonly quorum: readonly string[]
  readonly votes?: readonly string[]
  /** Options of the `totem` section, whose effective values are compared as well. */
  readonly totem?: readonly string[]
}

const tieBreaker = (value: string): Case => ({
  nodes: 4,
  quorum: ['auto_tie_breaker: 1', `auto_tie_breaker_node: ${value}`],
})
const device = (...lines: readonly string[]): Case => ({
  nodes: 2,
  quorum: ['device {', ...lines, '}'],
})

/** Ways in which a user might write each value. Muster must interpret each as corosync does. */
export const cases: readonly Case[] = [
  { nodes: 3, quorum: [] },
  ...['0', '1', '3', '+5', '0007', '00000000000000000005', '-1', '600', '4294967296', '0x3', '3 votes', ''].map(
    value => ({ nodes: 3, quorum: [`expected_votes: ${value}`] }),
  ),
  ...['two_node', 'wait_for_all', 'last_man_standing', 'auto_tie_breaker', 'allow_downscale'].flatMap(name =>
    ['1', '0', '2', '255', '256', 'yes', '-0'].map(value => ({ nodes: 2, quorum: [`${name}: ${value}`] })),
  ),
  { nodes: 2, quorum: ['expected_votes_tracking: 1'] },
  ...[
    'lowest',
    'highest',
    'Lowest',
    '2',
    '2 4',
    '2,4',
    '2, 4',
    '2\t4',
    '4 2;1',
    '2 0 4',
    '0 2',
    '-1 2',
    '2x',
    'node2',
  ].map(tieBreaker),
  ...['4294967298', '4294967296 2', '1 4294967296 2', '99999999999999999999 2', '3 # the good one'].map(tieBreaker),
  { nodes: 4, quorum: ['auto_tie_breaker_node: 2'] },
  { nodes: 2, quorum: ['two_node: 1', 'auto_tie_breaker: 1', 'auto_tie_breaker_node: none'] },
  ...['0', '1', '4294967295', '4294967296', '10s'].map(value => ({
    nodes: 3,
    quorum: ['last_man_standing: 1', `last_man_standing_window: ${value}`],
  })),
  ...['2', '0', '-1', '1.5', '03'].map(value => ({ nodes: 2, quorum: [], votes: [value, '1'] })),
  { nodes: 2, quorum: ['votes: 7'] },
  { nodes: 2, quorum: ['cancel_wait_for_all: 1', 'wait_for_all: 1'] },
  { nodes: 2, quorum: ['cancel_wait_for_all: please'] },
  device('model: net'),
  device('model: net', 'votes: 1'),
  device('model: net', 'votes: 0', 'timeout: 0', 'sync_timeout: 4294967295'),
  device('model: anything at all', 'votes: one'),
  device('votes: 1'),
  device('model:', 'votes: 1'),
  { nodes: 2, quorum: ['device {', 'model: net', 'master_wins: 2', '}', 'wait_for_all: 1'] },
  { nodes: 3, quorum: ['expected_votes: 5', 'expected_votes: 3'] },
  { nodes: 3, quorum: ['provider: corosync_votequorum'] },
  ...[
    [],
    ['token: 0', 'consensus: 0', 'join: 0', 'merge: 0', 'hold: 0', 'token_retransmit: 0'],
    ['window_size: 0', 'max_messages: 0', 'miss_count_const: 0', 'fail_recv_const: 0', 'seqno_unchanged_const: 0'],
    ['token: 1001', 'token_coefficient: 33', 'token_retransmits_before_loss_const: 10'],
    ['token: 700', 'token: 900', 'token_coefficient: 0', 'token_retransmit: 111'],
    ['token_retransmits_before_loss_const: 0', 'consensus: 9000', 'hold: 50'],
  ].map(totem => ({ nodes: 5, quorum: [], totem })),
]

/** Describes a case in one line. */
export function nameOf({ nodes, quorum, votes, totem = [] }: Case): string {
  const given = [...totem, ...quorum, ...(votes ? [`quorum_votes: ${votes.join(' and ')}`] : [])]
  return `${nodes} nodes, ${given.join(' ') || 'no option'}`
}
