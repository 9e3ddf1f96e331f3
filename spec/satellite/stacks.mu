/// The stacks that daemons run for satellites. A parent is a corosync node with two more machines, `ParentWords` and `Parent`. A
/// satellite runs the CPG service on top of its connection to a parent instead of a ring. `Beyond32` (satellite/models/whole-nodes) has
/// both stacks.

use totem/types: Multicast, Deliver
use totem/evs: Evs
use totem/totempg: Totempg
use totem/sync: Sync
use groups/cpg: Cpg
use votequorum/votequorum: Votequorum
use corosync/cfg: Cfg
use groups/views: Views
use groups/view-filter: ViewFilter
use satellite/satellite: Satellite
use satellite/parent: Parent
use satellite/messages: ParentMessage, ParentMulticast, ParentDeliver

/// Encodes a message between parents. `read` decodes one, and returns an empty list for invalid bytes.
extern fn written(word: ParentMessage): text
extern fn read(body: text): list<ParentMessage>
extern fn sizeOf(body: text): int

/// The process group of the parents' messages. No process joins it, so corosync orders its messages but delivers them to no client.
const parents: text = "muster-satellites"

/// Carries the messages between parents as CPG multicasts.
machine ParentWords {
  on ParentMulticast(content) {
    let body = written(content)
    emit Multicast(payload: GroupMcast(group: parents, pid: 1, body: body, size: sizeOf(body)))
  }
  on Deliver(payload, from: peer) {
    when payload is GroupMcast(group, _, body, _) and group == parents else "the message is not for the parents' group"
    for content in read(body) { emit ParentDeliver(content, from: peer) }
  }
}

stack CorosyncParent = Evs, Totempg, Sync, Cpg, Votequorum, Views, ViewFilter, Cfg, ParentWords, Parent
stack CorosyncSatellite = Satellite, Cpg, Cfg
