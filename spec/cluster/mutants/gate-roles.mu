/// Ways in which the gate could forget a role.

use cluster/models/gate-roles: GateRemembers, GateRemembersUnprobed, RoleWitness
use cluster/models/gate-rules: GateExaminer, GateRules

/// A failed stop is taken to follow a demotion.
mutant FailedStopDemotes of RoleWitness on GateRemembers {
  change `o.task) else None` to `o.task) else get({ taskStop: started }, o.task)`
  caught by neverBelow
}

/// A missing agent proves that a known instance has stopped.
mutant MissingAgentProvesStop of RoleWitness on GateRemembers {
  change `(o.code)) else None` to `(o.code)) else get({ exitNotInstalled: stopped }, o.code)`
  caught by neverBelow
}

/// The `on-fail=ignore` of a recurring monitor also applies to a probe.
mutant ProbeInheritsIgnore of RoleWitness on GateRemembers {
  change `o.name == task and o.interval == 0` to `o.name == task`
  caught by neverBelow
}

/// Without probes, a refresh erases the role.
mutant RefreshErasesRole of RoleWitness on GateRemembersUnprobed {
  change `return if isBeingProbed then` to `return if isTrusted then stopped else if isBeingProbed then`
  caught by neverBelow
}

/// With `requires=quorum`, a holder that is online does not count.
mutant RequiresLiftsLimit of GateExaminer on GateRules {
  change `and not limits.isCountedOnline` to ``
  caught by asSpecified
}

/// A promotion counts only from its result.
mutant PromotionCountsLate of RoleWitness on GateRemembers {
  change `if record.basis == PromotionBegun then promoted` to `if false then promoted`
  caught by neverBelow
}

/// A result lowers the role although a later action has begun.
mutant OldResultLowersRole of RoleWitness on GateRemembers {
  change `if not isLatest or` to `if`
  caught by neverBelow
}

/// A confirmation is accepted while an action is in flight.
mutant ConfirmsBesidePending of RoleWitness on GateRemembers {
  change `hasPendingAction(h.entries)` to `false`
  caught by neverBelow
}

/// A daemon that has lost its state folder ignores what the other members know.
mutant TrustsEmptyFolder of RoleWitness on GateRemembers {
  change `where takesAll or` to `where`
  caught by neverBelow
}

/// A probe before the arrival of a migration lowers the role.
mutant EarlyProbeLowersRole of GateExaminer on GateRules {
  change `or record.basis == ArrivalExpected {` to `{`
  caught by asSpecified
}

/// An old belief that a node is clean erases later records.
mutant OldAbsenceErasesRoles of GateExaminer on GateRules {
  change `other.seq > a.seq` to `false`
  caught by asSpecified
}
