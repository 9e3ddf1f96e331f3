/// Faults that keep the controller from coming to rest, or let it act before it knows a resource's state.

use cluster/controller: Controller
use cluster/models/dry-run: Forecaster
use cluster/models/ordinary-day: DryRunOfCleanup, PromotedAfterProbe
use cluster/models/settling: BothPromotionsFail, CloneRestartKeepsAttributes, NewAgentProbed, PromotionBacksOff,
  RefreshedAfterRestartByHand, RestartKeepsAttribute, RevokeBesideRestart

/// A revocation waits for a graph without any stop, and each further transition restarts a healthy resource.
mutant RevocationWaitsForRestarts of Controller on RevokeBesideRestart {
  change `not urgent and isVacated(work, plan.graph, ticket)` to `not urgent and no _, s in plan.graph:
    s.command is RunOperation(_, _)`
  caught by comesToRest
}

/// The history of a replaced agent is deleted in the transition that starts the resource.
mutant OldAgentsHistoryTrusted of Controller on NewAgentProbed {
  change `for name in names { deleteHistory(h, name) }` to ``
  caught by probedFirst
}

/// The deletion of an attribute by a stop interrupts the restart, and the next transition stops what needs the attribute.
mutant AttributeInterruptsRestart of Controller on RestartKeepsAttribute {
  change `restarting := completing` to `restarting := {}`
  caught by undisturbed
}

/// Only the instance that has deleted its attribute first completes its restart.
mutant OnlyFirstInstanceRestarts of Controller on CloneRestartKeepsAttributes {
  change `aborted and restarting == {}` to `aborted`
  caught by undisturbed
}

/// A refresh probes only with the parameters of the start, so a restart by hand goes unnoticed.
mutant RefreshKeepsOldParameters of Controller on RefreshedAfterRestartByHand {
  change `beginOperation(h, job, None)` to `beginOperation(h,
    if job.task == "monitor" then job with { expected: 7 } else job, None)`
  caught by undisturbed
}

/// No transition follows the probe that makes a promotion score count.
mutant RestsBeforePromotion of Controller on PromotedAfterProbe {
  change `mayEnablePromotion(s.command, cib)` to `false`
  caught by hasPrimary
}

/// No transition follows the pause, so the role stays vacant until the next recheck.
mutant PauseNeverEnds of Controller on PromotionBacksOff {
  change `PauseOver => endPause()` to `PauseOver => return`
  caught by succeeds
}

/// Two nodes whose promotions fail pass the role back and forth without a pause.
mutant BestNodesAlternate of Controller on BothPromotionsFail {
  change `noteFailedPromotion(from, job.name)` to ``
  caught by pauses
}

/// The dry run takes the probes of a cleanup for done, and predicts a move that waits for the next event.
mutant PredictsBeyondProbe of Forecaster on DryRunOfCleanup {
  change `if findsActive then` to `if true then`
  caught by allAsPredicted
}

/// A plan follows each probe that makes a promotion score count, so a cleanup moves a healthy primary.
mutant CleanupMovesPrimary of Controller on DryRunOfCleanup {
  change `and not probesFullyPromoted(s, work)` to ``
  caught by staysPromoted
}
