/// Transaction commit, the problem that two-phase commit solves, as in "Consensus on Transaction Commit" (Gray and Lamport).

use examples/two-phase: Resource, TwoPhase3

type Outcome = Undecided | Willing | Done | Undone

signal Consent(resource: Node)
signal Decide(resource: Node, commits: bool)

/// Sees all resources at once, and needs no messages.
machine Transaction {
  config {
    resources: set<Node>
  }
  state {
    outcomes: map<Node, Outcome> = { r: Undecided for r in config.resources }
  }
  on Consent(resource) {
    when outcomes[resource] == Undecided else "no longer working"
    outcomes[resource] := Willing
  }
  on Decide(resource, commits) {
    when outcomes[resource] in { Undecided, Willing } else "it has decided"
    if commits {
      when forall r, outcome in outcomes: outcome in { Willing, Done } else "not all have prepared"
      outcomes[resource] := Done
    } else {
      when no r, outcome in outcomes: outcome == Done else "another has committed"
      outcomes[resource] := Undone
    }
  }
}

stack Transacting = Transaction

model TransactionCommit {
  nodes 1 of Transacting { resources: { 2, 3, 4 } }
  world {
    operator Consent(resource in { 2, 3, 4 }) at any node
    operator Decide(resource in { 2, 3, 4 }, commits in { true, false }) at any node
  }
  expect holds, distinct 34
}

fn outcomeOf(r: Resource): Outcome =
  if r.phase == Working then Undecided
  else if r.phase == Ready then Willing
  else if r.phase == Committed then Done
  else Undone

/// The manager and the messages are hidden: their steps stutter.
model TwoPhaseCommits of TwoPhase3 {
  refines atomic: TransactionCommit { { r.id: outcomeOf(r) for r in resources } as 1.outcomes }
  expect holds, distinct 288
}
