/*
 * The server side of corosync's client libraries (`--corosync-ipc`). `server.ts` runs libqb's shared-memory transport, `connection.ts`
 * dispatches requests and queues events, and each subfolder translates one library's requests into signals of the machines.
 */
import { constants } from 'node:os'
import type { Service } from '../daemon/service.ts'
import { rateLimitedWarn } from '../host/rate-limit.ts'
import { cfgLibrary } from './cfg/service.ts'
import { cmapLibrary } from './cmap/service.ts'
import { createConnections } from './connection.ts'
import { cpgLibrary } from './cpg/service.ts'
import { loadLibqb } from './libqb.ts'
import type { IpcContext } from './library.ts'
import { quorumLibrary } from './quorum/service.ts'
import { openServer } from './server.ts'
import { votequorumLibrary } from './votequorum/service.ts'

/** Each connection takes 3 MiB of /dev/shm. Pacemaker opens six. */
const maxConnections = 512
const { EACCES, EMFILE } = constants.errno

/** Starts the servers of all libraries. Rejects if koffi or libqb is missing, or if another process already serves them. */
export async function serveCorosyncIpc(context: IpcContext): Promise<void> {
  const { host, daemon, ring } = context
  const qb = await loadLibqb()
  const connections = createConnections(daemon.system.clock, daemon.log)
  const cmap = cmapLibrary(context)
  const libraries = [cmap, cfgLibrary(context, cmap.store), cpgLibrary(context), quorumLibrary()]
  if (ring) libraries.push(votequorumLibrary(host, ring.quorum))

  const warn = rateLimitedWarn(text => daemon.log('ipc', text, 'warning'), daemon.system.clock)

  function admit(uid: number, gid: number): number {
    const allowed = uid === 0 || gid === 0 || cmap.allows(uid, gid)
    if (allowed && connections.counts().connections < maxConnections) return 0
    const why = allowed ? `${maxConnections} clients are connected` : 'it is neither root nor listed in uidgid'
    warn(`${uid} ${allowed}`, `refused a client with uid ${uid} and gid ${gid}: ${why}`)
    return allowed ? EMFILE : EACCES
  }

  const status: Service = { status: () => ({ ipc: connections.counts() }) }
  host.serve([status, ...libraries])
  for (const library of libraries) {
    const close = openServer(qb, {
      name: library.name,
      admit,
      serveChannel: channel => connections.serveChannel(library, channel),
    })
    daemon.serve([{ close }])
  }
}
