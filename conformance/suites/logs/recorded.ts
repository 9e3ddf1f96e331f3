import type { NodeId } from '../../../src/core/machine.ts'
import type { Random } from '../../../src/core/random.ts'
import type { LogText } from '../../../src/diagnose/lines.ts'
import { type LogLine, logLine } from '../../../src/formats/corosync-log.ts'
import { nodesOf } from '../../checker/logs/signals.ts'
import type { NodeLogs } from '../../checker/logs/source.ts'

/** The logs of one run, line by line. */
export interface Recorded {
  readonly logs: ReadonlyMap<NodeId, readonly string[]>
  /** Quorum follows from the votes alone, since no special quorum option is set. */
  readonly plain: boolean
}

/** A parsed corosync line; `line` counts from 0. */
export interface NodeLine extends LogLine {
  readonly node: NodeId
  readonly line: number
}

/** Logs with one injected fault. */
export interface Mutated {
  readonly logs: ReadonlyMap<NodeId, readonly string[]>
  /** The lines that reveal the fault, counted from 1. The checker must reject at one of them. */
  readonly shown: readonly { readonly node: NodeId; readonly line: number }[]
}

/** Injects one fault at a random position. Returns `undefined` if the mutation applies nowhere in the logs. */
export type Mutation = (recorded: Recorded, random: Random) => Mutated | undefined

/** Returns the lines of all nodes whose message matches the pattern, in the order of each log. */
export function linesMatching({ logs }: Pick<Recorded, 'logs'>, pattern: RegExp): NodeLine[] {
  return [...logs].flatMap(([node, lines]) =>
    lines.flatMap((text, line) => {
      const found = logLine(text)
      return found && pattern.test(found.said) ? [{ ...found, node, line }] : []
    }),
  )
}

/** Returns the logs with the messages of some lines replaced; `null` deletes a line. */
export function changed(
  { logs }: Recorded,
  messages: readonly (readonly [NodeLine, string | null])[],
): ReadonlyMap<NodeId, readonly string[]> {
  return new Map(
    [...logs].map(([node, lines]) => {
      const mine = new Map(messages.flatMap(([one, said]) => (one.node === node ? [[one.line, { one, said }]] : [])))
      const after = lines.flatMap((text, line) => {
        const found = mine.get(line)
        if (!found) return [text]
        return found.said === null ? [] : [text.slice(0, found.one.column - 1) + found.said]
      })
      return [node, after]
    }),
  )
}

/** Removes the lines that corosync logs only with `debug`. */
export function withoutDebug(logs: ReadonlyMap<NodeId, readonly string[]>): ReadonlyMap<NodeId, readonly string[]> {
  return new Map([...logs].map(([node, lines]) => [node, lines.filter(line => !/ corosync (debug|trace) /.test(line))]))
}

/** Converts the logs to syslog format, with timestamps in whole seconds. */
export function asSyslog(logs: ReadonlyMap<NodeId, readonly string[]>): ReadonlyMap<NodeId, readonly string[]> {
  const convert = (line: string) =>
    line.replace(/^(\w+ +\d+ [\d:]+)\.\d+ \[(\d+)\] (\S+) corosync \w+ +/, '$1 $3 corosync[$2]:   ')
  return new Map([...logs].map(([node, lines]) => [node, lines.map(convert)]))
}

export function asNodeLogs(name: string, logs: ReadonlyMap<NodeId, readonly string[]>): NodeLogs[] {
  return [...logs].map(([node, lines]) => ({ node, texts: [textOf(`${name}/n${node}`, lines)] }))
}

/** Streams the lines as a file would be read, in chunks that do not end at line boundaries. */
export function textOf(file: string, lines: readonly string[], size = 65_536): LogText {
  return {
    file,
    async *pieces() {
      const bytes = Buffer.from(lines.map(line => `${line}\n`).join(''), 'latin1')
      for (let from = 0; from < bytes.length; from += size) yield bytes.subarray(from, from + size)
    },
  }
}

export function listIn(said: string): number[] {
  return nodesOf(said.slice(said.indexOf(':') + 1)) ?? []
}
