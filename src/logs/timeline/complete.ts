import { type Entry, type EntryKind, unnamedHost } from './entry.ts'

/** Completes entries with details from other lines, and drops those that other lines show to be routine. */
export function completed(entries: readonly Entry[]): Entry[] {
  const named = entries.filter(({ kind, value }) => value && (kind === 'node-id' || kind === 'node-lost'))
  const names = new Map(named.map(({ value, node }) => [value, node]))
  // Outside syslog Muster's lines have the writer's node id, and so has Pacemaker's record of a change of the CIB.
  const nameOf = (node: string): string => {
    const id = /^(?:node |nodes-)(\d+)$/.exec(node)?.[1]
    return id === undefined ? node : (names.get(id) ?? `node ${id}`)
  }
  const all = withHosts(entries).flatMap((entry): Entry | Entry[] => {
    const one = { ...entry, host: nameOf(entry.host), node: nameOf(entry.node) }
    if (one.kind === 'failure-noted') return asFailure(one)
    // Only the node that has carried out a fencing logs it without a name.
    return one.program === 'muster' && one.kind === 'fenced' ? { ...one, by: one.by ?? one.host } : one
  })
  const byKind = new Map<EntryKind, Entry[]>()
  for (const one of all) if (!byKind.get(one.kind)?.push(one)) byKind.set(one.kind, [one])
  const near = (kind: EntryKind, { at }: Entry, from: number, until: number): Entry[] =>
    (byKind.get(kind) ?? []).filter(one => one.at >= at + from && one.at <= at + until)
  return all.flatMap((one): Entry | Entry[] => {
    const { kind, program, host, node, resource, action } = one
    // Agents print to standard error when they succeed, too.
    if (kind === 'agent-output')
      return near('operation-done', one, -1000, 2000).some(
        done => done.resource === resource && done.action === action && done.host === host,
      )
        ? []
        : one
    // Pacemaker also logs that it found no device when all have failed, and before it relies on the watchdog.
    if (kind === 'no-device')
      return [...near('device-failed', one, -30_000, 1000), ...near('fence-awaited', one, 0, 2000)].some(
        other => other.node === node,
      )
        ? []
        : one
    // The executor names no node, and the host's name need not be that of the node. The controller's result has it.
    if (/^(?:lrmd|pacemaker-execd)$/.test(program) && (kind === 'operation-timeout' || kind === 'operation-failed')) {
      const results = near(kind, one, 0, 2000).filter(
        other => other.program !== program && other.host === host && other.resource === resource,
      )
      const nodes = new Set(results.flatMap(other => (other.action === action ? other.node : [])))
      return nodes.size === 1 ? { ...one, node: [...nodes][0] ?? node } : one
    }
    // Pacemaker logs "Quorum lost" at each start without quorum.
    const [start] =
      kind === 'quorum-lost' ? near('pacemaker-started', one, -10_000, 0).filter(other => other.host === host) : []
    if (
      start &&
      !near('quorum-gained', one, start.at - one.at, 0).some(
        other => other.host === host && other.told.line < one.told.line,
      )
    )
      return { ...one, kind: 'inquorate' }
    if (kind !== 'quorum-lost' || program !== 'muster') return one
    // Muster logs that it is not quorate at each start.
    if (near('node-lost', one, -60_000, 0).some(lost => lost.host === host)) return one
    return near('quorum-gained', one, 0, 60_000).some(gained => gained.host === host)
      ? []
      : { ...one, kind: 'inquorate' }
  })
}

/** Agents write to pacemaker.log without a host. Their entries get the host of the file's other lines, if those agree. */
function withHosts(entries: readonly Entry[]): Entry[] {
  const hosts = new Map<string, string>()
  for (const { host, told } of entries)
    if (host !== unnamedHost) hosts.set(told.file, (hosts.get(told.file) ?? host) === host ? host : unnamedHost)
  return entries.map(one => {
    const host = one.kind === 'agent-error' && one.host === unnamedHost ? hosts.get(one.told.file) : undefined
    return host === undefined ? one : { ...one, host, node: one.node === unnamedHost ? host : one.node }
  })
}

const quarterHour = 900

/**
 * Every node logs the attribute `last-failure`, and again when it joins. It marks a new failure only if its value is the
 * time of the line, in any time zone.
 */
function asFailure({ when, ...entry }: Entry): Entry[] {
  const age = (((entry.at / 1000 - Number(when)) % quarterHour) + quarterHour) % quarterHour
  return age < 5 || age > quarterHour - 2 ? [{ ...entry, kind: 'operation-failed' }] : []
}
