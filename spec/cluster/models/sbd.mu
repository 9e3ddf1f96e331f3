/// The timing of fencing by a message on sbd's disk. One node holds the target's sbd, its watchdog and the fencer's wait, so all share a clock.
///
/// `fence_sbd` writes the message, and reports success after `msgwait`. The target's sbd reads its slot once a second, and resets the machine
/// if it finds the message. It feeds the watchdog for as long as its last read is younger than its I/O timeout plus that second. A target
/// that has lost its disk therefore lasts up to 4 s longer than the watchdog's timeout, and `msgwait` has to cover both.
///
/// The models check that the target has been reset when the fencer reports success (`wasReset`). They assume that a read takes no time or
/// fails, that the watchdog works as `cluster/watchdog` assumes, and that sbd runs on the target (`SbdNotRunning`).

use cluster/sbd-fencing: SbdAnnouncement, agreedSbdNodes, mayCallSbd, sbdNodesAfter

/// Faults at the target: its sbd hangs or is killed, or its reads of the disk fail from now on.
signal SbdHangs
signal DiskLost
/// The fencer writes the message.
signal WriteMessage

machine SbdTarget {
  config {
    watchdog: duration = 5s
    msgwait: duration = 10s
    runs: bool = true
  }
  state {
    hasMessage: bool = false
    hasDisk: bool = true
    isReset: bool = false
    countsAsFenced: bool = false
  }
  timer nextRead = 1s
  /// How long a read counts as recent: the default I/O timeout of 3 s, and one round of the loop.
  timer lastRead = 4s
  timer bite = config.watchdog
  timer fencerWaits = config.msgwait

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
  expect holds, distinct 423
}

/// A `msgwait` that only just exceeds the watchdog's timeout is too short for a target that has lost its disk.
model SbdShortMsgwait of SbdInTime {
  nodes { msgwait: 9s }
  expect violated wasReset
}

model SbdNotRunning of SbdInTime {
  nodes { runs: false }
  expect violated wasReset
}

// ---------------------------------------------------------------- announcements

/// A ring forms of all nodes but this one.
signal FormRingWithout(absent: Node)
/// The operator stops or starts the sbd of a node.
signal ToggleSbd(node: Node)

/// The announcements of three nodes, kept by one machine. The members of a ring hear each other at once.
machine SbdAnnouncements {
  config {
    /// The operator may also stop the sbd of a node that is cut off.
    careless: bool = false
  }
  state {
    members: set<Node> = { 1, 2, 3 }
    running: set<Node> = {}
    known: map<Node, set<Node>> = { 1: {}, 2: {}, 3: {} }
    /// The nodes for which some member would call the device.
    fenceable: set<Node> = {}
  }
  on FormRingWithout(absent) {
    members := keys(known) - { absent }
    announce()
  }
  on ToggleSbd(node) {
    when node in members or node not in running or config.careless else "no majority would hear of the stop"
    running := if node in running then running - { node } else running + { node }
    announce()
  }
  routine announce() {
    for n in members { known[n] := sbdNodesAfter(known[n], { m: m in running for m in members }) }
    let heard = { n: SbdAnnouncement(runs: n in running, known: known[n]) for n in members }
    fenceable := {
      target
      for target in keys(known)
      where exists n in members: mayCallSbd("off", target, agreedSbdNodes(known[n], heard))
    }
  }
}

stack SbdCluster = SbdAnnouncements

model SbdAnnounced {
  nodes 1 of SbdCluster
  world {
    operator FormRingWithout(absent in { 0, 1, 2, 3 }) at any node <= 5
    operator ToggleSbd(node in { 1, 2, 3 }) at any node <= 6
  }
  always runsSbd: 1.fenceable subset 1.running
  sometimes fencesLostNode: not 1.fenceable subset 1.members
  expect holds, distinct 3_900
}

model SbdStoppedUnheard of SbdAnnounced {
  nodes { careless: true }
  expect violated runsSbd
}
