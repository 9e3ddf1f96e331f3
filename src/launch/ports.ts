import { createSocket } from 'node:dgram'

/** A port is reserved by a socket on this address, which is that of no trial node. */
const reservations = '127.255.255.254'
const mostTries = 2_000

/**
 * Returns `wanted` if that UDP port is free on all addresses, and otherwise another one. It stays reserved until this process ends,
 * since another trial cluster would also find it free before the nodes have started, or while they are down.
 */
export async function reservePort(addresses: readonly string[], wanted: number): Promise<number> {
  for (let port = wanted, tries = 0; tries < mostTries; tries++, port = 20_000 + ((port * 31 + 7919) % 40_000)) {
    const reservation = await bind(reservations, port)
    // A system may lack that address, and then has no reservations.
    if (reservation.error === 'EADDRINUSE') continue
    const probes = await Promise.all(addresses.map(address => bind(address, port)))
    await Promise.all(probes.map(probe => probe.close()))
    if (probes.every(({ error }) => error === undefined)) return port
    await reservation.close()
  }
  throw new Error('no free UDP port was found on loopback')
}

/** Linux answers on all of 127.0.0.0/8, whereas macOS and the BSDs have only 127.0.0.1. */
export async function hasAddress(address: string): Promise<boolean> {
  const { error, close } = await bind(address, 0)
  await close()
  return error !== 'EADDRNOTAVAIL'
}

interface Binding {
  readonly error?: string
  readonly close: () => Promise<void>
}

/** The socket does not keep the process alive. */
function bind(address: string, port: number): Promise<Binding> {
  return new Promise(resolve => {
    const socket = createSocket('udp4').unref()
    socket.once('error', ({ code = 'unknown' }: NodeJS.ErrnoException) => {
      socket.close()
      resolve({ error: code, close: () => Promise.resolve() })
    })
    socket.bind({ port, address, exclusive: true }, () =>
      resolve({ close: () => new Promise(closed => socket.close(closed)) }),
    )
  })
}
