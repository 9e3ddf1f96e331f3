/// The settings of votequorum that stand behind the abstract ring's quorum.

use votequorum/messages: Device, Settings

const nodeIds: list<Node> = [1, 2, 3, 4, 5]

/// `count` nodes have one vote each. With a device, one of them reaches the `quorum`.
fn settingsFor(count: int, quorum: int, hasDevice: bool): Settings =
  Settings(
    votes: { n: 1 for n in take(nodeIds, count) },
    expectedVotes: if hasDevice then Some(2 * quorum - 1) else None,
    twoNode: false,
    device: if hasDevice then Some(Device(votes: Some(quorum - 1), timeout: 10s, syncTimeout: 30s)) else None
  )
