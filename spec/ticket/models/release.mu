/// Without faults, a release frees the voter at once, and not only when its promise expires.

use ticket/messages: ReleaseTicket, VoteFor
use ticket/models/late-messages: LeaseClauses

model ReleaseFrees of LeaseClauses {
  nodes { Ticket { expire: 8s, renewalFreq: 3s } }
  world {
    links fifo, delay 0s .. 0s
    operator ReleaseTicket at 1 <= 1
  }
  begins granted: 1.granted
  within short: 1.term <= 1 and 1.round <= 2
  always releaseFrees: 1.leader == None and size(inFlight(VoteFor)) == 0 implies 2.promisee == None
  expect holds
}
