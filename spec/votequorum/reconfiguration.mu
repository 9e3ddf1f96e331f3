/// The part of `Votequorum` that handles changes at run time: operators' requests, configuration reloads and a clean shutdown.
///
/// In `recount` and `majority`, the first boolean argument allows the number of votes needed for quorum to fall.

use totem/types: Change, Multicast, Leave
use votequorum/messages: ExpectedVotesChanged, Answered, SetExpectedVotes, SetNodeVotes, SetDeviceVotes,
  CancelWaitForAll, Reload, ShutDown, votesOfDevice, deviceFits

part of Votequorum {
  /// Applies a delivered `Reconfigure`. Every member does so, including the sender. `about` is the node whose votes change, or `None`
  /// for the quorum device.
  routine reconfigure(about: Node?, change: Change) {
    match change {
      ExpectedVotes(votes) => {
        if votes > 0 { setExpected(votes) }
        emit ExpectedVotesChanged(expected: mine().expected)
        // allow_downscale does not go below `floor`. `barrier` is the value that expected_votes_tracking has stored.
        floor := votes
        if tracks() { known[self].expected := max(mine().expected, barrier) }
        recount(true, false)
      }
      NodeVotes(votes) => {
        match about {
          None => deviceVotes := votes
          Some(node) => {
            when isKnown(node) else "the node is unknown"
            setVotes(node, votes)
          }
        }
        recount(true, false)
      }
      WaitForAllCancelled => {
        setWaiting(false)
        recount(false, false)
      }
    }
  }

  /// The expected votes may not be below the votes present, nor so high that a quorate cluster would lose quorum.
  on SetExpectedVotes(expected) {
    let fits = expected > 0 and expected >= total() and (not quorate or majority(expected, true) <= total())
    emit Answered(request: SetExpected, answer: if fits then Ok else InvalidParameter)
    when fits else "too few, or too many for a quorate cluster"
    setExpected(expected)
    emit Multicast(payload: Reconfigure(about: Some(self), change: ExpectedVotes(expected)))
  }

  /// The request is refused if the new votes would put quorum out of reach.
  on SetNodeVotes(node, votes) {
    if not isKnown(node) { emit Answered(request: SetVotes, answer: NameNotFound) }
    when isKnown(node) else "no such node was ever a member"
    let before = (get(known, node) ?? departed[node]).votes
    setVotes(node, votes)
    let fits = keepsQuorumInReach(votes)
    emit Answered(request: SetVotes, answer: if fits then Ok else InvalidParameter)
    if not fits { setVotes(node, before) }
    when fits else "the votes would put quorum out of reach"
    emit Multicast(payload: Reconfigure(about: Some(node), change: NodeVotes(votes)))
  }

  on SetDeviceVotes(votes) {
    let before = deviceVotes
    deviceVotes := votes
    let fits = keepsQuorumInReach(votes)
    emit Answered(request: SetVotes, answer: if fits then Ok else InvalidParameter)
    if not fits { deviceVotes := before }
    when fits else "the votes would put quorum out of reach"
    emit Multicast(payload: Reconfigure(about: None, change: NodeVotes(votes)))
  }

  /// Whether the votes present still reach quorum after a change. As in corosync, quorum must also be at least half of those votes,
  /// which can fail only with two_node.
  fn keepsQuorumInReach(votes: int): bool {
    let needed = majority(highestExpected(), true)
    return votes >= 0 and needed >= total() div 2 and needed <= total()
  }

  fn isKnown(node: Node): bool = node in keys(known) or node in keys(departed)

  routine setVotes(node: Node, votes: int) {
    if node in keys(known) { known[node].votes := votes } else { departed[node].votes := votes }
  }

  on CancelWaitForAll {
    // corosync clears the cmap key of the request, and treats that as a change of its configuration.
    if config.promises is Corosync31 { applySettings() }
    emit Multicast(payload: Reconfigure(about: Some(self), change: WaitForAllCancelled))
  }

  /// A reload may change votes, quorum_votes, expected_votes, two_node and the quorum device (votequorum(5)).
  on Reload(settings: new, succeeded) {
    let usable =
      succeeded
        and (new.expectedVotes is Some(_) or new.votes != {})
        and (not lastManActive or canBreakTies(new.votes, new.twoNode))
    emit Answered(request: ReadConfig, answer: if usable then Ok else InvalidParameter)
    // If the file was read but is unusable, the node multicasts its unchanged state.
    if succeeded and not usable {
      sendNodeInfo()
      sendDeviceInfo()
    }
    when usable else "the previous configuration stays in effect"
    // If both two_node and a device are configured, a registered device wins. Otherwise two_node does.
    let pairs = new.twoNode and not (new.device is Some(_) and registered())
    settings := new with { twoNode: pairs }
    // A quorum device may operate only if no option conflicts with it and its votes are valid. `pairs` is the resulting two_node.
    operable :=
      new.device == None
        or not (pairs or lastManActive or config.allowDownscale) and tieBreaker() is Off and deviceFits(new)
    applySettings()
  }

  /// Applies `settings` and multicasts the result. This overrides the votes and expected votes that operators have set.
  routine applySettings() {
    let old = mine()
    known[self] := old with { votes: ownVotes(settings.votes), expected: trackedExpected(settings) }
    floor := mine().expected
    deviceVotes := votesOfDevice(settings) ?? deviceVotes
    // A reload never restarts wait_for_all, but ends it if the two_node that implied it is removed.
    if not waits() { setWaiting(false) }
    sendNodeInfo()
    sendDeviceInfo()
    if mine().votes != old.votes {
      emit Multicast(payload: Reconfigure(about: Some(self), change: NodeVotes(mine().votes)))
    }
    if mine().expected != old.expected {
      emit Multicast(payload: Reconfigure(about: Some(self), change: ExpectedVotes(mine().expected)))
    }
  }

  /// Only allow_downscale distinguishes a node that leaves cleanly from one that is lost.
  on ShutDown {
    if config.allowDownscale {
      setFlag(Leaving, true)
      sendNodeInfo()
    } else {
      emit Leave
    }
  }
}
