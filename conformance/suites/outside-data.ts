import { existsSync } from 'node:fs'
import path from 'node:path'

/** A set of other people's data, which the repository may not contain. */
interface OutsideSet {
  readonly name: string
  /** The folder or file that shows that the set was supplied. */
  readonly entry: string
  /** These suites are skipped without the set. */
  readonly neededBy: readonly string[]
  /** These suites run fewer scenarios without the set. */
  readonly extends: readonly string[]
}

const sets: readonly OutsideSet[] = [
  {
    name: "Pacemaker's scheduler tests",
    entry: 'pacemaker-scheduler',
    neededBy: ['policy', 'pacemaker-outputs'],
    extends: ['cib-schema', 'cib-round-trip'],
  },
  {
    name: 'published CIBs',
    entry: 'cibs-as-published',
    neededBy: ['cib-texts'],
    extends: ['survival', 'cib-schema', 'cib-round-trip'],
  },
  { name: 'posted logs', entry: 'logs-as-posted', neededBy: ['posted-logs'], extends: [] },
  { name: 'damaged captures', entry: 'logs-as-posted/small', neededBy: [], extends: ['wire', 'captures', 'explain'] },
  { name: 'published corosync.conf files', entry: 'confs-as-published', neededBy: [], extends: ['corosync-conf'] },
  { name: 'published booth.conf files', entry: 'booth-conf/published', neededBy: [], extends: ['booth-conf'] },
  { name: 'cases after guides', entry: 'incidents/k1.crm', neededBy: [], extends: ['incidents'] },
  { name: "cases after other projects' tests", entry: 'incidents-3/e1.xml', neededBy: [], extends: ['incidents'] },
]

export interface MissingData {
  readonly name: string
  /** It says how to supply the data. */
  readonly reason: string
  /** Whether the suite cannot run at all. */
  readonly isNeeded: boolean
}

/** The sets that a suite reads and that the outside folder lacks. `.ci/run` finds them in a report by the words "outside data". */
export function missingData(suite: string, outside: string | undefined): readonly MissingData[] {
  return sets
    .filter(set => [...set.neededBy, ...set.extends].includes(suite))
    .filter(({ entry }) => outside === undefined || !existsSync(path.join(outside, entry)))
    .map(({ name, entry, neededBy }) => ({
      name,
      reason: `they are outside data. Supply DIR/${entry} with --corpus DIR or MUSTER_CORPUS: see conformance/corpus/README.md`,
      isNeeded: neededBy.includes(suite),
    }))
}
