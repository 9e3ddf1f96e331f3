/// The timing of fencing by a message on sbd's disk. One node holds the target's sbd, its watchdog and the fencer's wait, so all share a clock.
///
/// `fence_sbd` writes the message, and reports success after `msgwait`. The target's sbd reads its slot once a second, and resets the machine
/// if it finds the message. It feeds the watchdog for as long as its last read is younger than its I/O timeout plus that second. A target
/// that has lost its disk therefore lasts that much longer than the watchdog's timeout, and `msgwait` has to cover both.
///
/// The models check that the target has been reset when the fencer reports success (`wasReset`). They assume that a read takes no time or
/// fails, that the watchdog works as `cluster/watchdog` assumes, and that sbd runs on the target (`SbdNotRunning`).

use cluster/sbd-fencing: SbdDaemon, SbdDisks, lastSeen, mayCallSbd, sbdNodesAfter, shareMajority, shortestMsgwait

/// Faults at the target: its sbd hangs or is killed, or its reads of the disk fail from now on.
signal SbdHangs
signal DiskLost
/// The fencer writes the message.
signal WriteMessage

machine SbdTarget {
  config {
    /// In seconds.
    watchdog: int = 5
    ioTimeout: int = 3
    /// By how much `msgwait` exceeds the shortest one that a device accepts.
    margin: int = 0
    runs: bool = true
  }
  state {
    hasMessage: bool = false
    hasDisk: bool = true
    isReset: bool = false
    countsAsFenced: bool = false
  }
  timer nextRead = 1s
  /// How long a read counts as recent: the I/O timeout, and one round of the loop.
  timer lastRead = (config.ioTimeout + 1) * 1s
  timer bite = config.watchdog * 1s
  timer fencerWaits = (shortestMsgwait(config.watchdog, 1, config.ioTimeout) + config.margin) * 1s

  on start {
    when config.runs else "the machine runs no sbd"
    arm nextRead
    arm lastRead
    arm bite
  }
  on nextRead {
    when not isReset else "the machine is down"
    if hasDisk { arm lastRead }
    if hasDisk and hasMessage { isReset := true }
    if armed(lastRead) { arm bite }
    arm nextRead
  }
  ignore lastRead because "the next round of the loop no longer feeds the watchdog"
  on bite { isReset := true }
  on SbdHangs { cancel nextRead }
  on DiskLost { hasDisk := false }

  on WriteMessage {
    hasMessage := true
    arm fencerWaits
  }
  on fencerWaits { countsAsFenced := true }
}

stack SbdMachine = SbdTarget

/// sbd's default timeouts.
model SbdInTime {
  nodes 1 of SbdMachine
  world {
    clocks timed, tick 1s
    operator WriteMessage at any node <= 1
    operator SbdHangs at any node <= 1
    operator DiskLost at any node <= 1
  }
  always wasReset: 1.countsAsFenced implies 1.isReset
  sometimes counted: 1.countsAsFenced
  expect holds
}

model SbdSlowReads of SbdInTime {
  nodes { ioTimeout: 10 }
  expect holds
}

/// A `msgwait` that only just exceeds the watchdog's timeout is too short for a target that has lost its disk.
model SbdShortMsgwait of SbdInTime {
  nodes { margin: -1 }
  expect violated wasReset
}

model SbdNotRunning of SbdInTime {
  nodes { runs: false }
  expect violated wasReset
}

// ---------------------------------------------------------------- announcements

/// A ring forms of all nodes but this one.
signal FormRingWithout(absent: Node)
/// The operator stops the sbd of a node, or starts it on one disk. The device writes to the disk "a".
signal StopSbd(node: Node)
signal StartSbd(node: Node, disk: text)

fn onDisk(uuid: text): SbdDisks = SbdDisks(count: 1, uuids: { uuid })

/// The announcements of three nodes, kept by one machine. The members of a ring hear each other at once.
machine SbdAnnouncements {
  config {
    /// The operator may also stop the sbd of a node that is cut off.
    careless: bool = false
  }
  state {
    members: set<Node> = { 1, 2, 3 }
    running: map<Node, SbdDaemon> = {}
    known: map<Node, map<Node, SbdDaemon>> = { 1: {}, 2: {}, 3: {} }
    /// The nodes for which some member would call the device.
    fenceable: set<Node> = {}
  }
  on FormRingWithout(absent) {
    members := keys(known) - { absent }
    announce()
  }
  on StopSbd(node) {
    when node in members or config.careless else "no majority would hear of the stop"
    running := running - { node }
    announce()
  }
  on StartSbd(node, disk) {
    when node not in running else "its sbd runs"
    running[node] := SbdDaemon(disks: onDisk(disk), ioTimeout: 3)
    announce()
  }
  routine announce() {
    for n in members { known[n] := sbdNodesAfter(known[n], members, running & members) }
    fenceable := { target for target in keys(known) where exists n in members: fences(n, target) }
  }
  fn fences(n: Node, target: Node): bool {
    let seen = lastSeen(target, known[n], known & members)
    return mayCallSbd("off", seen) and forall one in seen: shareMajority(onDisk("a"), one.disks)
  }
}

stack SbdCluster = SbdAnnouncements

model SbdAnnounced {
  nodes 1 of SbdCluster
  world {
    operator FormRingWithout(absent in { 0, 1, 2, 3 }) at any node <= 5
    operator StopSbd(node in { 1, 2, 3 }) at any node <= 2
    operator StartSbd(node in { 1, 2, 3 }, disk in { "a", "b" }) at any node <= 4
  }
  always runsSbd: 1.fenceable subset keys(1.running)
  always readsDisk: forall _, daemon in 1.running & 1.fenceable: daemon.disks == onDisk("a")
  sometimes fencesLostNode: not 1.fenceable subset 1.members
  expect holds
}

model SbdStoppedUnheard of SbdAnnounced {
  nodes { careless: true }
  expect violated runsSbd
}
