import { type Dirent, existsSync, readdirSync } from 'node:fs'
import path from 'node:path'

/** The kinds of file that Muster reads from a crm_report, `crm report` or sosreport. */
export type SupportKind = 'log' | 'status' | 'possible-status' | 'cib' | 'corosync' | 'sbd'

const rotated = String.raw`(?:[.-]\d[\d-]*)?(?:\.(?:gz|bz2|xz|zstd?|lz4))?`
/** The node name with which operators often prefix the logs that they collect. */
const ofNode = String.raw`[\w.-]{1,80}[_.-]`
const logs = String.raw`${ofNode}(?:pacemaker|corosync)\.log|(?:pacemaker|muster|corosync|journal(?:_\w+)?|sbd|booth|corosync-q\w+|daemon|kern)\.log|messages|syslog|(?:ha|cluster)-log\.txt`

const kinds: readonly (readonly [SupportKind, RegExp])[] = [
  [
    'log',
    new RegExp(
      `^(?:${logs})(?:${rotated}|\\.extract\\.txt)$|^journalctl_--no-pager(?:_--boot(?:_-1)?|_--unit_(?:pacemaker|corosync|sbd|pve-)[\\w-]*)?$`,
    ),
  ],
  [
    'status',
    /^(?:crm_mon(?:\.txt|_-1.*)|pcs_(?:quorum_)?status(?:_--full)?|crm_status|pvecm_status|corosync-quorumtool_-s|corosync-cfgtool_-s)$/,
  ],
  // Any program may have written a file of this name, so it bears on no verdict.
  ['possible-status', /^(?:(?:pcs|crm|muster)[_-])?status\.txt$/],
  ['cib', /^cib\.xml(?:\.live)?$/],
  ['corosync', /^corosync\.conf$/],
  ['sbd', /^sbd$/],
]

/** Classifies a file by its path in the report. Logrotate settings, programs and container logs with the same names are excluded. */
export function supportKind(name: string): SupportKind | undefined {
  const parts = name.split(/[\\/]/)
  const kind = kinds.find(([, pattern]) => pattern.test(parts.at(-1) ?? ''))?.[0]
  const folder = parts.at(-2) ?? ''
  return /\.d$|^(?:s?bin|bundles)$/.test(folder) ||
    parts.includes('bundles') ||
    (kind === 'log' && /^(?:sysconfig|default)$/.test(folder))
    ? undefined
    : kind
}

/** Whether a folder is the top of an unpacked report, or that of one node in it. */
export function isReport(folder: string): boolean {
  const signs = ['analysis.txt', 'description.txt', 'members.txt', 'sysinfo.txt', 'sos_commands']
  return signs.some(name => existsSync(path.join(folder, name)))
}

const mostCollected = 64

/**
 * Finds the logs and outputs that a person has collected in a folder or its subfolders under names of their own. A report has too many
 * other files for that.
 */
export function collectedIn(folder: string): string[] {
  const top = entriesOf(folder)
  if (top.length > mostCollected) return []
  const all = [...top, ...top.filter(one => one.isDirectory()).flatMap(one => entriesOf(path.join(folder, one.name)))]
  const isCollected = (name: string) =>
    /^\w[\w.-]*\.(?:log|txt)$/.test(name) || (/dmesg|drbd|status|syslog/i.test(name) && /^[\w-]+$/.test(name))
  const files = all.filter(one => one.isFile() && isCollected(one.name) && !supportKind(one.name))
  return all.length > mostCollected ? [] : files.map(one => path.join(one.parentPath, one.name)).sort()
}

/** A folder that cannot be read is reported when it is searched for logs. */
function entriesOf(folder: string): Dirent[] {
  try {
    return isReport(folder) ? [] : readdirSync(folder, { withFileTypes: true })
  } catch {
    return []
  }
}
