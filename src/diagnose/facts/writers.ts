import type { NodeId } from '../../core/machine.ts'
import { commonFolder } from '../../report/lanes.ts'
import { groupedBy } from '../grouped.ts'
import { describe } from './describe.ts'
import { type Fact, isMarker, minute, second, unnamedHost, unnamedProgram, upAgain } from './fact.ts'

/** What the survey has found out about the node whose corosync wrote lines of one file under one host name. */
export interface Writer {
  readonly file: string
  readonly host: string | undefined
  /** The node's id, if its lines identify it. */
  readonly id: NodeId | undefined
  /** The times of its first and last line. */
  readonly from: number
  readonly until: number
}

/** Names the writer of the lines of a file that have no host of their own, and adds the id of each writer as a fact. */
export function withWriters(facts: readonly Fact[], writers: readonly Writer[]): Fact[] {
  const [first] = facts
  const own = writers.filter(({ file }) => file === first?.told.file)
  const [only, another] = new Set(facts.map(({ host }) => host).filter(host => host !== unnamedHost))
  const names = new Map(own.map(one => [one.host ?? unnamedHost, nameOf(one, writers)]))
  // Agents write to pacemaker.log without a host, and a poster may remove it from some lines.
  if (only && !another && !only.startsWith('the node of ')) names.set(unnamedHost, names.get(only) ?? only)
  const renamed = facts.map(one => {
    // A line without a program may have a host in a form that is not known.
    const host = one.program === unnamedProgram ? one.host : (names.get(one.host) ?? one.host)
    return { ...one, host, node: one.node === one.host ? host : one.node }
  })
  const ids = own.flatMap(({ host = unnamedHost, id }): Fact[] => {
    if (!first || id === undefined) return []
    const node = names.get(host) ?? host
    return [
      {
        kind: 'node-id',
        node,
        host: node,
        value: `${id}`,
        program: 'corosync',
        told: first.told,
        at: first.at,
        order: 0,
      },
    ]
  })
  return [...ids, ...renamed]
}

/** A host name that two nodes use at once, such as `localhost`, identifies neither. */
function nameOf(writer: Writer, all: readonly Writer[]): string {
  const { file, host, id, from, until } = writer
  const namesakes = all.filter(one => one.host === host && one.file !== file && (id === undefined || one.id !== id))
  const ids = [writer, ...namesakes].filter(one => one.from <= until && from <= one.until).map(one => one.id)
  // A log without an id is of the only node with its host name, unless that name is the default of every host.
  const distinct = new Set(ids.filter(one => one !== undefined || host?.startsWith('localhost')))
  if (host !== undefined && distinct.size <= 1) return host
  return id !== undefined ? `node ${id}` : namesakes.length > 0 ? `the node of ${file}` : unnamedHost
}

const mostCompared = 64

/** Names the hosts that call themselves `localhost`, or whose kernel names none, after their files, if those are of different nodes. */
export function withoutNamesakes(facts: readonly Fact[]): readonly Fact[] {
  const isLocal = ({ host }: Fact) => /^localhost(?:\.|$)/.test(host)
  const isOfDmesg = ({ host, program }: Fact) => host === unnamedHost && program === 'kernel'
  return namedAfterFiles(namedAfterFiles(namedAfterLostNodes(facts, isLocal), isLocal), isOfDmesg)
}

/** Gives an anonymous log to the lost node that its path names, or that was fenced just before its boot. */
function namedAfterLostNodes(facts: readonly Fact[], isAnonymous: (fact: Fact) => boolean): readonly Fact[] {
  const losses = groupedBy(
    facts.filter(({ kind }) => /^(?:node-lost|fence-wanted|fenced)$/.test(kind)),
    ({ node }) => node,
  )
  const files = groupedBy(facts.filter(isAnonymous), ({ told }) => told.file)
  const common = commonFolder([...new Set(facts.map(({ told }) => told.file))])
  const delimited = (text: string) => `/${text.replace(/[._-]/g, '/')}/`
  const hosts = new Map<string, string>()
  const logged = new Set(facts.map(({ host }) => host))
  for (const [file, own] of [...files].slice(0, mostCompared)) {
    const others = [...losses].filter(([, reports]) => reports.every(({ told }) => told.file !== file))
    const pauses = pausesIn(own)
    const isDownFor = ({ kind, at }: Fact) =>
      kind === 'fenced' && pauses.some(([from, until]) => from <= at && at < until && until < at + longestBoot)
    const byPath = others.filter(([node]) => delimited(file.slice(common.length)).includes(delimited(node)))
    const [named, another] =
      byPath.length > 0 ? byPath : others.filter(([node, reports]) => !logged.has(node) && reports.some(isDownFor))
    if (named && !another) hosts.set(file, named[0])
  }
  return facts.map(one => {
    const host = isAnonymous(one) && hosts.get(one.told.file)
    return host ? { ...one, host, node: one.node === one.host ? host : one.node } : one
  })
}

const longestBoot = 15 * minute

/** The times between each boot in a log and the line before it. */
function pausesIn(facts: readonly Fact[]): (readonly [from: number, until: number])[] {
  return facts.flatMap((one, i) => (one.kind === 'boot' ? [[facts[i - 1]?.at ?? one.at, upAgain(one)] as const] : []))
}

function namedAfterFiles(facts: readonly Fact[], isAnonymous: (fact: Fact) => boolean): readonly Fact[] {
  const byFile = groupedBy(facts.filter(isAnonymous), ({ told }) => told.file)
  const files = [...byFile.keys()]
  const hasFolders = new Set(files.map(file => file.replace(/.*\//, ''))).size < files.length
  const logs = hasFolders ? [] : [...byFile.values()].slice(0, mostCompared).map(summaryOf)
  if (!hasFolders && !logs.some((one, i) => logs.slice(i + 1).some(other => areOfTwoHosts(one, other)))) return facts
  const common = commonFolder(files)
  return facts.map(one => {
    if (!isAnonymous(one)) return one
    // The first folder in which the paths differ is that of the node.
    const host = `the node of ${one.told.file.slice(common.length).replace(/\/.*/, '')}`
    return { ...one, host, node: one.node === one.host ? host : one.node }
  })
}

/** The facts of a file without their times, and the span of time in which each program wrote to it. */
interface Summary {
  readonly said: ReadonlySet<string>
  readonly spans: ReadonlyMap<string, readonly [from: number, until: number]>
}

function summaryOf(facts: readonly Fact[]): Summary {
  const stated = facts.filter(one => !isMarker(one))
  const said = new Set(
    stated.map(one => `${one.told.time === undefined || Math.floor(one.at / second)} ${describe(one)}`),
  )
  const writers = new Set(stated.map(({ program }) => program))
  const spans = [...groupedBy(facts, ({ program }) => program)].flatMap(([program, all]) => {
    const times = all.flatMap(({ told }) => told.at ?? []).sort((a, b) => a - b)
    return writers.has(program) ? [[program, [times[0] ?? -Infinity, times.at(-1) ?? Infinity]] as const] : []
  })
  return { said, spans: new Map(spans) }
}

/** Two logs of one host have common lines where they cover the same program and time. */
function areOfTwoHosts(a: Summary, b: Summary): boolean {
  const overlap = [...a.spans].some(([program, [from, until]]) => {
    const other = b.spans.get(program)
    return other !== undefined && from < other[1] && other[0] < until
  })
  return overlap && ![...a.said].some(one => b.said.has(one))
}
