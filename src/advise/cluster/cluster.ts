import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { readMs } from '../../formats/cib/data-types.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { Given, SbdFile } from '../../formats/sbd.ts'
import type { Severity } from '../../lang/tree.ts'
import { devicesOf } from '../../policy/devices.ts'
import { knownAgent } from '../../policy/known-agents.ts'
import type { Subject } from '../cib/subject.ts'

/** The files of one cluster. Any of them may be missing. */
export interface Cluster {
  readonly cib: ClusterCib | undefined
  readonly conf: CorosyncConf | undefined
  readonly sbd: readonly SbdFile[]
}

export interface ClusterCib {
  readonly file: string
  readonly subject: Subject
  /** False for an excerpt whose nodes were assumed. */
  readonly listsNodes: boolean
}

type FileLine = Pick<Given<unknown>, 'file' | 'line'>

/** Settings that do not fit each other. */
export interface Mismatch {
  readonly property: 'timeoutsFit' | 'quorumFitsFencing' | 'sbdFits' | 'sameCluster'
  readonly severity: Severity
  readonly meaning: string
  readonly remedy: string
  readonly places: readonly FileLine[]
  /** The user's reason for accepting the finding, which then does not count for the verdict. */
  readonly accepted?: string
}

export function mismatch(
  severity: Severity,
  property: Mismatch['property'],
  places: readonly (FileLine | undefined)[],
  meaning: string,
  remedy: string,
): Mismatch {
  return {
    property,
    severity,
    meaning,
    remedy,
    places: places.flatMap(one => (one ? { file: one.file, line: one.line } : [])),
  }
}

/** How the CIB fences a node: by a device, by its watchdog alone, or not at all. */
export function fencingOf(cib: ClusterCib): 'device' | 'watchdog' | 'none' {
  const { document, input } = cib.subject
  if (!optionsOf(input.cib).fencing) return 'none'
  const devices = devicesOf(document.root, input)
  if (devices.some(one => !knownAgent(one.type).fencing && one.type !== 'fence_unknown')) return 'device'
  return secondsOf(cib, 'watchdog-timeout')?.value ? 'watchdog' : 'none'
}

export function propertyOf({ file, subject }: ClusterCib, name: string): Given<string> | undefined {
  const setting = subject.options.get(name)
  return setting && { ...setting, file }
}

/** The value in seconds of `fencing-NAME` (Pacemaker 3), or else of `stonith-NAME`. */
export function secondsOf(cib: ClusterCib, name: string): Given<number> | undefined {
  const given = propertyOf(cib, `fencing-${name}`) ?? propertyOf(cib, `stonith-${name}`)
  const ms = given ? readMs(given.value.replace(/^-/, '')) : null
  return given && ms !== null ? { ...given, value: (given.value.startsWith('-') ? -ms : ms) / 1000 } : undefined
}

/** The location of the first of these keys that the file sets. */
export function lineIn({ file, spans }: CorosyncConf, ...paths: readonly string[]): FileLine | undefined {
  const span = paths.map(one => spans.get(one)).find(one => one !== undefined)
  return span && { file, line: span.line }
}
