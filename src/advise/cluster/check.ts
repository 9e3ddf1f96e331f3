/*
 * Checks that the files of one cluster (CIB, corosync.conf and sbd's settings) are consistent with each other. `quorum`
 * compares quorum options with fencing, and the node lists. `sbd` compares timeouts and devices. The comparisons are static.
 */

import type { Verdict } from '../../explore/results/report.ts'
import { type Colours, wrapped } from '../../report/check-text.ts'
import { bySeverity } from '../../report/severity.ts'
import type { CibCheck } from '../cib/check.ts'
import { type Accepted, withAccepted } from '../corosync/accepted.ts'
import type { CheckedConf } from '../corosync/summary.ts'
import { type Cluster, type ClusterCib, fencingOf, type Mismatch } from './cluster.ts'
import { isPair, nameMismatches, quorumMismatches } from './quorum.ts'
import { hasDisk, sbdGaps, sbdMismatches } from './sbd.ts'

/** Whether the files of a cluster fit each other. */
interface ClusterCheck {
  readonly files: readonly string[]
  /** The verdict, which includes those of the individual files. */
  readonly verdict: Verdict
  readonly findings: readonly Mismatch[]
  /** The lines that could not be parsed, and the settings that could not be compared. */
  readonly reasons: readonly string[]
}

/** `verdicts` are those of the individual files. */
export function checkCluster(
  files: readonly string[],
  cluster: Cluster,
  verdicts: readonly Verdict[],
  accepted?: Accepted,
): ClusterCheck {
  const { cib, conf, sbd } = cluster
  const all = [
    ...sbdMismatches(cluster),
    ...(cib && conf ? [...quorumMismatches(conf, cib, hasDisk(cluster)), ...nameMismatches(conf, cib)] : []),
  ]
  const findings = [...new Map(all.map(one => [one.meaning, one])).values()]
    .sort((a, b) => bySeverity({ ...a, schedule: [] }, { ...b, schedule: [] }))
    .map(one => {
      const reason = accepted?.reasons.get(one.property)?.reason
      return reason === undefined ? one : { ...one, accepted: reason }
    })
  const unread = sbd.flatMap(({ file, unread: lines }) =>
    lines.slice(0, 5).map(line => `${file}:${line} could not be parsed`),
  )
  const own = findings.some(one => one.severity !== 'note' && one.accepted === undefined)
    ? 'violated'
    : unread.length > 0
      ? 'incomplete'
      : 'holds'
  const verdict = (['violated', 'incomplete', 'vacuous'] as const).find(one => one === own || verdicts.includes(one))
  return { files, verdict: verdict ?? 'holds', findings, reasons: [...unread, ...sbdGaps(cluster)] }
}

/** Accepts the finding `oneQuorate` if the CIB can fence both nodes. With two_node, both sides of a split are quorate by design. */
export function withFencing(checked: CheckedConf, cib: ClusterCib, { findings }: CibCheck): CheckedConf {
  const fails = findings.some(one => one.property === 'fenced' || one.property === 'runsOnce')
  if (!isPair(checked.conf) || fencingOf(cib) !== 'device' || fails) return checked
  if (!checked.check.findings.some(one => one.property === 'oneQuorate' && one.accepted === undefined)) return checked
  const reason = `two_node relies on fencing, and ${cib.file} can fence both nodes`
  return {
    ...checked,
    check: withAccepted(checked.check, { file: cib.file, reasons: new Map([['oneQuorate', { reason, line: 1 }]]) }),
  }
}

export function clusterText({ files, verdict, findings, reasons }: ClusterCheck, ink: Colours): string {
  const mark = verdict === 'holds' ? ink.good(verdict) : ink.bad(verdict)
  const lines = findings.flatMap(({ severity, property, places, meaning, remedy, accepted }) => {
    if (accepted !== undefined) return wrapped(`  accepted ${property}: ${accepted}`, 4)
    const at =
      places.length === 0
        ? ''
        : ` (${places
            .slice(0, 4)
            .map(one => `${one.file}:${one.line}`)
            .join(', ')})`
    const shown = severity === 'error' ? ink.bad(severity) : ink.bold(severity)
    return [
      ...wrapped(`  ${shown} ${property}${at}: ${meaning}`, 4),
      ...wrapped(`    Remedy: ${remedy}`, 6).map(ink.dim),
    ]
  })
  return `${[
    `${ink.bold(files.join(' + '))}  ${mark}  ${ink.dim('as one cluster')}`,
    ...(lines.length > 0 ? lines : ['  no setting that was compared contradicts another']),
    ...reasons.flatMap(one => wrapped(`  note: ${one}`, 4)),
  ].join('\n')}\n`
}
