import { readAnyCorosyncConf } from '../../formats/any-corosync-conf.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { deviceDecides } from './device-split.ts'
import { type Edit, edited, unifiedDiff } from './edit.ts'
import { type ExploreLimits, exploreConf } from './explore.ts'
import { sampleOf } from './sample.ts'
import type { CheckedConf } from './summary.ts'

/** The advice to add a quorum device. It is separate from `Fix` because the user has to install the device. */
interface DeviceAdvice {
  /** A unified diff. */
  readonly diff: string
  /** The errors and warnings that the device removes, and those found with it. */
  readonly gone: readonly string[]
  readonly left: readonly string[]
  /** The cluster size and the bound on faults with which the advice was checked. */
  readonly nodes: number
  readonly faults: number
}

/** Advice that goes beyond changing quorum options. */
export interface Recommended {
  /** Only fencing, which is configured in Pacemaker, protects the data when both nodes of a pair stay quorate. */
  readonly fencing?: true
  readonly device?: DeviceAdvice
}

export async function recommended(checked: CheckedConf, limits: Omit<ExploreLimits, 'faults'>): Promise<Recommended> {
  const device = await deviceFor(checked, limits)
  const isPair = checked.conf.quorum.twoNode && checked.check.findings.some(one => one.property === 'oneQuorate')
  return { ...(isPair && { fencing: true }), ...(device && { device }) }
}

/** The options to remove: they are incompatible with a device, or make the cluster wait for it and for every node. */
const conflictingOptions = [
  ...['two_node', 'wait_for_all', 'expected_votes', 'allow_downscale', 'last_man_standing', 'last_man_standing_window'],
  ...['auto_tie_breaker', 'auto_tie_breaker_node'],
]

const deviceSection = [
  ...['device {', '  model: net', '  votes: 1', '  net {', '    host: qnetd.example.org', '    algorithm: ffsplit'],
  ...['  }', '}'],
]

/**
 * Recommends a device for an even number of nodes with one vote each, if the check shows that it helps: exactly one half of an even
 * split keeps quorum, no earlier error or warning remains, and there is no new error.
 */
async function deviceFor(
  { check, conf, text }: CheckedConf,
  limits: Omit<ExploreLimits, 'faults'>,
): Promise<DeviceAdvice | undefined> {
  const { nodes, quorum, spans } = conf
  const isOdd = nodes.length % 2 === 1 || nodes.some(({ votes }) => votes !== 1)
  if (isOdd || quorum.device || !spans.has('quorum.provider') || limits.watch?.over()) return undefined
  const edit = editOf(conf, text)
  const withDevice = readAnyCorosyncConf(edited(text, edit), conf.file).conf
  if (!withDevice?.quorum.device || !(await deviceDecides(withDevice, limits))) return undefined
  const some = sampleOf(withDevice) ?? withDevice
  const faults = Math.min(check.faults, some.nodes.length > 2 ? 1 : 2)
  limits.watch?.tell(() => 'checking the same nodes with a quorum device')
  const { explored } = await exploreConf(some, { ...limits, faults })
  const [before, left] = [check.findings, explored.findings].map(findings =>
    findings.flatMap(one => (one.severity === 'note' ? [] : [one.property])),
  ) as [string[], string[]]
  const isKnown = !explored.stopped && explored.undecided.length === 0
  if (!isKnown || left.some(one => before.includes(one)) || explored.findings.some(one => one.severity === 'error'))
    return undefined
  return { diff: unifiedDiff(text, edit, conf.file), gone: before, left, nodes: some.nodes.length, faults }
}

/** Inserts the device section after the provider, with the same indentation. */
function editOf({ spans }: CorosyncConf, text: string): Edit {
  const line = spans.get('quorum.provider')?.line ?? 0
  const [indent = ''] = /^[ \t]*/.exec(text.split('\n')[line - 1] ?? '') ?? []
  return {
    without: conflictingOptions.flatMap(key => spans.get(`quorum.${key}`)?.line ?? []),
    insert: deviceSection.map(one => ({ after: line, line: `${indent}${one}` })),
  }
}
