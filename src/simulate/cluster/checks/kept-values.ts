/* Checks the second guarantee by content: an acknowledged value stays in the CIB until a client changes it. */

import type { Request } from '../../../runtime/protocol/request.ts'
import { decrypted } from '../../../trace/encrypted.ts'
import { replicatorAt } from '../daemon-state.ts'
import { type Machine, type Site, violate, type World } from '../world.ts'

/** The requests that may remove any value. */
const replacing = ['resources-configure', 'cib-rollback', 'cib-patch', 'cib-replace', 'tool']

/** The unique text that a request adds to the CIB, if there is one. */
function valueIn(body: Request): string | undefined {
  return body.do === 'resources-edit' && body.action === 'property' ? Object.keys(body.values ?? {})[0] : undefined
}

export function watchKeptValues(world: World, areOwed: (site: Site) => boolean): void {
  const books = new Map(world.sites.map(site => [site, { owed: new Set<string>(), begun: 0, open: 0 }]))

  function check(machine: Machine): void {
    const { site } = machine
    const owed = site && areOwed(site) ? books.get(site)?.owed : undefined
    const source = owed?.size ? replicatorAt(machine)?.loaded.at(0)?.cluster.source : undefined
    const text = source === undefined ? undefined : decrypted(source)
    for (const value of owed ?? [])
      if (text?.includes(`"${value}"`) === false)
        violate(world, 'valueKept', `${machine.name} acts on a CIB without the acknowledged ${value}`)
  }

  world.observers.push({
    requested: ({ site }, unit, body, answer) => {
      const book = site && unit === 'node' ? books.get(site) : undefined
      if (!book || 'dryRun' in body) return
      const value = valueIn(body)
      const { begun, open } = book
      if (replacing.includes(body.do)) {
        book.owed.clear()
        Object.assign(book, { begun: begun + 1, open: open + 1 })
        void answer.catch(() => undefined).then(() => book.open--)
      } else if (value !== undefined && open === 0)
        answer.then(
          () => book.begun === begun && book.owed.add(value),
          () => undefined,
        )
    },
    handlerFor: ({ machine }, kind) =>
      kind === 'InForce' || kind === 'Reconfigured' ? () => check(machine) : undefined,
  })
}
