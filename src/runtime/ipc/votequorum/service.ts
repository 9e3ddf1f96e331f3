import type { ExpectedVotesChanged, NodeListChanged, QuorumChanged } from '../../../../gen/votequorum/messages.ts'
import type { Named } from '../../../core/machine.ts'
import type { RingId } from '../../../formats/totem/bytes.ts'
import type { Quorum, QuorumAnswer } from '../../groups/quorum.ts'
import { quorumInfo, quorumReport } from '../../groups/quorum-info.ts'
import type { Host } from '../../host/host.ts'
import { sameRing } from '../../ring/ring-name.ts'
import type { Connection, Handler, Library, Session } from '../library.ts'
import { startTracking } from '../quorum/tracking.ts'
import { type CsError, errorOf, message } from '../wire.ts'
import {
  expectedNotification,
  infoResponse,
  type Notification,
  nodeListNotification,
  quorumNotification,
} from './messages.ts'
import { commands, deviceName } from './requests.ts'

/** The answers of the machine that cs_error_t names differently. */
const renamed: Readonly<Record<string, CsError>> = {
  InvalidParameter: 'InvalidParam',
  Exists: 'Exist',
  WrongRing: 'MessageError',
}

/**
 * libvotequorum. A new ring's node list is sent while the ring is synchronised, and its verdict afterwards: in between the node
 * waits for the quorum device to poll. A device stays registered when its client disconnects, and loses its vote by timeout.
 */
export function votequorumLibrary(host: Pick<Host, 'node' | 'state'>, quorum: Quorum): Library {
  const { node } = host
  /** Maps each tracking connection to the context that its client passed to trackstart. */
  const trackers = new Map<Connection, bigint>()
  let listed: RingId = { rep: 0, seq: 0 }
  let nodeList = nodeListNotification(listed, [])

  function notify(notification: Notification): void {
    for (const [connection, context] of trackers) connection.event(notification(context))
  }

  function verdict(quorate: boolean): Notification {
    const device = quorumInfo(node, host.state())?.flags.has('DeviceRegistered') ?? false
    return quorumNotification(quorate, quorumReport(node, host.state())?.nodes ?? [], device)
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    NodeListChanged: signal => {
      const { ring, members } = signal as NodeListChanged
      listed = ring
      nodeList = nodeListNotification(ring, [...members])
      notify(nodeList)
    },
    QuorumChanged: signal => void (trackers.size > 0 && notify(verdict((signal as QuorumChanged).quorate))),
    ExpectedVotesChanged: signal => notify(expectedNotification((signal as ExpectedVotesChanged).expected)),
  }

  const commandHandlers = Object.entries(commands).map(([id, signalOf]): [string, Handler] => [
    id,
    request => {
      const signal = signalOf(request)
      return signal ? status(quorum.command(signal)) : message(0, 'InvalidParam')
    },
  ])

  function open(connection: Connection): Session {
    return {
      requests: {
        ...Object.fromEntries(commandHandlers),
        0: function getInfo(request) {
          const about = request.u32(16) || node.self
          return infoResponse(about, quorumInfo(node, host.state(), about))
        },
        3: function trackStart(request) {
          const context = request.u64(16)
          const error = startTracking(request.u32(24), trackers.has(connection), {
            sendCurrent: () => {
              // The node list may already be that of a new ring, on which nothing is decided yet.
              const present = quorumReport(node, host.state())?.verdict
              connection.event(nodeList(context))
              connection.event(verdict(present?.quorate === true && sameRing(present.ring, listed))(context))
            },
            track: () => void trackers.set(connection, context),
          })
          return message(0, error)
        },
        4: function trackStop() {
          return message(0, trackers.delete(connection) ? 'Ok' : 'NotExist')
        },
        5: function register(request) {
          const answer = quorum.register(deviceName(request))
          return answer instanceof Promise ? answer.then(status) : status(answer)
        },
      },
      closed: () => void trackers.delete(connection),
    }
  }

  return { name: 'votequorum', handlerFor: kind => signalHandlers[kind], open }
}

function status(answer: QuorumAnswer): Buffer {
  return message(0, ('result' in answer ? renamed[answer.result] : undefined) ?? errorOf(answer))
}
