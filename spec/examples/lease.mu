/// Leases under clocks that drift (Gray and Cheriton, "Leases", 1989). A lender grants the lease to one borrower at a time, and grants
/// it again when it has expired by the lender's clock. A borrower uses it until it expires by its own clock. The borrower's term starts
/// with its request, since the delay of the answer is unknown, and must be shorter by more than the possible drift.

message Ask
message Lease
/// An input from the environment: a borrower needs the lease.
signal Want

machine Lender {
  config {
    term: duration
  }
  phases Free, Lent
  timer ends = config.term

  on Ask from borrower in Free {
    become Lent
    arm ends
    send Lease to borrower
  }
  ignore Ask in Lent because "it is lent"
  on ends in Lent { become Free }
  ignore ends in Free because "nothing is lent"
}

machine Borrower {
  config {
    lender: Node
    term: duration
  }
  phases Idle, Asking, Acting
  timer ends = config.term

  on Want in Idle {
    become Asking
    arm ends
    send Ask to config.lender
  }
  ignore Want in Asking, Acting because "it has asked"
  on Lease in Asking { become Acting }
  ignore Lease in Idle, Acting because "it came too late"
  on ends in Asking, Acting { become Idle }
  ignore ends in Idle because "nothing was asked"
}

stack Lending = Lender
stack Borrowing = Borrower

/// A message takes less than a term, so an answer always belongs to the latest request.
model Leases {
  nodes lender: 1 of Lending { term: 5s }
  nodes borrowers: 2 of Borrowing { lender: 1, term: 3s }
  world {
    links datagram, lossy <= 1, delay 0s .. 1s
    clocks timed, tick 500ms
    operator Want at borrowers
  }
  always alone: no a, b in borrowers: a != b and a.phase == Acting and b.phase == Acting
  sometimes acts: exists b in borrowers: b.phase == Acting
  expect holds, distinct 3_158
}
/// The lender's clock gains a tenth and the borrower's loses a tenth, so the terms last 4.5 and 3.3 seconds.
model LeasesDrift of Leases {
  world {
    clocks timed, tick 500ms, drift 1 in 10
  }
  expect holds, distinct 534_771
}
/// With a drift of a third, the terms last 3.75 and 4.5 seconds.
model LeasesLoose of Leases {
  world {
    clocks timed, tick 500ms, drift 1 in 3
  }
  expect violated alone in 14 steps
}
/// Equal terms: both end within one tick, in either order.
model LeasesEqual of Leases {
  nodes lender { term: 3s }
  expect violated alone in 13 steps
}
