import type { SatellitesSteered } from '../../../gen/satellite/satellite.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import type { Log } from '../daemon/daemon.ts'
import type { Service } from '../daemon/service.ts'
import type { Host } from '../host/host.ts'

/** Handles the commands move, drain and rebalance. Each is answered, with the satellites that move, once the ring has delivered it. */
export function steeringService(
  sendSignal: Host['sendSignal'],
  log: Log,
  nameOf: (id: NodeId) => string | undefined,
): Service {
  const open = new Map<number, (answered: SatellitesSteered) => void>()
  let requests = 0
  const displayName = (description: string, id: NodeId) => nameOf(id) ?? `${description} ${id}`

  function steer(description: string, steering: Readonly<Record<string, string | number>>): Promise<Json> {
    return new Promise(resolve => {
      const request = ++requests
      open.set(request, ({ moving, refusal }) => {
        const partly = moving.size > 0 ? `; ${moving.size} of them move` : ''
        log(
          'satellites',
          `${description}: ${refusal === null ? `${moving.size} satellites move` : `${refusal}${partly}`}`,
        )
        resolve(refusal === null ? { moving: [...moving] } : { error: `cannot ${description}: ${refusal}${partly}` })
      })
      sendSignal(rec({ kind: 'SteerSatellites', request, steering: rec(steering) }))
    })
  }

  function answered(signal: Named): void {
    const steered = signal as SatellitesSteered
    open.get(steered.request)?.(steered)
    open.delete(steered.request)
  }

  return {
    handlerFor: kind => (kind === 'SatellitesSteered' ? answered : undefined),
    requests: {
      'satellites-move': ({ satellite, parent }) =>
        steer(`move ${displayName('satellite', satellite)} to ${displayName('node', parent)}`, {
          kind: 'MoveSatellite',
          satellite,
          parent,
        }),
      'satellites-drain': ({ parent, on }) =>
        steer(`${on ? 'drain' : 'undrain'} ${displayName('node', parent)}`, {
          kind: on ? 'DrainParent' : 'UndrainParent',
          parent,
        }),
      'satellites-rebalance': () => steer('rebalance', { kind: 'Rebalance' }),
    },
  }
}
