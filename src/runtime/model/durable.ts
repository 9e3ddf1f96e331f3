import type { Node } from '../../core/stack.ts'
import { openStore, type Store, type Stored } from '../host/store.ts'

/** Converts the durable state of an earlier spec, as JSON by machine and field, to that of the current spec. */
export type Migrate = (kept: Stored) => Stored

/** Opens the store of a user's model. A stored field that is no longer declared durable is refused, because it would be lost. */
export function openDurable(folder: string, { stack, self }: Node, migrate: Migrate = kept => kept): Store {
  const durable = stack.machines.flatMap(({ name, state }) =>
    state.filter(field => field.durable).map(field => `${name}.${field.name}`),
  )
  return openStore(folder, stack, self, {
    adapt: stored => {
      const kept = migrate(stored)
      const lost = Object.entries(kept)
        .flatMap(([machine, fields]) => Object.keys(fields).map(field => `${machine}.${field}`))
        .find(field => !durable.includes(field))
      return lost === undefined ? kept : `${lost} is in the stored state, but no longer declared durable`
    },
  })
}
