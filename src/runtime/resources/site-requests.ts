import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { same } from '../../core/value.ts'
import { propertiesIn } from '../../formats/cib/ticket-properties.ts'
import type { Handlers } from '../daemon/service.ts'
import { quorumReport } from '../groups/quorum-info.ts'
import { epochOf } from './cib/export.ts'
import { configurationOf } from './configuration.ts'
import { machineState } from './machines.ts'
import type { RequestsOptions } from './requests.ts'
import { isIdle } from './status/status.ts'
import { stopNeeds } from './tickets/stop-needs.ts'

/** Reports the state of the site to the ticket member on this machine. */
export function siteRequests({ node, state, members }: RequestsOptions): Handlers {
  const needsOf = stopNeeds(node)
  return {
    'resources-site': () => {
      const controller = machineState(node, state(), 'Controller')
      if (!controller) return { error: 'this node runs no resources', code: 'no-resources' }
      const { cluster } = controller.replica
      const decided = quorumReport(node, state())?.verdict ?? controller
      const { fencing, policy, maintenance } = optionsOf(cluster.cib)
      const partition = {
        members: decided.members.items,
        configured: members().map(one => one.id),
        // As for the controller, a partition that may lack changes has no quorum, so its site gives way to one that can act.
        quorate: decided.quorate && controller.ringVerdict.hasNewest,
        fencing,
        needsQuorum: policy !== 'Ignore',
        maintenance,
      }
      // The nodes time the lease themselves.
      const grants = Object.fromEntries([...cluster.cib.tickets].map(([ticket]) => [ticket, null]))
      const synchronized = controller.phase === 'Acting' && same(controller.members, decided.members)
      const byHand = [...(machineState(node, state(), 'Leases')?.grants ?? [])].flatMap(([ticket, { leased }]) =>
        leased ? [] : ticket,
      )
      const replicator = machineState(node, state(), 'Replicator')
      const loaded = replicator?.loaded.at(0)
      // The CIB of a partition that may not act can be an outdated one.
      const isCurrent =
        synchronized && (controller.quorate || policy === 'Ignore') && loaded !== undefined && !replicator?.wantsCib
      return {
        ...(isCurrent && {
          measured: {
            needs: Object.fromEntries(
              [...needsOf(cluster)].map(([ticket, { time, holds }]) => [ticket, { time, holds }]),
            ),
            epoch: epochOf(loaded),
            isIdle: isIdle(controller),
          },
        }),
        partition,
        synchronized,
        grants,
        byHand,
        properties: propertiesIn(configurationOf(cluster)?.document.root),
      }
    },
  }
}
