/// Models that together contain every pair of features. They are generated: `npx vitest run pairwise --update`.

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
