import { statSync } from 'node:fs'
import path from 'node:path'
import type { NodeId } from '../../../src/core/machine.ts'
import type { Header } from '../../../src/trace/format.ts'
import { type Line, readTrace } from '../../../src/trace/read.ts'
import { parseSegmentName, segmentsOver, type Window } from '../../../src/trace/segments.ts'

/** Files that follow one another. */
interface Sequence {
  readonly files: readonly string[]
  /** These describe its first header and event. */
  readonly node: NodeId | undefined
  readonly incarnation: number
  readonly time: number
}

/** Groups files by the node with which they begin, and sorts each group. Segments of a store outside the window are left out. */
export function chainsOf(files: readonly string[], window: Window = {}): string[][] {
  const stores = new Map<string, string[]>()
  for (const file of files.filter(parseSegmentName).sort()) append(stores, path.dirname(file), [file])
  const sequences = [
    ...files.filter(file => !parseSegmentName(file)).map(file => [file]),
    ...[...stores.values()].flatMap(all => (isOneRecording(all) ? [segmentsOver(all, window)] : all.map(one => [one]))),
  ].map(sequenceOf)
  const chains = new Map<NodeId | Sequence, string[]>()
  for (const one of sequences.sort((a, b) => a.time - b.time || a.incarnation - b.incarnation))
    append(chains, one.node ?? one, one.files)
  return [...chains.values()].map(interleaved)
}

/** A floating ticket member has a store on each of its hosts. Within one store, numbers are more reliable than times. */
function interleaved(chain: string[]): string[] {
  if (!chain.every(parseSegmentName) || new Set(chain.map(file => path.dirname(file))).size < 2) return chain
  const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0
  // Of two copies of a segment, the later is the longer.
  const bySize = chain.toSorted((a, b) => sizeOf(a) - sizeOf(b))
  const longest = new Map(bySize.map(file => [path.basename(file), file]))
  return chain
    .filter(file => longest.get(path.basename(file)) === file)
    .sort((a, b) => (parseSegmentName(a)?.time ?? 0) - (parseSegmentName(b)?.time ?? 0))
}

export function* linesOf(files: readonly string[]): Generator<Line> {
  for (const file of files) yield* readTrace(file)
}

export function firstHeaderOf(files: readonly string[]): Header | undefined {
  const [first] = linesOf(files)
  return first?.kind === 'header' ? first.header : undefined
}

/** Segments of several nodes that were copied into one folder repeat or skip numbers. */
function isOneRecording(segments: readonly string[]): boolean {
  const numbers = segments.map(file => parseSegmentName(file)?.number ?? 0)
  return numbers.every((number, i) => i === 0 || number === (numbers[i - 1] as number) + 1)
}

function sequenceOf(files: readonly string[]): Sequence {
  const [first, second] = linesOf(files)
  const header = first?.kind === 'header' ? first.header : undefined
  const time = second?.kind === 'event' ? second.event.time : second?.kind === 'header' ? 0 : Number.MAX_VALUE
  return { files, node: header?.node, incarnation: header?.incarnation ?? 0, time }
}

function append<Key>(groups: Map<Key, string[]>, name: Key, files: readonly string[]): void {
  const group = groups.get(name) ?? []
  groups.set(name, group)
  for (const file of files) group.push(file)
}
