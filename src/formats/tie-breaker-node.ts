import type { NodeId } from '../core/machine.ts'
import type { Options } from './options.ts'
import type { Report } from './report.ts'
import { shown } from './value-kinds.ts'

/** `lowest`, `highest`, or the ids that corosync finds, the preferred one first. */
type TieBreakerNode = 'lowest' | 'highest' | readonly NodeId[]

/**
 * Combines `auto_tie_breaker` and `auto_tie_breaker_node`. If the latter is not `lowest`, `highest` or a list of ids, corosync logs a
 * warning, turns the tie-breaker off, and starts.
 */
export function readTieBreaker(o: Options, report: Report): 'off' | TieBreakerNode {
  const isOn = o.flag('auto_tie_breaker') ?? false
  const text = o.text('auto_tie_breaker_node')
  const span = o.span('auto_tie_breaker_node')
  if (text === undefined || span === undefined) return isOn ? 'lowest' : 'off'
  if (!isOn) {
    report.warn('CF020', span, 'auto_tie_breaker_node has no effect without auto_tie_breaker: 1')
    return 'off'
  }
  if (text === 'lowest' || text === 'highest') return text
  const { ids, rest } = tieBreakerIds(text)
  if (ids.length === 0) {
    const message = `auto_tie_breaker_node must be lowest, highest, or node ids, not ${shown(text)}: corosync turns auto_tie_breaker off`
    report.warn('CF011', span, message)
    return 'off'
  }
  if (rest !== '') {
    const message = `corosync reads auto_tie_breaker_node as ${ids.join(' ')} and stops at ${shown(rest)}`
    report.warn('CF011', span, message, 'separate the ids with spaces only')
  }
  return ids
}

/** Reads numbers as repeated calls of strtol do, until one is 0 or missing. Each is truncated to 32 bits. */
export function tieBreakerIds(text: string): { readonly ids: readonly NodeId[]; readonly rest: string } {
  const ids: NodeId[] = []
  let rest = text
  for (;;) {
    const [read, digits] = /^[ \t\v\f\r]*([+-]?[0-9]+)/.exec(rest) ?? []
    const number = digits === undefined ? 0n : within64(BigInt(digits))
    const id = Number(BigInt.asUintN(32, number))
    // corosync decides whether there is a list from the first number, truncated to 32 bits.
    if (read === undefined || number === 0n || (ids.length === 0 && id === 0)) return { ids, rest: rest.trim() }
    // No node has the id 0.
    if (id !== 0) ids.push(id)
    rest = rest.slice(read.length)
  }
}

function within64(number: bigint): bigint {
  const [least, most] = [-(2n ** 63n), 2n ** 63n - 1n]
  return number < least ? least : number > most ? most : number
}
