import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Rename } from '../reduce/renaming.ts'
import type { Sites } from '../state/sites.ts'
import { NotSymmetric } from './payloads.ts'

/** The one thing that machines do with the order of ids: in one field the first of several is put down, to be compared. */
export interface IdOrderUse {
  readonly op: 'min' | 'max'
  readonly machine: string
  readonly field: string
}

/** What is chosen depends on an order of nodes that nobody decided yet. */
export class OrderUndecided extends NotSymmetric {
  constructor() {
    super('a node is chosen by an undetermined order')
  }
}

/** What is made, unless that is `Unordered`. */
export function ifOrderDecided<T>(compute: () => T): T | undefined {
  try {
    return compute()
  } catch (error) {
    if (error instanceof OrderUndecided) return undefined
    throw error
  }
}

/** The nodes that were chosen by their ids, while steps run. */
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

  /** Told of all sites, and passes them on. */
  intercept(sites: Sites): Sites {
    const { machine: chooser } = this.#idOrderUse ?? {}
    if (chooser === undefined) return sites
    return (machine, site, held, value) => {
      if (machine === chooser && this.#sites.has(site)) this.#chosen.push(value as NodeId)
      sites(machine, site, held, value)
    }
  }

  /** Those since it was asked last. */
  take(): readonly NodeId[] {
    const chosen = this.#chosen
    if (chosen.length > 0) this.#chosen = []
    return chosen
  }
}

/** The nodes (indices) in parts that nothing tells apart: by what is said of them, and whether an input means them. */
export function cellsOf(
  buckets: readonly (readonly number[])[],
  isNamed: (node: number) => boolean,
): readonly (readonly number[])[] {
  return buckets.flatMap(bucket =>
    [bucket.filter(node => isNamed(node)), bucket.filter(node => !isNamed(node))].filter(cell => cell.length > 0),
  )
}

/** Names by which the nodes come in the order of these cells. */
export function renamingBy(cells: readonly (readonly number[])[], op: IdOrderUse['op']): Rename {
  const nodes = cells.flat()
  const ids = new Map(nodes.map((node, i) => [node + 1, op === 'min' ? i + 1 : nodes.length - i]))
  return id => ids.get(id) ?? id
}

const maxCells = 7

/** All orders of cells. Throws `NotAlike` where they are too many. */
export function permutationsOf<T>(cells: readonly T[]): T[][] {
  if (cells.length > maxCells) throw new NotSymmetric('too many orders of nodes')
  if (cells.length < 2) return [[...cells]]
  return cells.flatMap((cell, i) => permutationsOf(cells.toSpliced(i, 1)).map(rest => [cell, ...rest]))
}
