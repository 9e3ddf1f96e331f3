import type { NodeId } from '../core/machine.ts'
import { SortedSet, type Value } from '../core/value.ts'
import { reachableStatements } from './interpret/walk.ts'
import type { TExpr, TMachine } from './typed.ts'

/** The possible receivers of each kind of message. */
export type PossibleSends = ReadonlyMap<string, ReadonlySet<NodeId> | 'any'>

/**
 * Over-approximates the messages that a machine in a phase can send until it restarts. Every handler of every reachable phase counts.
 * Receivers are known only where a `send` names a setting of the configuration.
 */
export function maySend(
  machine: TMachine,
  config: Readonly<Record<string, Value>>,
  phase: string | undefined,
): PossibleSends {
  const reached = new Set([phase])
  const found = new Map<string, Set<NodeId> | 'any'>()
  for (const at of reached)
    for (const handler of machine.handlers) {
      if (handler.input === 'start' || (at !== undefined && !handler.phases.includes(at))) continue
      for (const stmt of reachableStatements(handler.body)) {
        if (stmt.kind === 'become') reached.add(stmt.phase)
        if (stmt.kind === 'send') addSend(found, stmt.message, nodesOf(stmt.to, config))
      }
    }
  return found
}

function addSend(found: Map<string, Set<NodeId> | 'any'>, message: TExpr, to: ReadonlySet<NodeId> | undefined): void {
  const kinds = message.kind === 'record' ? [message.shape.name] : ['*']
  for (const kind of kinds) {
    const known = found.get(kind)
    if (to === undefined || known === 'any') found.set(kind, 'any')
    else found.set(kind, new Set([...(known ?? []), ...to]))
  }
}

function nodesOf(to: TExpr, config: Readonly<Record<string, Value>>): ReadonlySet<NodeId> | undefined {
  if (to.kind !== 'config') return undefined
  const value = config[to.name]
  if (value instanceof SortedSet) return new Set(value.items as readonly NodeId[])
  return typeof value === 'number' ? new Set([value]) : undefined
}
