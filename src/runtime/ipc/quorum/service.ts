import type { Transitional } from '../../../../gen/totem/types.ts'
import type { NodeListChanged, QuorumReported } from '../../../../gen/votequorum/messages.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import type { RingId } from '../../../formats/totem/bytes.ts'
import { sameRing } from '../../ring/ring-name.ts'
import type { Connection, Library, Session } from '../library.ts'
import { message } from '../wire.ts'
import { startTracking } from './tracking.ts'

interface Membership {
  readonly ring: RingId
  readonly members: readonly NodeId[]
}
interface Verdict extends Membership {
  readonly quorate: boolean
}
interface Client {
  readonly event: Connection['event']
  /** QUORUM_MODEL_V0 or _V1. Only V1 has full ring ids and node list events. */
  model: number
}

/** QUORUM_SET: there is a quorum provider. */
const quorumType = 1

/** Serves libquorum on a ring node or a satellite. Quorum is always reported together with the ring on which it was decided. */
export function quorumLibrary(): Library {
  const trackers = new Set<Client>()
  let membership: Membership = { ring: { rep: 0, seq: 0 }, members: [] }
  let verdict: Verdict = { ...membership, quorate: false }
  /** The members of the last node list that have been in every ring since. */
  let stayed: readonly NodeId[] = []

  function announceMembers(now: Membership): void {
    if (now.members.length === 0 || sameRing(now.ring, membership.ring)) return
    const changed = (all: readonly NodeId[]): NodeId[] => all.filter(node => !stayed.includes(node))
    const bytes = nodeListEvent(now, changed(now.members), changed(membership.members))
    membership = now
    stayed = now.members
    for (const client of trackers) if (client.model === 1) client.event(bytes)
  }

  function announceVerdict(signal: Named): void {
    const { ring, members, quorate } = (signal as QuorumReported).verdict
    if (members.size === 0 || (sameRing(ring, verdict.ring) && quorate === verdict.quorate)) return
    verdict = { ring, members: [...members], quorate }
    // A satellite learns of a ring only with its verdict.
    announceMembers(verdict)
    for (const client of trackers) client.event(quorumEvent(verdict, client.model))
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    Transitional: signal => {
      stayed = stayed.filter(node => (signal as Transitional).members.has(node))
    },
    NodeListChanged: signal => {
      const { ring, members } = signal as NodeListChanged
      announceMembers({ ring, members: [...members] })
    },
    QuorumReported: announceVerdict,
    QuorumForwarded: announceVerdict,
  }

  function open({ event }: Connection): Session {
    const client: Client = { event, model: 0 }
    function sendCurrent(): void {
      if (client.model === 1) event(nodeListEvent(membership, [], []))
      event(quorumEvent(verdict, client.model))
    }
    return {
      requests: {
        0: function getQuorate() {
          return message(0, 'Ok', 32, { 24: verdict.quorate })
        },
        1: function trackStart(request) {
          const track = () => void trackers.add(client)
          return message(1, startTracking(request.u32(16), trackers.has(client), { sendCurrent, track }))
        },
        // Ok even if nothing was tracked: corosync-quorumtool relies on it.
        2: function trackStop() {
          trackers.delete(client)
          return message(2, 'Ok')
        },
        3: function getType() {
          return message(4, 'Ok', 32, { 24: quorumType })
        },
        4: function chooseModel(request) {
          const model = request.u32(16)
          if (model <= 1) client.model = model
          return message(5, model <= 1 ? 'Ok' : 'InvalidParam', 32, { 24: quorumType })
        },
      },
      closed: () => void trackers.delete(client),
    }
  }

  return { name: 'quorum', handlerFor: kind => signalHandlers[kind], open }
}

function quorumEvent({ ring, members, quorate }: Verdict, model: number): Buffer {
  const [seq, count] = [BigInt(ring.seq), members.length]
  return model === 0
    ? message(3, 'Ok', 48 + 4 * count, { 24: quorate, 32: seq, 40: count, 44: members })
    : message(6, 'Ok', 56 + 4 * count, { 24: quorate, 32: ring.rep, 40: seq, 48: count, 52: members })
}

function nodeListEvent({ ring, members }: Membership, joined: readonly NodeId[], left: readonly NodeId[]): Buffer {
  const all = [...members, ...joined, ...left]
  const counts = { 40: members.length, 48: joined.length, 56: left.length }
  return message(7, 'Ok', 64 + 4 * all.length, { 24: ring.rep, 32: BigInt(ring.seq), ...counts, 60: all })
}
