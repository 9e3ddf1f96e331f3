/// The stacks that daemons run for satellites. A parent is a corosync node with two more machines, `ParentWords` and `Parent`. A
/// satellite runs the CPG service on top of its connection to a parent instead of a ring. `Beyond32` (models/satellite-nodes) has both
/// stacks.

use types: Multicast, Deliver
use evs: Evs
use totempg: Totempg
use sync: Sync
use cpg: Cpg
use votequorum: Votequorum
use cfg: Cfg
use views: Views
use view-filter: ViewFilter
use satellite/satellite: Satellite
use satellite/parent: Parent
use satellite/words: Word, Tell, Told

/// Encodes a message between parents. `read` decodes one, and returns an empty list for invalid bytes.
extern fn written(word: Word): text
extern fn read(body: text): list<Word>
extern fn sizeOf(body: text): int

/// The process group of the parents' messages. No process joins it, so corosync orders its messages but delivers them to no client.
const parents: text = "muster-satellites"

/// Carries the messages between parents as CPG multicasts.
machine ParentWords {
  on Tell(word) {
    let body = written(word)
    emit Multicast(payload: GroupMcast(group: parents, pid: 1, body: body, size: sizeOf(body)))
  }
  on Deliver(payload, from: peer) {
    when payload is GroupMcast(group, _, body, _) and group == parents else "it is not for parents"
    for word in read(body) { emit Told(word, from: peer) }
  }
}

stack CorosyncParent = Evs, Totempg, Sync, Cpg, Votequorum, Views, ViewFilter, Cfg, ParentWords, Parent
stack CorosyncSatellite = Satellite, Cpg, Cfg
