/// Faults in the withdrawal of starts and promotions.

use cluster/controller: Controller
use cluster/executor: Executor
use cluster/leases: Leases
use cluster/models/contracts/controller: StartsAtQuorumLoss
use cluster/models/withdrawals: WaitingStartInPair, WaitingStartIsFrozen, WaitingStartLosesLease,
  WaitingStartLosesQuorum, WaitingStartOnSatellite
use cluster/remote-executor: RemoteExecutor

/// A node begins a start that the gate admits before the loss of quorum is delivered, as in 0.7.0.
mutant StartsUntilLossIsDelivered of Controller on StartsAtQuorumLoss {
  change `not quorate or lapsed != {}` to `lapsed != {}`
  caught by withQuorum
}

/// A call that waits is never checked again, as in 0.7.0.
mutant KeepsWaitingStarts of Controller on WaitingStartLosesLease {
  change `if instances != {} { emit WithdrawActivations(instances) }` to ``
  caught by beginsWithLease
}

/// Only the delivery of a loss of quorum withdraws a call.
mutant WithdrawsAtDelivery of Controller on WaitingStartLosesQuorum {
  change `if not now { reviewActivations() }` to ``
  caught by beginsWithQuorum
}

/// A step of the clock counts only when the ring has learnt of it.
mutant StartsOnDoubtedLease of Leases on WaitingStartLosesLease {
  change `if unrenewed != {} { emit LeasesLapsed(tickets: unrenewed) }` to ``
  caught by beginsWithLease
}

/// The members go on waiting for the result of a withdrawn action.
mutant WithdrawsSilently of Controller on WaitingStartLosesQuorum {
  change `withoutPendingOperation(own, job) != own or phase == Acting and command in index.flying` to `false`
  caught by settles
}

/// A loss of quorum withdraws a start whatever `no-quorum-policy` says.
mutant WithdrawsFrozenStart of Controller on WaitingStartIsFrozen {
  change `limits.needsQuorum and role > limits.recoverable` to `limits.needsQuorum`
  caught by notWithdrawn
}

/// A satellite keeps the waiting calls of an earlier session, as in 0.7.0.
mutant SatelliteKeepsWaitingStarts of RemoteExecutor on WaitingStartOnSatellite {
  change `if instances != {}` to `if false`
  caught by beginsWithLease
}

/// The stop for a lost ticket waits for a start that has not begun, as in 0.7.0.
mutant StopAwaitsWaitingStart of Executor on WaitingStartOnSatellite {
  change `if interruptsMonitors(job.task)` to `if false`
  caught by beginsWithLease
}

/// An expiry is lost with its ring, and a member whose timer is later brings the grant back.
mutant ForgetsUndeliveredExpiry of Leases on WaitingStartInPair {
  change `expiries[ticket] := held[ticket].place` to ``
  caught by beginsWithLease
}
