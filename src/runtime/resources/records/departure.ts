import path from 'node:path'
import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import { departureOf, withRememberedRoles } from '../../../../gen/cluster/departure.ts'
import { setOf } from '../../../core/value.ts'
import { departureFile, printDeparture } from '../../daemon/departure-record.ts'
import type { Listener } from '../../groups/listeners.ts'
import { replacing } from '../../host/file-work.ts'
import type { ResourceContext } from '../context.ts'

/**
 * Records the resources that a clean shutdown leaves active, for the ticket member on this machine. Without the record, that member
 * assumes that resources are active, so a failed write is safe. The previous record is renamed before any resource can start.
 */
export function departureRecorder(
  folder: string,
  controller: () => ControllerState,
  context: ResourceContext,
): Listener {
  const { system, here, log, writer } = context
  const file = path.join(folder, departureFile)
  if (system.files.size(file) !== undefined) {
    // A rename needs no free space. The node's first stored state syncs the folder.
    system.files.rename(file, `${file}.old`)
  }

  function record(): void {
    const { replica, inherited, roles } = controller()
    const unprobed = setOf([...inherited].map(([job]) => job.name))
    const shown = departureOf(replica.cluster.cib, here(), unprobed)
    const departure = withRememberedRoles(shown, replica.cluster, here(), roles)
    for (const ticket of departure.activeHere)
      log(
        'ticket',
        `resources of ticket ${JSON.stringify(ticket)} stay active: its member must keep running, or another site starts them too`,
        'warning',
      )
    writer.update(
      file,
      () => replacing(file, printDeparture(departure, system.bootId())),
      error => log('leaving', `cannot write ${file}: ${error.message}`, 'warning'),
    )
  }

  return { handlerFor: kind => (kind === 'Departing' ? record : undefined) }
}
