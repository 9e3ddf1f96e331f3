import type { ConfSection } from '../../formats/conf-tree.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { Edit } from '../corosync/edit.ts'

/** A valid corosync.conf, with its lines. */
export interface Lines {
  readonly conf: CorosyncConf
  readonly lines: readonly string[]
}

export function joined(edits: readonly Edit[]): Edit {
  return { without: edits.flatMap(one => one.without), insert: edits.flatMap(one => one.insert) }
}

/** Deletes a section, and the blank line before it. */
export function withoutSection({ lines }: Lines, { nameSpan, lastLine = 0 }: ConfSection): Edit {
  const first = nameSpan.line - (lines[nameSpan.line - 2]?.trim() === '' ? 1 : 0)
  return { without: Array.from({ length: lastLine - first + 1 }, (_, i) => first + i), insert: [] }
}

export function nextVersion(source: Lines): Edit[] {
  return replaced(source, 'totem.config_version', version => String(BigInt(version) + 1n))
}

/** The highest id that a removed node or satellite of this section has had, or 0. */
export function highestRemoved({ conf, lines }: Lines, section: string): number {
  const span = conf.spans.get(`${section}.highest_nodeid`)
  return span ? Number(/\d+/.exec(lines[span.line - 1] ?? '')?.[0] ?? 0) : 0
}

/** Records the id of a `removed` entry in its section, unless an id that remains or is recorded is higher. */
export function retiring(
  source: Lines,
  section: ConfSection,
  removed: ConfSection,
  id: number,
  remaining: readonly number[],
): Edit[] {
  if (id < Math.max(highestRemoved(source, section.name), ...remaining)) return []
  const path = `${section.name}.highest_nodeid`
  if (source.conf.spans.has(path)) return replaced(source, path, () => String(id))
  return [inserted(source, section.nameSpan.line, [`${indentOf(source, removed.nameSpan.line)}highest_nodeid: ${id}`])]
}

/** Changes the number that is in effect for a key, if the file has that key. */
export function replaced({ conf, lines }: Lines, path: string, change: (digits: string) => string): Edit[] {
  const span = conf.spans.get(path)
  if (!span) return []
  const line = (lines[span.line - 1] ?? '').replace(/\d+/, change)
  return [{ without: [span.line], insert: [{ after: span.line, line }] }]
}

/** The new lines end as the line before them does. */
export function inserted({ lines }: Lines, after: number, added: readonly string[]): Edit {
  const end = lines[after - 1]?.endsWith('\r') ? '\r' : ''
  return { without: [], insert: added.map(line => ({ after, line: `${line}${end}` })) }
}

export function indentOf({ lines }: Lines, line: number): string {
  return /^[ \t]*/.exec(lines[line - 1] ?? '')?.[0] ?? ''
}
