import { keepsCibInMemory } from '../../../gen/cluster/inheritance.ts'
import { decrypted } from '../../trace/encrypted.ts'
import type { Listener } from '../groups/listeners.ts'
import type { ResourceContext } from './context.ts'
import type { Records } from './records.ts'
import type { Requests } from './requests.ts'

const name = 'site-cib'

/** Keeps the CIB of a site in memory-backed storage, and supplies it to a ring that has none (see `spec/cluster/inheritance.mu`). */
export function siteCib(records: Records, { cluster, system, log }: ResourceContext, ask: Requests['ask']): Listener {
  let last: string | undefined

  function keep(): void {
    const { source, cib } = cluster()
    if (source === last) return
    last = source
    if (keepsCibInMemory(cib)) records.hold(name, source)
    else records.memory.remove(name)
  }

  async function supply(): Promise<void> {
    const source = records.memory.read(name)
    if (source === undefined) return
    log(
      'cib',
      'the CIB from before the restart is loaded, because this site must be able to give up its tickets',
      'warning',
    )
    const { error } = (await ask({ do: 'resources-configure', cib: decrypted(source) })) as { error?: string }
    if (error !== undefined) throw new Error(error)
  }

  function supplySoon(): void {
    system.clock.soon(() => supply().catch(error => log('cib', `that CIB cannot be loaded: ${error.message}`, 'error')))
  }

  const handlers: Readonly<Record<string, () => void>> = {
    Synchronized: keep,
    Reconfigured: keep,
    CibWanted: supplySoon,
  }
  return { handlerFor: kind => handlers[kind] }
}
