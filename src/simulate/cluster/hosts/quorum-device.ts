import { quorumStatus } from '../../../runtime/groups/quorum-info.ts'
import { faultOn, type Machine, type Process, type Site, type World } from '../world.ts'
import { request } from './system.ts'

/** The state of corosync-qdevice beside one daemon. `ring` and `castsVote` are those of its last poll. */
interface Client {
  readonly ring: string
  readonly castsVote: boolean
  readonly polledAt: number
}

interface View {
  readonly process: Process
  readonly ring: string
  readonly size: number
  readonly connected: boolean
}

const name = 'Qdevice'

/**
 * Simulates corosync-qdevice on each node, and corosync-qnetd with the algorithm ffsplit. The largest partition with at least half of
 * the nodes gets the vote, once the previous holders have given it up. Returns a function that is to be called at each tick.
 */
export function runQuorumDevice(world: World, site: Site): () => void {
  const { device } = site.conf.quorum
  if (!device) return () => undefined
  const clients = new WeakMap<Process, Client>()
  let chosen: string | undefined

  function poll({ process, ring }: View, castsVote: boolean): void {
    const send = (body: object) => request(world, process.machine, 'node', body).catch(() => undefined)
    const last = clients.get(process)
    const fresh = last && world.clock.now() - last.polledAt < (device?.timeout ?? 0) / 3
    if (fresh && last.ring === ring && last.castsVote === castsVote) return
    const vote = (): void => void send({ do: 'device-poll', name, castsVote, ring })
    // As in libvotequorum, the registration has returned before the first poll.
    if (last) vote()
    else void send({ do: 'device-register', name }).then(vote)
    clients.set(process, { ring, castsVote, polledAt: world.clock.now() })
  }

  return () => {
    const views = site.machines.flatMap(one => viewAt(world, one))
    // A ring counts once all its members report it. On a tie the vote stays where it is.
    const rings = views.filter(({ ring, size }) => views.filter(one => one.ring === ring).length === size)
    const [best] = rings
      .filter(({ size, connected }) => connected && 2 * size >= site.machines.length)
      .sort((a, b) => b.size - a.size || Number(b.ring === chosen) - Number(a.ring === chosen))
    chosen = best?.ring ?? chosen
    const isHeld = views.some(one => one.ring !== chosen && clients.get(one.process)?.castsVote)
    for (const view of views) {
      const wins = view.ring === chosen && view.connected
      // votequorum waits for the first poll on a new ring, which therefore comes only when the vote is decided.
      const undecided = wins ? isHeld : view.connected && !rings.includes(view) && !best
      if (!undecided) poll(view, wins)
    }
  }
}

function viewAt(world: World, machine: Machine): View[] {
  const process = machine.processes.get('node')
  if (!process?.host || !process.daemon || process.stopped) return []
  const { ring, members = [] } = quorumStatus(process.host.node, process.host.state(), 'newest', String) ?? {}
  const connected = !faultOn(world, machine, 'device-unreachable')
  return ring === undefined ? [] : [{ process, ring, size: members.length, connected }]
}
