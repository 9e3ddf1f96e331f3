/// Single machines for scenarios that play their peers and their host.

use totem/envelope: Sessions
use totem/knet: Knet, LinkOptions
use totem/sync: Sync
use totem/totempg: Totempg
use totem/models/ring-rules: Membership

/// A node whose messages the scenario forges.
machine Mute {}

stack Mutes = Mute

model ScriptedRepresentative {
  nodes tested: 1 of Membership { peers: nodes, reserve: 0 }
  nodes others: 2 of Mutes
  world {
    links datagram
  }
}

model ScriptedMember {
  nodes first: 1 of Mutes
  nodes tested: 1 of Membership { peers: nodes, reserve: 0 }
  nodes last: 1 of Mutes
  world {
    links datagram
  }
}

/// The scenario lets a ring form, and then takes the place of two members.
model ScriptedRing {
  nodes 3 of Membership {
    peers: nodes,
    window: 10,
    maxMessages: 4,
    missCount: 2,
    seqnoUnchanged: 5,
    failToReceive: 4,
    reserve: 0
  }
  world {
    links datagram
  }
}

stack Packing = Totempg

/// A packet has room for 100 bytes.
model ScriptedPacking {
  nodes 1 of Packing { wire: true, netmtu: 198 }
}

stack Synchronising = Sync

model ScriptedSync {
  nodes 1 of Synchronising { services: { 2 } }
}

const slowLink: LinkOptions = LinkOptions(
  priority: 1,
  interval: 1s,
  timeout: 1900ms,
  pongCount: 1,
  leastMtu: 1_000,
  mostMtu: 1_004
)

/// Link 1 has the higher priority. A pong is awaited for 316 ms.
model ScriptedKnet {
  nodes 1 of Knet {
    Links { peers: { 2 }, links: { 0: slowLink, 1: slowLink with { priority: 2 } }, numbers: 32, stride: 4 },
    PathMtu { links: { 0: slowLink, 1: slowLink } }
  }
}

stack Sealing = Sessions

model ScriptedSessions {
  nodes 1 of Sealing { peers: { 1, 2 }, keys: [7, 8], width: 3 }
}
