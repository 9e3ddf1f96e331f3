/// Faults that only simulations of complete nodes detect: in services during a ring change, in the packing of messages, and one in the
/// ring protocol that needs five nodes. Other implementations had M18, M24, M25, M26 and M29.

use totem/evs: Evs
use totem/totempg: Totempg
use totem/sync: Sync
use groups/cpg: Cpg
use corosync/models/simulated: Clusters2, ClustersTalk, ClustersComing

/// As in corosync, a node answers every join message that lists further nodes as failed. Two nodes can then answer each other for ever,
/// and the consensus timeout never expires.
mutant AnswersEveryJoin of Evs on Clusters2 {
  change `when tells or config.answersStaleJoins else "whom it accuses is no news, as it was not of our ring"` to ``
  caught by calm
}

/// A service's synchronisation messages are queued until the end of that same synchronisation.
mutant NothingUrgent of Totempg on ClustersTalk {
  change `emit Send(body: body(end), urgent: synchronising)` to `emit Send(body: body(end), urgent: false)`
  caught by verdictsSettle
}

/// Fragments from before a synchronisation share a reassembly buffer with those sent during it.
mutant OneBuffer of Totempg on ClustersTalk {
  change `get(if synchronising then openDuringSync else open, peer)` to `get(open, peer)`
  change `if synchronising { openDuringSync[peer] := after } else { open[peer] := after }` to `open[peer] := after`
  caught by unbroken
}

/// Buffers change with the ring and not with the end of its synchronisation (M18, e7a82370).
mutant SwitchesEarly of Totempg on ClustersTalk {
  change `open := open & members
    openDuringSync := {}` to `open := {}
    openDuringSync := {}`
  caught by unbroken
}

/// When one message cannot be reassembled, the buffers of all senders are discarded (M29, 74f6309d).
mutant ThrowsAllAway of Totempg on ClustersTalk {
  change `after := emptyAssembly(0, goesOn != 0)` to `after := emptyAssembly(0, goesOn != 0)
      open := {}`
  caught by unbroken
}

/// A service's barrier is sent before its synchronisation messages.
mutant BarrierFirst of Sync on ClustersComing {
  change `emit Turn(service: turns[0])
      emit TurnQueued` to `emit TurnQueued
      emit Turn(service: turns[0])`
  caught by groupsSettle
}

/// An interrupted synchronisation leaves its join lists to the next one, which creates phantom members (M24, 2ab885ab).
mutant KeepsLists of Cpg on ClustersComing {
  change `listed := {}
    synchronised := false
  }` to `synchronised := false
  }`
  caught by groupsSettle
}

/// A service begins with a new ring only when its turn comes (M25, 154895df).
mutant BeginsInItsTurn of Cpg on ClustersComing {
  change `listed := {}
    synchronised := false
  }` to `listed := {}
  }`
  change `emit Multicast(payload: Downlist(` to `synchronised := false
    emit Multicast(payload: Downlist(`
  caught by unbroken
}

/// Join lists are applied before the lost nodes are known (M26, 35446d6b).
mutant ListsFirst of Cpg on ClustersComing {
  change `JoinList(theirs) => {` to `JoinList(theirs) => {
        processes := processes + { Process(group: p.group, node: peer, pid: p.pid) for p in theirs }`
  caught by member
}
