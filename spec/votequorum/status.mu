/// The part of `Votequorum` that answers status queries, such as those of corosync-quorumtool. It changes no state.

use votequorum/messages: NodeRecord, NodeState, RingQuorum, GetQuorum, VotesReported, GetInfo, Info, NoInfo, votesOf

part of Votequorum {
  /// During a synchronisation, the votes are those of the last activated ring (`concludedVotes`), and `undecided` is the new ring.
  on GetQuorum {
    report()
    emit VotesReported(
      votes: concludedVotes ?? voteCount(),
      nodes: { n: stateOf(n, s) for n, s in departed + known },
      undecided: if syncing then Some(RingQuorum(ring: ring, members: current, quorate: false)) else None
    )
  }

  on GetInfo(about) {
    let node = about ?? self
    if isKnown(node) {
      reportInfo(node, get(known, node) ?? departed[node])
    } else {
      emit NoInfo(node: node)
    }
  }

  fn stateOf(node: Node, s: NodeRecord): NodeState =
    if s.member then Member else if Leaving in s.flags and node in current then Departing else Dead

  routine reportInfo(node: Node, s: NodeRecord) {
    emit Info(
      node: node,
      state: stateOf(node, s),
      votes: s.votes,
      expected: s.expected,
      highestExpected: highestExpected(),
      total: votesOf(known) + (if DeviceCastsVote in s.flags then deviceVotes else 0),
      quorum: quorum,
      quorate: quorate,
      twoNode: pair(),
      waitForAll: waits(),
      lastManStanding: lastManActive,
      autoTieBreaker: not tieBreaker() is Off,
      allowDownscale: config.allowDownscale,
      flags: s.flags,
      deviceName: deviceName,
      deviceVotes: deviceVotes
    )
  }
}
