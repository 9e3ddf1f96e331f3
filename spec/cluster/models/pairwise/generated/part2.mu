/// Some of the models that contain every pair of features. They are generated: `npx vitest run pairwise --update`.

use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise

const features31: Features = Features(
  promotion: "score",
  notification: true,
  ticket: "fence",
  onFail: "block",
  failureTimeout: true,
  change: "restart",
  failing: "stop",
  slowNode: 2
)
model Pairwise31 of Pairwise {
  nodes members { Controller { initial: clusterWith(features31, false) }, DirectedHost { features: features31 } }
  nodes room { Director { features: features31 } }
}

const features32: Features = Features(
  promotion: "location",
  migration: true,
  notification: true,
  group: true,
  ticket: "freeze",
  unfencing: true,
  quorumPolicy: "ignore",
  failureTimeout: true,
  failing: "notify"
)
model Pairwise32 of Pairwise {
  nodes members { Controller { initial: clusterWith(features32, false) }, DirectedHost { features: features32 } }
  nodes room { Director { features: features32 } }
}

const features33: Features = Features(
  promotion: "location",
  notification: true,
  unfencing: true,
  quorumPolicy: "ignore",
  onFail: "demote",
  failureTimeout: true,
  change: "restart",
  failing: "promote",
  everywhere: true
)
model Pairwise33 of Pairwise {
  nodes members { Controller { initial: clusterWith(features33, false) }, DirectedHost { features: features33 } }
  nodes room { Director { features: features33 } }
  expect violated comesToRest
}

const features34: Features = Features(
  migration: true,
  quorumPolicy: "ignore",
  onFail: "stop",
  failureTimeout: true,
  failing: "migrate_from",
  everywhere: true
)
model Pairwise34 of Pairwise {
  nodes members { Controller { initial: clusterWith(features34, false) }, DirectedHost { features: features34 } }
  nodes room { Director { features: features34 } }
}

const features35: Features = Features(
  ticket: "opposite",
  quorumPolicy: "demote",
  onFail: "fence",
  failureTimeout: true,
  change: "reload",
  failing: "monitor",
  slowNode: 2
)
model Pairwise35 of Pairwise {
  nodes members { Controller { initial: clusterWith(features35, false) }, DirectedHost { features: features35 } }
  nodes room { Director { features: features35 } }
}

const features36: Features = Features(
  promotion: "score",
  migration: true,
  group: true,
  ticket: "demote",
  unfencing: true,
  quorumPolicy: "freeze",
  failing: "promote"
)
model Pairwise36 of Pairwise {
  nodes members { Controller { initial: clusterWith(features36, false) }, DirectedHost { features: features36 } }
  nodes room { Director { features: features36 } }
}

const features37: Features = Features(
  promotion: "location",
  ticket: "stop",
  quorumPolicy: "suicide",
  onFail: "stop",
  failureTimeout: true,
  failing: "start",
  slowNode: 2
)
model Pairwise37 of Pairwise {
  nodes members { Controller { initial: clusterWith(features37, false) }, DirectedHost { features: features37 } }
  nodes room { Director { features: features37 } }
}

const features38: Features = Features(ticket: "stop", unfencing: true, quorumPolicy: "ignore", failing: "probe")
model Pairwise38 of Pairwise {
  nodes members { Controller { initial: clusterWith(features38, false) }, DirectedHost { features: features38 } }
  nodes room { Director { features: features38 } }
}

const features39: Features = Features(
  promotion: "location",
  migration: true,
  ticket: "opposite",
  quorumPolicy: "ignore",
  onFail: "stop",
  failing: "demote"
)
model Pairwise39 of Pairwise {
  nodes members { Controller { initial: clusterWith(features39, false) }, DirectedHost { features: features39 } }
  nodes room { Director { features: features39 } }
}

const features40: Features = Features(
  ticket: "fence",
  unfencing: true,
  onFail: "ignore",
  failureTimeout: true,
  failing: "start",
  slowNode: 2
)
model Pairwise40 of Pairwise {
  nodes members { Controller { initial: clusterWith(features40, false) }, DirectedHost { features: features40 } }
  nodes room { Director { features: features40 } }
}

const features41: Features = Features(
  promotion: "score",
  ticket: "opposite",
  quorumPolicy: "suicide",
  failureTimeout: true
)
model Pairwise41 of Pairwise {
  nodes members { Controller { initial: clusterWith(features41, false) }, DirectedHost { features: features41 } }
  nodes room { Director { features: features41 } }
}

const features42: Features = Features(migration: true, ticket: "freeze", onFail: "block", failing: "probe")
model Pairwise42 of Pairwise {
  nodes members { Controller { initial: clusterWith(features42, false) }, DirectedHost { features: features42 } }
  nodes room { Director { features: features42 } }
}

const features43: Features = Features(
  promotion: "score",
  ticket: "freeze",
  quorumPolicy: "demote",
  failureTimeout: true,
  failing: "stop"
)
model Pairwise43 of Pairwise {
  nodes members { Controller { initial: clusterWith(features43, false) }, DirectedHost { features: features43 } }
  nodes room { Director { features: features43 } }
}

const features44: Features = Features(
  promotion: "location",
  migration: true,
  quorumPolicy: "freeze",
  failing: "demote",
  slowNode: 2
)
model Pairwise44 of Pairwise {
  nodes members { Controller { initial: clusterWith(features44, false) }, DirectedHost { features: features44 } }
  nodes room { Director { features: features44 } }
}

const features45: Features = Features(
  promotion: "location",
  migration: true,
  ticket: "fence",
  onFail: "standby",
  failing: "promote"
)
model Pairwise45 of Pairwise {
  nodes members { Controller { initial: clusterWith(features45, false) }, DirectedHost { features: features45 } }
  nodes room { Director { features: features45 } }
}

const features46: Features = Features(
  migration: true,
  quorumPolicy: "suicide",
  onFail: "fence",
  change: "reload",
  failing: "migrate_to",
  everywhere: true
)
model Pairwise46 of Pairwise {
  nodes members { Controller { initial: clusterWith(features46, false) }, DirectedHost { features: features46 } }
  nodes room { Director { features: features46 } }
}

const features47: Features = Features(
  ticket: "demote",
  quorumPolicy: "ignore",
  onFail: "fence",
  change: "restart",
  failing: "stop",
  everywhere: true
)
model Pairwise47 of Pairwise {
  nodes members { Controller { initial: clusterWith(features47, false) }, DirectedHost { features: features47 } }
  nodes room { Director { features: features47 } }
}

const features48: Features = Features(
  promotion: "location",
  migration: true,
  ticket: "stop",
  onFail: "block",
  failureTimeout: true,
  failing: "promote"
)
model Pairwise48 of Pairwise {
  nodes members { Controller { initial: clusterWith(features48, false) }, DirectedHost { features: features48 } }
  nodes room { Director { features: features48 } }
}

const features49: Features = Features(
  migration: true,
  notification: true,
  unfencing: true,
  quorumPolicy: "ignore",
  onFail: "block",
  failureTimeout: true,
  change: "reload",
  failing: "migrate_to",
  everywhere: true,
  slowNode: 2
)
model Pairwise49 of Pairwise {
  nodes members { Controller { initial: clusterWith(features49, false) }, DirectedHost { features: features49 } }
  nodes room { Director { features: features49 } }
}

const features50: Features = Features(
  promotion: "location",
  notification: true,
  failureTimeout: true,
  failing: "notify"
)
model Pairwise50 of Pairwise {
  nodes members { Controller { initial: clusterWith(features50, false) }, DirectedHost { features: features50 } }
  nodes room { Director { features: features50 } }
}

const features51: Features = Features(
  migration: true,
  quorumPolicy: "suicide",
  change: "reload",
  failing: "migrate_from"
)
model Pairwise51 of Pairwise {
  nodes members { Controller { initial: clusterWith(features51, false) }, DirectedHost { features: features51 } }
  nodes room { Director { features: features51 } }
}

const features52: Features = Features(ticket: "stop", unfencing: true, quorumPolicy: "freeze", slowNode: 2)
model Pairwise52 of Pairwise {
  nodes members { Controller { initial: clusterWith(features52, false) }, DirectedHost { features: features52 } }
  nodes room { Director { features: features52 } }
}

const features53: Features = Features(migration: true, ticket: "freeze", quorumPolicy: "freeze", failing: "monitor")
model Pairwise53 of Pairwise {
  nodes members { Controller { initial: clusterWith(features53, false) }, DirectedHost { features: features53 } }
  nodes room { Director { features: features53 } }
}

const features54: Features = Features(
  migration: true,
  ticket: "freeze",
  onFail: "fence",
  failureTimeout: true,
  failing: "start"
)
model Pairwise54 of Pairwise {
  nodes members { Controller { initial: clusterWith(features54, false) }, DirectedHost { features: features54 } }
  nodes room { Director { features: features54 } }
}

const features55: Features = Features(
  promotion: "location",
  notification: true,
  ticket: "freeze",
  onFail: "ignore",
  change: "restart",
  failing: "promote"
)
model Pairwise55 of Pairwise {
  nodes members { Controller { initial: clusterWith(features55, false) }, DirectedHost { features: features55 } }
  nodes room { Director { features: features55 } }
}

const features56: Features = Features(
  ticket: "opposite",
  unfencing: true,
  onFail: "standby",
  failureTimeout: true,
  change: "restart",
  failing: "probe"
)
model Pairwise56 of Pairwise {
  nodes members { Controller { initial: clusterWith(features56, false) }, DirectedHost { features: features56 } }
  nodes room { Director { features: features56 } }
}

const features57: Features = Features(
  promotion: "location",
  ticket: "fence",
  unfencing: true,
  quorumPolicy: "demote",
  onFail: "stop",
  failing: "demote"
)
model Pairwise57 of Pairwise {
  nodes members { Controller { initial: clusterWith(features57, false) }, DirectedHost { features: features57 } }
  nodes room { Director { features: features57 } }
  expect violated fencedOnce
}

const features58: Features = Features(
  promotion: "score",
  ticket: "demote",
  quorumPolicy: "demote",
  onFail: "demote",
  failureTimeout: true,
  failing: "promote"
)
model Pairwise58 of Pairwise {
  nodes members { Controller { initial: clusterWith(features58, false) }, DirectedHost { features: features58 } }
  nodes room { Director { features: features58 } }
}

const features59: Features = Features(
  promotion: "location",
  ticket: "stop",
  quorumPolicy: "freeze",
  onFail: "demote",
  change: "restart",
  failing: "promote",
  everywhere: true
)
model Pairwise59 of Pairwise {
  nodes members { Controller { initial: clusterWith(features59, false) }, DirectedHost { features: features59 } }
  nodes room { Director { features: features59 } }
}

const features60: Features = Features(
  notification: true,
  ticket: "stop",
  unfencing: true,
  quorumPolicy: "demote",
  failureTimeout: true,
  change: "restart",
  failing: "notify"
)
model Pairwise60 of Pairwise {
  nodes members { Controller { initial: clusterWith(features60, false) }, DirectedHost { features: features60 } }
  nodes room { Director { features: features60 } }
}
