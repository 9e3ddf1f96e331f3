import type { Named, NodeId } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import type { Machine, Process, World } from '../world.ts'
import { whenRunning } from './system.ts'

/** Simulates TCP between parents and satellites. A connection delivers in order and without loss until it breaks. */
export interface Connections {
  /** As with real links, `Hello` opens a connection and `Release` closes it. */
  readonly send: (from: Process, to: Machine, message: Named) => void
  /** Finds the connections that faults have broken. */
  readonly check: () => void
}

interface Connection {
  readonly parent: Process
  /** Absent if nothing listened. */
  readonly satellite: Process | undefined
  readonly to: Machine
  broken: boolean
}

const latency = 1
/** Without a reset from the peer, only missing heartbeats reveal that a connection is broken. */
const heartbeatTimeout = 15_000

export function createConnections(world: World): Connections {
  const { clock } = world
  /** The latest connection of each process with each peer. */
  const ends = new WeakMap<Process, Map<NodeId, Connection>>()
  const unbroken = new Set<Connection>()

  function endsOf(process: Process): Map<NodeId, Connection> {
    if (!ends.has(process)) ends.set(process, new Map())
    return ends.get(process) as Map<NodeId, Connection>
  }
  function deliverAfter(ms: number, at: Process | undefined, action: (at: Process) => void): void {
    if (at) clock.at(clock.now() + ms, () => whenRunning(at, () => action(at)))
  }
  function reportLost(connection: Connection, at: Process | undefined, peer: NodeId, ms: number): void {
    deliverAfter(ms, at, process => {
      if (endsOf(process).get(peer) !== connection) return
      endsOf(process).delete(peer)
      process.host?.sendSignal(rec({ kind: 'Lost', peer }))
    })
  }
  function end(connection: Connection, ms: number): void {
    connection.broken = true
    unbroken.delete(connection)
    reportLost(connection, connection.parent, connection.to.nodeid, ms)
    reportLost(connection, connection.satellite, connection.parent.machine.nodeid, ms)
  }
  function check(connection: Connection): void {
    const { parent, satellite, to, broken } = connection
    if (broken) return
    if (!parent.machine.on || !to.on || isPartitioned(world, parent.machine, to)) end(connection, heartbeatTimeout)
    else if (!parent.alive || !satellite?.alive) end(connection, 2 * latency)
  }
  function open(parent: Process, to: Machine): void {
    const listening = to.processes.get('node')
    const satellite = listening?.daemon && listening
    const connection: Connection = { parent, satellite, to, broken: false }
    unbroken.delete(endsOf(parent).get(to.nodeid) as Connection)
    endsOf(parent).set(to.nodeid, connection)
    unbroken.add(connection)
    check(connection)
    if (!connection.broken) deliverAfter(latency, satellite, at => endsOf(at).set(parent.machine.nodeid, connection))
  }

  return {
    check: () => unbroken.forEach(check),
    send: (from, to, message) => {
      if (!from.alive) return
      if (message.kind === 'Hello') open(from, to)
      const connection = endsOf(from).get(to.nodeid)
      if (!connection) return
      check(connection)
      const { nodeid } = from.machine
      if (!connection.broken)
        deliverAfter(latency, from === connection.parent ? connection.satellite : connection.parent, at => {
          if (endsOf(at).get(nodeid) === connection) at.host?.deliver(nodeid, message)
        })
      if (message.kind !== 'Release') return
      endsOf(from).delete(to.nodeid)
      if (!connection.broken) end(connection, 2 * latency)
    },
  }
}

function isPartitioned({ faults }: World, one: Machine, other: Machine): boolean {
  for (const { kind, on } of faults)
    if (kind === 'partition' && on.includes(one.name) !== on.includes(other.name)) return true
  return false
}
