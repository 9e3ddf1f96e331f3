import path from 'node:path'

// The addresses and files that daemons and clients share. All addresses are on the loopback of the suite's own network namespace.

export const listeners = ['metrics', 'page', 'control', 'booth', 'tls', 'satellite', 'libqb'] as const
export type Listener = (typeof listeners)[number]

export const bursts = ['valid', 'pipelined', 'slow', 'malformed'] as const
export type Burst = (typeof bursts)[number]

export const ports = { metrics: 9664, booth: 9929, tls: 9930, satellite: 5420 } as const
/** Two sites, and an arbitrator that never runs: the clients use its certificate. */
export const members = ['127.0.5.1', '127.0.5.2', '127.0.5.3'] as const
export const satellite = { id: 101, address: '127.0.6.1' } as const

export function filesIn(folder: string) {
  const at = (name: string): string => path.join(folder, name)
  return { key: at('key'), cib: at('cib.xml'), tls: at('tls'), state: at }
}
