import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Rename } from '../reduce/renaming.ts'
import type { Sites } from '../state/sites.ts'
import { NotSymmetric } from './payloads.ts'

/**
 * The only supported use of the order of ids: a machine assigns the `min` or `max` of a set of nodes to one field. In
 * this folder, a node comes "first" if `op` prefers it.
 */
export interface IdOrderUse {
  readonly op: 'min' | 'max'
  readonly machine: string
  readonly field: string
}

/**
 * Thrown when a step chooses a node by its id while the leader of the ring is undecided. Callers catch it and repeat
 * the step for each possible leader.
 */
export class OrderUndecided extends NotSymmetric {
  constructor() {
    super('a node is chosen by an undetermined order')
  }
}

/** Returns the result of `compute`, or `undefined` if it throws `OrderUndecided`. */
export function ifOrderDecided<T>(compute: () => T): T | undefined {
  try {
    return compute()
  } catch (error) {
    if (error instanceof OrderUndecided) return undefined
    throw error
  }
}

/** Records the nodes that steps choose by id, by watching the assignments to the field of `IdOrderUse`. */
export class IdChoices {
  #chosen: NodeId[] = []
  readonly #idOrderUse: IdOrderUse | undefined
  readonly #sites = new Set<number>()

  constructor(machines: Iterable<AnyMachine>, idOrderUse: IdOrderUse | undefined) {
    this.#idOrderUse = idOrderUse
    for (const { name, sites } of machines)
      if (name === idOrderUse?.machine)
        for (const [i, { kind, field }] of sites.entries())
          if (kind === 'assign' && field === idOrderUse.field) this.#sites.add(i)
  }

  /** Wraps the callback that machines call at each site (a condition or an assignment), so that it also records the choices. */
  intercept(sites: Sites): Sites {
    const { machine: chooser } = this.#idOrderUse ?? {}
    if (chooser === undefined) return sites
    return (machine, site, held, value) => {
      if (machine === chooser && this.#sites.has(site)) this.#chosen.push(value as NodeId)
      sites(machine, site, held, value)
    }
  }

  /** Returns the nodes that were chosen since the last call. */
  take(): readonly NodeId[] {
    const chosen = this.#chosen
    if (chosen.length > 0) this.#chosen = []
    return chosen
  }
}

/**
 * Splits each bucket into the nodes that an input names and the others. A step cannot distinguish the nodes of one such
 * cell, except by their ids.
 */
export function cellsOf(
  buckets: readonly (readonly number[])[],
  isNamed: (node: number) => boolean,
): readonly (readonly number[])[] {
  return buckets.flatMap(bucket =>
    [bucket.filter(node => isNamed(node)), bucket.filter(node => !isNamed(node))].filter(cell => cell.length > 0),
  )
}

/** Returns a renaming of ids under which the nodes come in the order of these cells. */
export function renamingBy(cells: readonly (readonly number[])[], op: IdOrderUse['op']): Rename {
  const nodes = cells.flat()
  const ids = new Map(nodes.map((node, i) => [node + 1, op === 'min' ? i + 1 : nodes.length - i]))
  return id => ids.get(id) ?? id
}

const maxCells = 7

/** Returns all permutations of the cells. Throws `NotSymmetric` if there are too many. */
export function permutationsOf<T>(cells: readonly T[]): T[][] {
  if (cells.length > maxCells) throw new NotSymmetric('too many orders of nodes')
  if (cells.length < 2) return [[...cells]]
  return cells.flatMap((cell, i) => permutationsOf(cells.toSpliced(i, 1)).map(rest => [cell, ...rest]))
}
