import type { Node } from '../../core/stack.ts'
import { openStore, type Store, type Stored } from '../host/store.ts'

/** Turns durable state as an earlier spec kept it into what the present one has: JSON by machine and field. */
export type Migrate = (kept: Stored) => Stored

/** Authors change their specs: a field that is on disk and no longer durable is refused too, since it would be lost. */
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
