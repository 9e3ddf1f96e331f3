/// Detects members whose controller uses another protocol version.
///
/// Controllers of different versions must not act on each other's messages. Each version therefore has its own process group, and a
/// controller does nothing until every member of its ring has reported in that group. A mixed ring thus stalls on both sides. This
/// machine only identifies the cause: each member multicasts its version on each new ring, and a mismatch is reported as
/// `Incompatible`.

use totem/types: Deliver, Multicast, Regular, SyncDone

/// Increment this, and the number in the group's name in `cluster/stacks`, whenever the messages or the decisions derived from them
/// change.
const protocolVersion: int = 3

/// These group names never change. An announcement carries the sender's version in the process id field. Versions 1 and 2 announce
/// nothing, and share `unversionedGroup`.
const versionGroup: text = "muster-version"
const unversionedGroup: text = "muster-resources"

/// The body of the announcement. Earlier releases of version 3 send an empty body, and ignore this one.
const ability: text = "satellites"

/// A member uses another version. `None` means version 1 or 2.
signal Incompatible(node: Node, version: int?)

type Foreign = { version: int? }

machine Versions {
  state {
    /// The members of this ring that use another version.
    foreign: map<Node, Foreign> = {}
    /// The members of this version whose release cannot run resources on satellites.
    unable: set<Node> = {}
  }
  on Regular {
    foreign := {}
    unable := {}
  }
  on SyncDone {
    emit Multicast(payload: GroupMcast(group: versionGroup, pid: protocolVersion, body: ability, size: 10))
  }

  on Deliver(payload, from: peer) {
    match payload {
      GroupMcast(group, version, _, _) where group == versionGroup and version != protocolVersion => note(
        peer,
        Some(version)
      )
      GroupMcast(group, _, body, _) where group == versionGroup and body == "" => unable := unable + { peer }
      GroupMcast(group, _, _, _) where group == unversionedGroup => note(peer, None)
      _ => ignore "the message shows no other version"
    }
  }
  routine note(node: Node, version: int?) {
    when node not in keys(foreign) else "once on each ring"
    foreign[node] := Foreign(version: version)
    emit Incompatible(node, version: version)
  }
}
