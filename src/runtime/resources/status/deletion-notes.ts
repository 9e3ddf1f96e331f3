import { type Cib, deletionsIn } from '../../../../gen/policy/cib.ts'
import { shellWord } from '../../../core/shell.ts'
import { abridgedList } from '../remote/dispatch.ts'
import type { ResourceStatus } from './status-resources.ts'

/** Names the deleted resources whose stop has failed, and the resources that wait for them. */
export function deletionNotes(cib: Cib, resources: readonly ResourceStatus[]): string[] {
  return resources
    .filter(one => one.removed && one.blocked)
    .map(({ name, on }) => {
      const waiting = deletionsIn(cib)
        .items.filter(one => one.operations.has(name))
        .flatMap(({ operations, created }) =>
          resources.filter(one =>
            one.on.length > 0 ? operations.has(one.name) && !one.blocked : created.has(one.name),
          ),
        )
        .map(one => one.name)
      const effect = waiting.length > 0 ? `, which holds up ${abridgedList(waiting)}` : ''
      return `${name} was deleted, but has not stopped on ${abridgedList(on)}${effect}. Stop it by hand, and run: muster resource cleanup ${shellWord(name)}`
    })
}
