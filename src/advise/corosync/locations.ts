import type { Span } from '../../core/diagnostic.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'

const device = 'device.model'

/** By property, the options of the section `quorum` that can cause its violation, the likeliest first. */
const causes: Readonly<Record<string, readonly string[]>> = {
  oneQuorate: ['two_node', 'auto_tie_breaker', 'last_man_standing', 'wait_for_all', 'expected_votes'],
  agreed: ['auto_tie_breaker', 'wait_for_all', 'allow_downscale', 'expected_votes'],
  wholeRecovers: ['expected_votes', device],
  majorityRecovers: ['wait_for_all', 'auto_tie_breaker', 'two_node'],
  acts: ['expected_votes'],
  waited: ['wait_for_all', 'expected_votes', device],
  inReach: ['expected_votes', device],
  oneLoss: ['two_node'],
  twoNodeForTwo: ['two_node'],
  twoNodeOn: ['two_node', 'auto_tie_breaker'],
  tieBreakerOn: ['auto_tie_breaker', 'wait_for_all'],
  lastManOn: ['last_man_standing'],
  expectedAll: ['expected_votes', device],
  fencingNeeded: ['auto_tie_breaker', 'two_node'],
  supported: ['allow_downscale'],
  refused: ['auto_tie_breaker', 'two_node', 'last_man_standing', 'allow_downscale', 'expected_votes', device],
}
const causesWithDevice: typeof causes = {
  ...causes,
  oneQuorate: ['expected_votes'],
  agreed: ['expected_votes', 'wait_for_all'],
  oneLoss: ['expected_votes', device],
  reachAlike: [device],
  leansOnDevice: [device],
  wholeWithoutDevice: ['wait_for_all', device],
}

/** The location of a finding: the first of its causes that the file sets, or else the quorum section or the nodelist. */
export function spanOf(property: string, { spans }: CorosyncConf): Span {
  const options = (spans.has(`quorum.${device}`) ? causesWithDevice : causes)[property] ?? []
  const keys = [...options.map(one => `quorum.${one}`), 'quorum.provider', 'quorum', 'nodelist.node.0.ring0_addr']
  return keys.map(key => spans.get(key)).find(Boolean) ?? { start: 0, end: 0, line: 1, column: 1 }
}
