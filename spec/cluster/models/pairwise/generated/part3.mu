/// Some of the models that contain every pair of features. They are generated: `npx vitest run pairwise --update`.

use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise

const features61: Features = Features(group: true, ticket: "demote")
model Pairwise61 of Pairwise {
  nodes members { Controller { initial: clusterWith(features61, false) }, DirectedHost { features: features61 } }
  nodes room { Director { features: features61 } }
}

const features62: Features = Features(onFail: "block", failing: "monitor")
model Pairwise62 of Pairwise {
  nodes members { Controller { initial: clusterWith(features62, false) }, DirectedHost { features: features62 } }
  nodes room { Director { features: features62 } }
}

const features63: Features = Features(failureTimeout: true, failing: "start")
model Pairwise63 of Pairwise {
  nodes members { Controller { initial: clusterWith(features63, false) }, DirectedHost { features: features63 } }
  nodes room { Director { features: features63 } }
}

const features64: Features = Features(notification: true, ticket: "demote", failureTimeout: true, failing: "notify")
model Pairwise64 of Pairwise {
  nodes members { Controller { initial: clusterWith(features64, false) }, DirectedHost { features: features64 } }
  nodes room { Director { features: features64 } }
}

const features65: Features = Features(
  notification: true,
  ticket: "demote",
  onFail: "block",
  failing: "start",
  slowNode: 2
)
model Pairwise65 of Pairwise {
  nodes members { Controller { initial: clusterWith(features65, false) }, DirectedHost { features: features65 } }
  nodes room { Director { features: features65 } }
}

const features66: Features = Features(
  migration: true,
  group: true,
  quorumPolicy: "suicide",
  onFail: "stop",
  failing: "probe"
)
model Pairwise66 of Pairwise {
  nodes members { Controller { initial: clusterWith(features66, false) }, DirectedHost { features: features66 } }
  nodes room { Director { features: features66 } }
}

const features67: Features = Features(
  group: true,
  ticket: "demote",
  quorumPolicy: "suicide",
  onFail: "standby",
  failing: "probe"
)
model Pairwise67 of Pairwise {
  nodes members { Controller { initial: clusterWith(features67, false) }, DirectedHost { features: features67 } }
  nodes room { Director { features: features67 } }
}

const features68: Features = Features(
  migration: true,
  notification: true,
  group: true,
  quorumPolicy: "ignore",
  failing: "notify"
)
model Pairwise68 of Pairwise {
  nodes members { Controller { initial: clusterWith(features68, false) }, DirectedHost { features: features68 } }
  nodes room { Director { features: features68 } }
}

const features69: Features = Features(
  promotion: "score",
  ticket: "freeze",
  change: "restart",
  failing: "demote",
  slowNode: 2
)
model Pairwise69 of Pairwise {
  nodes members { Controller { initial: clusterWith(features69, false) }, DirectedHost { features: features69 } }
  nodes room { Director { features: features69 } }
}

const features70: Features = Features(
  promotion: "score",
  ticket: "fence",
  quorumPolicy: "freeze",
  onFail: "fence",
  failing: "promote"
)
model Pairwise70 of Pairwise {
  nodes members { Controller { initial: clusterWith(features70, false) }, DirectedHost { features: features70 } }
  nodes room { Director { features: features70 } }
}

const features71: Features = Features(
  migration: true,
  quorumPolicy: "demote",
  onFail: "stop",
  change: "reload",
  failing: "migrate_to"
)
model Pairwise71 of Pairwise {
  nodes members { Controller { initial: clusterWith(features71, false) }, DirectedHost { features: features71 } }
  nodes room { Director { features: features71 } }
}

const features72: Features = Features(
  migration: true,
  notification: true,
  group: true,
  quorumPolicy: "freeze",
  onFail: "standby",
  failing: "migrate_to"
)
model Pairwise72 of Pairwise {
  nodes members { Controller { initial: clusterWith(features72, false) }, DirectedHost { features: features72 } }
  nodes room { Director { features: features72 } }
}

const features73: Features = Features(
  migration: true,
  notification: true,
  unfencing: true,
  quorumPolicy: "demote",
  onFail: "fence",
  failing: "migrate_from"
)
model Pairwise73 of Pairwise {
  nodes members { Controller { initial: clusterWith(features73, false) }, DirectedHost { features: features73 } }
  nodes room { Director { features: features73 } }
}

const features74: Features = Features(
  migration: true,
  unfencing: true,
  quorumPolicy: "freeze",
  onFail: "standby",
  failureTimeout: true,
  failing: "migrate_from",
  everywhere: true
)
model Pairwise74 of Pairwise {
  nodes members { Controller { initial: clusterWith(features74, false) }, DirectedHost { features: features74 } }
  nodes room { Director { features: features74 } }
}

const features75: Features = Features(
  migration: true,
  notification: true,
  group: true,
  unfencing: true,
  quorumPolicy: "suicide",
  failureTimeout: true,
  change: "reload"
)
model Pairwise75 of Pairwise {
  nodes members { Controller { initial: clusterWith(features75, false) }, DirectedHost { features: features75 } }
  nodes room { Director { features: features75 } }
}

const features76: Features = Features(failing: "probe")
model Pairwise76 of Pairwise {
  nodes members { Controller { initial: clusterWith(features76, false) }, DirectedHost { features: features76 } }
  nodes room { Director { features: features76 } }
}

const features77: Features = Features(ticket: "stop", quorumPolicy: "freeze", failing: "probe")
model Pairwise77 of Pairwise {
  nodes members { Controller { initial: clusterWith(features77, false) }, DirectedHost { features: features77 } }
  nodes room { Director { features: features77 } }
}

const features78: Features = Features(promotion: "score", ticket: "demote", quorumPolicy: "demote", failing: "probe")
model Pairwise78 of Pairwise {
  nodes members { Controller { initial: clusterWith(features78, false) }, DirectedHost { features: features78 } }
  nodes room { Director { features: features78 } }
}

const features79: Features = Features(ticket: "fence", quorumPolicy: "ignore", failing: "probe")
model Pairwise79 of Pairwise {
  nodes members { Controller { initial: clusterWith(features79, false) }, DirectedHost { features: features79 } }
  nodes room { Director { features: features79 } }
}

const features80: Features = Features(ticket: "freeze", quorumPolicy: "suicide", failing: "probe")
model Pairwise80 of Pairwise {
  nodes members { Controller { initial: clusterWith(features80, false) }, DirectedHost { features: features80 } }
  nodes room { Director { features: features80 } }
}

const features81: Features = Features(ticket: "opposite", failing: "probe")
model Pairwise81 of Pairwise {
  nodes members { Controller { initial: clusterWith(features81, false) }, DirectedHost { features: features81 } }
  nodes room { Director { features: features81 } }
}

const features82: Features = Features(promotion: "score")
model Pairwise82 of Pairwise {
  nodes members { Controller { initial: clusterWith(features82, false) }, DirectedHost { features: features82 } }
  nodes room { Director { features: features82 } }
}

const features83: Features = Features(promotion: "score", failing: "probe")
model Pairwise83 of Pairwise {
  nodes members { Controller { initial: clusterWith(features83, false) }, DirectedHost { features: features83 } }
  nodes room { Director { features: features83 } }
}

const features84: Features = Features(promotion: "score", failing: "start")
model Pairwise84 of Pairwise {
  nodes members { Controller { initial: clusterWith(features84, false) }, DirectedHost { features: features84 } }
  nodes room { Director { features: features84 } }
}

const features85: Features = Features(promotion: "score", failing: "monitor")
model Pairwise85 of Pairwise {
  nodes members { Controller { initial: clusterWith(features85, false) }, DirectedHost { features: features85 } }
  nodes room { Director { features: features85 } }
}

const features86: Features = Features(promotion: "score", failing: "promote")
model Pairwise86 of Pairwise {
  nodes members { Controller { initial: clusterWith(features86, false) }, DirectedHost { features: features86 } }
  nodes room { Director { features: features86 } }
}

const features87: Features = Features(promotion: "score", failing: "demote")
model Pairwise87 of Pairwise {
  nodes members { Controller { initial: clusterWith(features87, false) }, DirectedHost { features: features87 } }
  nodes room { Director { features: features87 } }
}

const features88: Features = Features(promotion: "score", failing: "stop")
model Pairwise88 of Pairwise {
  nodes members { Controller { initial: clusterWith(features88, false) }, DirectedHost { features: features88 } }
  nodes room { Director { features: features88 } }
}
