import type { FencingOver, FencingWanted, Shoot, Survey } from '../../../gen/cluster/fencer.ts'
import type { Announced, Cluster } from '../../../gen/cluster.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { List, rec, setOf } from '../../core/value.ts'
import { Intractable } from '../../policy/intractable.ts'
import { topologyOf } from '../../policy/topology.ts'
import type { Listener } from '../groups/listeners.ts'
import { entryIn, nameIn } from './cluster.ts'
import type { Surroundings } from './surroundings.ts'
import { fencedSince } from './words.ts'

/** Calls the devices that the machine `Fencer` names, and logs what comes of it. */
export function fencing({ cluster, here, operations, executor, hear, log }: Surroundings): Listener {
  function topologyFor(node: NodeId) {
    try {
      return topologyOf(operations.documentIn(cluster())?.configuration, cluster().cib, entryIn(cluster(), node))
    } catch (error) {
      if (!(error instanceof Intractable)) throw error
      log('fencing', `fencing-topology: ${error.message.replace('rsc-pattern', 'target-pattern')}`)
      // A level without devices fails. With no level, one of two power supplies would pass for a fencing.
      return rec({ levels: new List([new List([])]), unfencers: setOf([]) })
    }
  }

  async function shoot({ device, node: id, name, action, timeout }: Shoot): Promise<void> {
    const parameters = operations.parametersOf(cluster(), here(), device)
    const type = cluster().cib.resources.items.find(one => one.name === device)?.type ?? ''
    const target = action === 'on' ? undefined : entryIn(cluster(), id)
    log('fencing', `${action} of ${name} by ${device}${target ? `, since ${fencedSince(target)}` : ''}`)
    const { status, code, reason } = await executor.fence({
      ...{ device: { resource: device, type, parameters }, target: { name, id }, timeout },
      action: action === 'off' || action === 'on' ? action : 'reboot',
    })
    const done = status === 0 && code === 0
    if (!done)
      log(
        'fencing',
        `${device} could not ${action === 'on' ? 'unfence' : 'fence'} ${name}${reason ? `: ${reason}` : ''}`,
      )
    hear(rec({ kind: 'Shot', device, node: id, done }))
  }

  const hearers: Readonly<Record<string, (signal: Named) => void>> = {
    FencingWanted: signal => {
      const { name, delay } = (signal as FencingWanted).request
      if (delay > 0) log('fencing', `fencing of ${name} waits ${delay / 1000} s: priority-fencing-delay`)
    },
    Survey: signal => {
      const { node } = signal as Survey
      hear(rec({ kind: 'Surveyed', node, topology: topologyFor(node) }))
    },
    Shoot: signal => void shoot(signal as Shoot),
    FencingOver: signal => {
      const { node, action, done } = signal as FencingOver
      if (done) log('fencing', `${nameIn(cluster(), node)} is ${action === 'on' ? 'unfenced' : 'fenced'}`)
    },
    Announced: signal => {
      const { word } = signal as Announced
      if (word.kind === 'Fenced' && !word.done) log('fencing', notFenced(cluster(), word.node))
      if (word.kind === 'Unfenced' && !word.done)
        log('fencing', `${nameIn(cluster(), word.node)} is not unfenced; the next try is in 10 s`)
    },
  }
  return { hears: kind => hearers[kind] }
}

/** Of a cluster that waits for this, nobody would know why it does nothing. */
function notFenced(cluster: Cluster, id: NodeId): string {
  const devices = cluster.devices.size === 0 ? 'the CIB has no device for it' : 'no device could do it'
  return `${nameIn(cluster, id)} is not fenced: ${devices}. What ran there starts nowhere else until it is; the next try is in 10 s`
}
