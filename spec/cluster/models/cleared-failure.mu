/// A start with `on-fail=stop` fails while its parameters change. The change clears the failure before the resource has stopped.

use policy/ocf: taskStart
use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise

const corrected: Features = Features(onFail: "stop", failing: taskStart, change: "restart")

model ClearedBeforeStop of Pairwise {
  nodes members { Controller { initial: clusterWith(corrected, false) }, DirectedHost { features: corrected } }
  nodes room { Director { features: corrected } }
}
