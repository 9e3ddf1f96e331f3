/// A model for steered walks, which reach late terms of the registry's lease after many faults.

use ticket/messages: ReleaseTicket, RevokeTicket, ShutDown, MayExit
use ticket/models/late-messages: LateStorm

/// Two sites and an arbitrator, with any delay, drifting clocks, and any number of faults and commands. The lease and the drift are those
/// of `BoundUnderDrift`.
model TicketDeep of LateStorm {
  nodes 3 { Ticket { arbitrators: { 3 }, expire: 12s, drift: 4, inquires: true } }
  world {
    links datagram, lossy, duplicating <= 100
    clocks timed, tick 1s, drift 1 in 4
    partitions
    cuts
    kills
    gone after MayExit
    operator ReleaseTicket at { 1, 2 }
    operator RevokeTicket at { 1, 2 }
    operator ShutDown at any node
  }
  sometimes moves: 2.granted
}
