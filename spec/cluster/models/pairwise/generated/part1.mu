/// Some of the models that contain every pair of features. They are generated: `npx vitest run pairwise --update`.

use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise

const features1: Features = Features(group: true, quorumPolicy: "demote")
model Pairwise1 of Pairwise {
  nodes members { Controller { initial: clusterWith(features1, false) }, DirectedHost { features: features1 } }
  nodes room { Director { features: features1 } }
}

const features2: Features = Features(
  promotion: "score",
  notification: true,
  ticket: "stop",
  unfencing: true,
  onFail: "fence",
  failureTimeout: true,
  change: "restart",
  failing: "demote",
  everywhere: true,
  slowNode: 2
)
model Pairwise2 of Pairwise {
  nodes members { Controller { initial: clusterWith(features2, false) }, DirectedHost { features: features2 } }
  nodes room { Director { features: features2 } }
}

const features3: Features = Features(
  promotion: "location",
  ticket: "freeze",
  quorumPolicy: "suicide",
  onFail: "demote",
  failureTimeout: true,
  change: "reload",
  failing: "promote",
  slowNode: 2
)
model Pairwise3 of Pairwise {
  nodes members { Controller { initial: clusterWith(features3, false) }, DirectedHost { features: features3 } }
  nodes room { Director { features: features3 } }
}

const features4: Features = Features(
  migration: true,
  notification: true,
  group: true,
  unfencing: true,
  quorumPolicy: "ignore",
  onFail: "standby",
  failureTimeout: true,
  change: "reload",
  failing: "monitor",
  everywhere: true
)
model Pairwise4 of Pairwise {
  nodes members { Controller { initial: clusterWith(features4, false) }, DirectedHost { features: features4 } }
  nodes room { Director { features: features4 } }
}

const features5: Features = Features(
  promotion: "location",
  notification: true,
  ticket: "fence",
  unfencing: true,
  quorumPolicy: "freeze",
  onFail: "block",
  failing: "probe",
  everywhere: true,
  slowNode: 2
)
model Pairwise5 of Pairwise {
  nodes members { Controller { initial: clusterWith(features5, false) }, DirectedHost { features: features5 } }
  nodes room { Director { features: features5 } }
  expect violated fencedOnce
}

const features6: Features = Features(
  promotion: "score",
  migration: true,
  group: true,
  ticket: "opposite",
  quorumPolicy: "ignore",
  onFail: "ignore",
  change: "restart",
  failing: "start"
)
model Pairwise6 of Pairwise {
  nodes members { Controller { initial: clusterWith(features6, false) }, DirectedHost { features: features6 } }
  nodes room { Director { features: features6 } }
}

const features7: Features = Features(
  promotion: "location",
  notification: true,
  ticket: "demote",
  onFail: "stop",
  change: "restart",
  failing: "monitor"
)
model Pairwise7 of Pairwise {
  nodes members { Controller { initial: clusterWith(features7, false) }, DirectedHost { features: features7 } }
  nodes room { Director { features: features7 } }
}

const features8: Features = Features(
  promotion: "location",
  migration: true,
  group: true,
  ticket: "stop",
  quorumPolicy: "freeze",
  onFail: "fence",
  change: "reload",
  failing: "stop",
  everywhere: true
)
model Pairwise8 of Pairwise {
  nodes members { Controller { initial: clusterWith(features8, false) }, DirectedHost { features: features8 } }
  nodes room { Director { features: features8 } }
}

const features9: Features = Features(
  migration: true,
  unfencing: true,
  onFail: "standby",
  failing: "migrate_from",
  slowNode: 2
)
model Pairwise9 of Pairwise {
  nodes members { Controller { initial: clusterWith(features9, false) }, DirectedHost { features: features9 } }
  nodes room { Director { features: features9 } }
}

const features10: Features = Features(
  promotion: "location",
  notification: true,
  ticket: "demote",
  unfencing: true,
  quorumPolicy: "demote",
  onFail: "ignore",
  failureTimeout: true,
  failing: "start",
  everywhere: true,
  slowNode: 2
)
model Pairwise10 of Pairwise {
  nodes members { Controller { initial: clusterWith(features10, false) }, DirectedHost { features: features10 } }
  nodes room { Director { features: features10 } }
}

const features11: Features = Features(
  notification: true,
  group: true,
  ticket: "fence",
  quorumPolicy: "suicide",
  failureTimeout: true,
  change: "restart",
  failing: "notify",
  everywhere: true
)
model Pairwise11 of Pairwise {
  nodes members { Controller { initial: clusterWith(features11, false) }, DirectedHost { features: features11 } }
  nodes room { Director { features: features11 } }
}

const features12: Features = Features(
  notification: true,
  group: true,
  ticket: "opposite",
  quorumPolicy: "ignore",
  onFail: "block",
  failureTimeout: true,
  failing: "stop",
  slowNode: 2
)
model Pairwise12 of Pairwise {
  nodes members { Controller { initial: clusterWith(features12, false) }, DirectedHost { features: features12 } }
  nodes room { Director { features: features12 } }
}

const features13: Features = Features(
  promotion: "score",
  notification: true,
  group: true,
  ticket: "freeze",
  unfencing: true,
  quorumPolicy: "demote",
  onFail: "stop",
  change: "restart",
  failing: "promote",
  everywhere: true
)
model Pairwise13 of Pairwise {
  nodes members { Controller { initial: clusterWith(features13, false) }, DirectedHost { features: features13 } }
  nodes room { Director { features: features13 } }
}

const features14: Features = Features(
  migration: true,
  group: true,
  quorumPolicy: "freeze",
  onFail: "stop",
  failureTimeout: true,
  change: "reload",
  failing: "migrate_to",
  everywhere: true
)
model Pairwise14 of Pairwise {
  nodes members { Controller { initial: clusterWith(features14, false) }, DirectedHost { features: features14 } }
  nodes room { Director { features: features14 } }
}

const features15: Features = Features(
  promotion: "score",
  migration: true,
  group: true,
  ticket: "demote",
  quorumPolicy: "suicide",
  onFail: "block",
  change: "reload",
  failing: "demote",
  everywhere: true
)
model Pairwise15 of Pairwise {
  nodes members { Controller { initial: clusterWith(features15, false) }, DirectedHost { features: features15 } }
  nodes room { Director { features: features15 } }
}

const features16: Features = Features(
  promotion: "score",
  migration: true,
  notification: true,
  ticket: "opposite",
  unfencing: true,
  quorumPolicy: "freeze",
  change: "reload",
  failing: "notify",
  everywhere: true,
  slowNode: 2
)
model Pairwise16 of Pairwise {
  nodes members { Controller { initial: clusterWith(features16, false) }, DirectedHost { features: features16 } }
  nodes room { Director { features: features16 } }
}

const features17: Features = Features(
  promotion: "score",
  migration: true,
  group: true,
  ticket: "fence",
  unfencing: true,
  quorumPolicy: "suicide",
  onFail: "demote",
  failing: "monitor",
  everywhere: true
)
model Pairwise17 of Pairwise {
  nodes members { Controller { initial: clusterWith(features17, false) }, DirectedHost { features: features17 } }
  nodes room { Director { features: features17 } }
  expect violated fencedOnce
}

const features18: Features = Features(
  group: true,
  ticket: "fence",
  quorumPolicy: "demote",
  onFail: "fence",
  failureTimeout: true,
  change: "reload",
  failing: "probe"
)
model Pairwise18 of Pairwise {
  nodes members { Controller { initial: clusterWith(features18, false) }, DirectedHost { features: features18 } }
  nodes room { Director { features: features18 } }
}

const features19: Features = Features(
  promotion: "location",
  migration: true,
  notification: true,
  ticket: "fence",
  unfencing: true,
  quorumPolicy: "ignore",
  failureTimeout: true,
  change: "restart",
  slowNode: 2
)
model Pairwise19 of Pairwise {
  nodes members { Controller { initial: clusterWith(features19, false) }, DirectedHost { features: features19 } }
  nodes room { Director { features: features19 } }
  expect violated fencedOnce
}

const features20: Features = Features(
  ticket: "freeze",
  quorumPolicy: "freeze",
  onFail: "standby",
  failureTimeout: true,
  change: "restart",
  failing: "start"
)
model Pairwise20 of Pairwise {
  nodes members { Controller { initial: clusterWith(features20, false) }, DirectedHost { features: features20 } }
  nodes room { Director { features: features20 } }
}

const features21: Features = Features(
  promotion: "location",
  ticket: "stop",
  quorumPolicy: "demote",
  onFail: "standby",
  failureTimeout: true,
  failing: "demote"
)
model Pairwise21 of Pairwise {
  nodes members { Controller { initial: clusterWith(features21, false) }, DirectedHost { features: features21 } }
  nodes room { Director { features: features21 } }
}

const features22: Features = Features(
  migration: true,
  notification: true,
  unfencing: true,
  quorumPolicy: "suicide",
  onFail: "fence",
  failing: "stop"
)
model Pairwise22 of Pairwise {
  nodes members { Controller { initial: clusterWith(features22, false) }, DirectedHost { features: features22 } }
  nodes room { Director { features: features22 } }
  expect violated fencedOnce
}

const features23: Features = Features(
  promotion: "score",
  migration: true,
  notification: true,
  group: true,
  ticket: "freeze",
  change: "reload"
)
model Pairwise23 of Pairwise {
  nodes members { Controller { initial: clusterWith(features23, false) }, DirectedHost { features: features23 } }
  nodes room { Director { features: features23 } }
}

const features24: Features = Features(
  migration: true,
  notification: true,
  group: true,
  unfencing: true,
  quorumPolicy: "demote",
  onFail: "block",
  change: "reload",
  failing: "migrate_from",
  everywhere: true,
  slowNode: 2
)
model Pairwise24 of Pairwise {
  nodes members { Controller { initial: clusterWith(features24, false) }, DirectedHost { features: features24 } }
  nodes room { Director { features: features24 } }
}

const features25: Features = Features(
  ticket: "stop",
  quorumPolicy: "freeze",
  onFail: "ignore",
  change: "reload",
  failing: "monitor",
  everywhere: true,
  slowNode: 2
)
model Pairwise25 of Pairwise {
  nodes members { Controller { initial: clusterWith(features25, false) }, DirectedHost { features: features25 } }
  nodes room { Director { features: features25 } }
}

const features26: Features = Features(
  promotion: "score",
  unfencing: true,
  quorumPolicy: "suicide",
  onFail: "standby",
  failureTimeout: true,
  change: "restart",
  failing: "probe",
  everywhere: true
)
model Pairwise26 of Pairwise {
  nodes members { Controller { initial: clusterWith(features26, false) }, DirectedHost { features: features26 } }
  nodes room { Director { features: features26 } }
}

const features27: Features = Features(
  migration: true,
  notification: true,
  failureTimeout: true,
  failing: "migrate_to",
  slowNode: 2
)
model Pairwise27 of Pairwise {
  nodes members { Controller { initial: clusterWith(features27, false) }, DirectedHost { features: features27 } }
  nodes room { Director { features: features27 } }
}

const features28: Features = Features(
  migration: true,
  ticket: "demote",
  quorumPolicy: "ignore",
  onFail: "stop",
  failing: "probe",
  everywhere: true,
  slowNode: 2
)
model Pairwise28 of Pairwise {
  nodes members { Controller { initial: clusterWith(features28, false) }, DirectedHost { features: features28 } }
  nodes room { Director { features: features28 } }
}

const features29: Features = Features(
  promotion: "location",
  migration: true,
  notification: true,
  group: true,
  ticket: "opposite",
  onFail: "demote",
  failing: "promote",
  everywhere: true
)
model Pairwise29 of Pairwise {
  nodes members { Controller { initial: clusterWith(features29, false) }, DirectedHost { features: features29 } }
  nodes room { Director { features: features29 } }
}

const features30: Features = Features(
  migration: true,
  group: true,
  quorumPolicy: "suicide",
  onFail: "ignore",
  failureTimeout: true,
  change: "reload",
  failing: "start"
)
model Pairwise30 of Pairwise {
  nodes members { Controller { initial: clusterWith(features30, false) }, DirectedHost { features: features30 } }
  nodes room { Director { features: features30 } }
}
