import { statementsIn } from './interpret/walk.ts'
import type { TMachine } from './typed.ts'

export function assertsOf(monitors: readonly TMachine[]): string[] {
  return monitors.flatMap(one =>
    [...one.handlers, ...one.routines].flatMap(({ body }) =>
      [...statementsIn(body)].flatMap(stmt => (stmt.kind === 'assert' ? [stmt.name] : [])),
    ),
  )
}
