/// Quorum in `muster check CIB.xml`: the result of votequorum once a membership has settled. All nodes have been members before the
/// first fault, so wait_for_all has no effect.

/// The quorum settings of a cluster. `votes` has those of each node, and `device` those that the quorum device gives to this partition.
/// `tieBreakers` lists the nodes in the order of auto_tie_breaker_node, and `decider` is the first of them in the last majority.
type Voting = {
  votes: map<int, int>,
  device: int,
  deviceVotesForAll: bool,
  expected: int,
  twoNode: bool,
  lastManStanding: bool,
  tieBreakers: list<int>,
  decider: int?
}

/// The settings that pcs and crmsh write by default: one vote for each node, and two_node for a pair.
fn defaultVoting(hosts: set<int>): Voting =
  Voting(
    votes: { h: 1 for h in hosts },
    device: 0,
    deviceVotesForAll: false,
    expected: size(hosts),
    twoNode: size(hosts) == 2,
    lastManStanding: false,
    tieBreakers: [],
    decider: None
  )

fn votesAmong(voting: Voting, up: set<int>): int = sum([v for h, v in voting.votes where h in up]) + voting.device

fn hasMajority(voting: Voting, up: set<int>): bool =
  2 * votesAmong(voting, up) > voting.expected or voting.twoNode and size(up) <= 2 and voting.tieBreakers == []

fn isQuorate(voting: Voting, up: set<int>): bool =
  hasMajority(voting, up) or votesAmong(voting, up) == voting.expected div 2 and voting.decider ?? -1 in up

/// The settings after these nodes have been the members for longer than last_man_standing_window.
fn settleVoting(inout voting: Voting, up: set<int>) {
  let total = votesAmong(voting, up)
  voting.expected := if voting.lastManStanding and isQuorate(voting, up) then total else max(voting.expected, total)
  if hasMajority(voting, up) {
    voting.decider := first([h for h in voting.tieBreakers where h in up])
  }
}

/// The settings as a node sees them that is cut off. The quorum device votes for the other side.
fn cutOff(voting: Voting): Voting = if voting.deviceVotesForAll then voting else voting with { device: 0 }
