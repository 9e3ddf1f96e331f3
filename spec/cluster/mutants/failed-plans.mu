/// Faults in the handling of a plan that fails.

use cluster/controller: Controller
use cluster/models/failed-plans: DemotesWithoutPlan, LeaseEndsWithoutPlan, PassiveSiteWithoutPlan, PlanAbandonedOnOne,
  PlanAbandonedTwice, PlanFails, PlanFailsOnOne, QuorumLostWithoutPlan, ShutdownWithoutPlan, StopFailsWithoutPlan

/// An error in the planner ends every daemon.
mutant PlanErrorHalts of Controller on PlanFails {
  change `attempt(Computed(planTransition(input)), Thrown)` to `Computed(planTransition(input))`
  caught by breach
}

/// The others never learn that a member cannot plan, so one new ring follows another.
mutant HidesFailedPlan of Controller on PlanFailsOnOne {
  change `canPlan: not planFailed` to `canPlan: true`
  caught by ringStays
}

/// The members wait for ever for one that can plan again.
mutant NeverPlansAgain of Controller on PlanFailsOnOne {
  change `emit Announce(msg: CanPlan(ring, able: true))` to ``
  caught by resumes
}

/// Nothing makes the members plan again after an abandoned plan.
mutant NeverRetriesPlan of Controller on PlanAbandonedOnOne {
  change `emit Announce(msg: CanPlan(ring, able: self not in unableToPlan))` to ``
  caught by resumes
}

/// A member that has abandoned a computation tells the next ring that it can plan, and then takes the fallback alone.
mutant HidesAbandonedPlan of Controller on PlanAbandonedOnOne {
  change `noteFailedPlan(why)` to ``
  caught by admitsPause
}

/// A step that ends the pause and then plans is abandoned and repeated without end.
mutant RepeatsAbandonedStep of Controller on PlanAbandonedTwice {
  change `if armed(planPause) { abandonedFor := Some(HungPlan) }` to ``
  caught by pauseHolds
}

/// A partition without quorum keeps its resources.
mutant IdlesWithoutPlan of Controller on QuorumLostWithoutPlan {
  change `fallbackSteps(input)` to `{}`
  caught by stops
}

/// A restarted daemon takes the resources of a lost ticket for stopped.
mutant FallbackSkipsProbes of Controller on LeaseEndsWithoutPlan {
  change `limits.numbers - known` to `known - known`
  caught by stops
}

/// A resource whose stop has failed outlives its ticket.
mutant FallbackNeverFences of Controller on StopFailsWithoutPlan {
  change `hasFailedStop(h) or h.name in deadMan` to `h.name in deadMan`
  caught by stops
}

/// The dependents of a ticket's resource keep running.
mutant FallbackIgnoresDependents of Controller on DemotesWithoutPlan {
  change `closureOf(order.entails, lostWithTickets(cib))` to `lostWithTickets(cib)`
  caught by ordered
}

/// A node counts as shut down before its resources have stopped.
mutant FallbackLeavesEarly of Controller on ShutdownWithoutPlan {
  change `keys(due) - occupied` to `keys(due)`
  caught by releasedWhenStopped
}

/// A pending stop makes an instance count as promoted, so its node is fenced.
mutant FallbackFencesPassiveSite of Controller on PassiveSiteWithoutPlan {
  change `and showsRole(h, one)` to ``
  caught by notFenced
}
