/// Paxos (Leslie Lamport), after his spec PaxosHowToWinATuringAward/Paxos in tlaplus/Examples.
/// Leaders have no state and read every message ever sent, so the whole system is one machine.

type Vote = { ballot: int, value: int }
type Promise = { acceptor: int, ballot: int, latest: Vote? }

signal Prepare(ballot: int)
signal Join(acceptor: int, ballot: int)
signal Propose(ballot: int, value: int)
signal Accept(acceptor: int, ballot: int)

const quorums: set<set<int>> = { { 0, 1 }, { 0, 2 }, { 1, 2 } }

machine Synod {
  state {
    joined: list<int> = [-1, -1, -1]
    latest: list<Vote?> = [None, None, None]
    // The messages of phases 1a, 1b, 2a and 2b.
    prepared: set<int> = {}
    promises: set<Promise> = {}
    proposals: map<int, int> = {}
    votes: list<set<Vote>> = [{}, {}, {}]
  }

  on Prepare(ballot) { prepared := prepared + { ballot } }

  on Join(acceptor, ballot) {
    when ballot in prepared and ballot > joined[acceptor] else "no higher ballot"
    joined[acceptor] := ballot
    promises := promises + { Promise(acceptor: acceptor, ballot: ballot, latest: latest[acceptor]) }
  }

  on Propose(ballot, value) {
    when ballot not in keys(proposals) else "one proposal for each ballot"
    when exists quorum in quorums: allows(quorum, ballot, value) else "no quorum allows the value"
    proposals[ballot] := value
  }

  on Accept(acceptor, ballot) {
    when ballot in keys(proposals) and ballot >= joined[acceptor] else "no proposal that it may accept"
    let vote = Vote(ballot: ballot, value: proposals[ballot])
    joined[acceptor] := ballot
    latest[acceptor] := Some(vote)
    votes[acceptor] := votes[acceptor] + { vote }
  }

  /// All of the quorum have promised, and the highest vote that they report, if any, is for this value.
  fn allows(quorum: set<int>, ballot: int, value: int): bool {
    let answers = [p for p in promises where p.ballot == ballot and p.acceptor in quorum]
    let none = Vote(ballot: -1, value: value)
    let highest = last([p.latest ?? none for p in answers by (p.latest ?? none).ballot]) ?? none
    return size(answers) == size(quorum) and highest.value == value
  }

  fn chosen(): set<int> =
    {
      vote.value
      for vote in votes[0] + votes[1]
      where exists quorum in quorums: forall acceptor in quorum: vote in votes[acceptor]
    }
}

stack Synods = Synod

model Paxos {
  nodes 1 of Synods
  world {
    operator Prepare(ballot in 0 .. 1) at 1
    operator Join(acceptor in 0 .. 2, ballot in 0 .. 1) at 1
    operator Propose(ballot in 0 .. 1, value in 1 .. 2) at 1
    operator Accept(acceptor in 0 .. 2, ballot in 0 .. 1) at 1
  }
  always agreement: size(1.chosen) <= 1
  sometimes decided: size(1.chosen) == 1
  expect holds, distinct 3_921
}
