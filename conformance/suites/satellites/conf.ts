import { randomInt } from 'node:crypto'
import { confText, section } from '../../../src/formats/print-conf.ts'

/** A cluster on loopback. */
export interface FleetConf {
  readonly ring: readonly number[]
  readonly satellites: readonly number[]
  /** Without it, corosync's default. */
  readonly token?: number | undefined
  /** By ring node. */
  readonly capacities?: Readonly<Record<number, number>>
}

export const firstSatellite = 101

export function satelliteIds(count: number, first = firstSatellite): number[] {
  return Array.from({ length: count }, (_, i) => first + i)
}

/** Two bytes of a loopback address, so that clusters can run side by side. */
export function anyNetwork(): string {
  return `127.${randomInt(130, 250)}`
}

/** With `wait_for_all`, so that adoption begins on the ring of all nodes. */
export function fleetConfText(
  { ring, satellites, token, capacities = {} }: FleetConf,
  network: string,
  key: string,
): string {
  const transport = process.env.MUSTER_TRANSPORT === 'knet' ? 'knet' : 'udpu'
  const listed = satellites.map(id =>
    section('satellite', { nodeid: id, name: `sat${id}`, addr: satelliteAddress(network, id) }),
  )
  return confText({
    totem: {
      transport,
      crypto_cipher: 'none',
      crypto_hash: 'none',
      ...(token !== undefined && { token, token_coefficient: 0 }),
    },
    inTotem: [section('interface', { mcastport: 5494 })],
    more: [section('satellites', { keyfile: key, port: satellitePort }, ...listed)],
    quorum: { wait_for_all: 1 },
    nodes: ring.map(id => ({
      nodeid: id,
      name: `op${id}`,
      ring0_addr: `${network}.0.${id}`,
      satellite_capacity: capacities[id],
    })),
  })
}

export const satellitePort = 5495

export function satelliteAddress(network: string, id: number): string {
  return `${network}.${1 + Math.floor(id / 250)}.${1 + (id % 250)}`
}
