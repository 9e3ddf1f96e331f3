import { propertySet } from '../../formats/cib/ticket-properties.ts'
import { controlPath } from '../control/control.ts'
import type { System } from '../daemon/system.ts'
import type { Cib, Survey } from './cib.ts'

const timeoutMs = 20_000

/** A Muster cluster, reached through its node on this machine whose state is in `folder`. */
export function nodeCib(folder: string, { ask }: Pick<System, 'ask'>): Cib {
  return {
    repeats: 1_000,
    survey: () => ask(controlPath(folder), { do: 'resources-site' }) as Promise<Survey>,
    store: (name, value) => {
      const request = { do: 'cib-attribute', section: 'crm_config', set: propertySet, name, value }
      return ask(controlPath(folder), request, timeoutMs)
    },
    write: async (ticket, { state, until }) => {
      const lease =
        state === 'revoked' ? { granted: false } : { granted: true, ...(Number.isFinite(until) && { until }) }
      const request = { do: 'resources-ticket', ticket, ...lease, ...(state === 'standby' && { standby: true }) }
      try {
        const { stopped } = (await ask(controlPath(folder), request, timeoutMs)) as { readonly stopped?: boolean }
        return stopped === true ? 'AllStopped' : 'Active'
      } catch (error) {
        // A node that is killed leaves its socket behind, and maybe its resources.
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') return 'NodeShutDown'
        throw error
      }
    },
  }
}
