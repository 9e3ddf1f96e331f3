import { rec, setOf } from '../../core/value.ts'
import { propertySet } from '../../formats/cib/ticket-properties.ts'
import { controlPath } from '../control/control.ts'
import { readShutdown } from '../daemon/departure-record.ts'
import type { System } from '../daemon/system.ts'
import type { Cib, Survey } from './cib.ts'
import { witnessRequest } from './observed.ts'

/** The answer to `resources-site`. */
type SiteAnswer = Omit<Survey, 'partition'> & {
  /** The granted tickets that have no lease. */
  readonly byHand: readonly string[]
  readonly partition: {
    readonly members: readonly number[]
    readonly configured: readonly number[]
    readonly quorate: boolean
    readonly fencing: boolean
    readonly needsQuorum: boolean
    readonly maintenance: boolean
  }
}

const timeoutMs = 20_000

/** A Muster cluster, reached through its node on this machine whose state is in `folder`. */
export function nodeCib(
  folder: string,
  system: Pick<System, 'ask' | 'files' | 'bootId'>,
  control: string = controlPath(folder),
): Cib {
  const { ask } = system

  /** Rejects if the node may have missed a grant. */
  async function isGrantedByHand(ticket: string): Promise<boolean> {
    const { byHand, grants, synchronized, partition } = (await ask(control, { do: 'resources-site' })) as SiteAnswer
    if (Object.hasOwn(grants, ticket)) return byHand.includes(ticket)
    if (!synchronized || !partition.quorate) throw new Error('the node has no quorum, or is joining a ring')
    return false
  }

  return {
    survey: async () => {
      const { partition, byHand: _, ...rest } = (await ask(control, { do: 'resources-site' })) as SiteAnswer
      const { members, configured, quorate, fencing, needsQuorum, maintenance } = partition
      const nodes = { members: setOf(members), configured: setOf(configured) }
      return { ...rest, partition: rec({ ...nodes, quorate, fencing, needsQuorum, maintenance }) }
    },
    introduce: (ticket, own) => {
      const request = { do: 'resources-member', ticket, control: own }
      return ask(control, request)
    },
    shutdown: ticket => readShutdown(folder, ticket, system),
    store: (name, value) => {
      const request = { do: 'cib-attribute', section: 'crm_config', set: propertySet, name, value }
      return ask(control, request, timeoutMs)
    },
    write: async (ticket, { state, until, sparesHandGrant }) => {
      const lease =
        state === 'revoked' ? { granted: false } : { granted: true, ...(Number.isFinite(until) && { until }) }
      const request = { do: 'resources-ticket', ticket, ...lease, ...(state === 'standby' && { standby: true }) }
      witnessRequest(request)
      try {
        if (sparesHandGrant && (await isGrantedByHand(ticket))) return rec({ kind: 'GrantedByHand' as const })
        const { stopped } = (await ask(control, request, timeoutMs)) as { readonly stopped?: boolean }
        return rec({ kind: 'NodeWrote' as const, stopped: stopped === true })
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
        return rec({ kind: 'NoSocket' as const, shutdown: readShutdown(folder, ticket, system) })
      }
    },
  }
}
