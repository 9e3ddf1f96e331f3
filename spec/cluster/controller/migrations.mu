/// Tracks the live migrations of the transition, and the resources that one may have left active (see `cluster/migration`).

use policy/cib: Cib
use policy/ocf: taskMigrateFrom
use cluster/migration: Route, concerns, continuations, hasUnfenced, isReprobe, migratable, routesOf
use cluster/outcomes: Job
use cluster/planner: TransitionPlan
use cluster/steps: withPredecessors

part of Controller {
  state {
    /// Replicated. Resources that a live migration may have left active on a node whose history does not show it (see `cluster/migration`).
    doubted: set<text> = {}
  }
  state in Acting {
    /// Replicated. The source and target of each migration step.
    routes: map<int, Route> = {}
    /// Replicated. A migration may still arrive from an unclean node that this transition does not fence, so no node can shut down cleanly.
    exposed: bool = false
  }

  routine doubt(name: text) { doubted := doubted + { name } }
  routine doubtMigratable(coming: Cib) {
    doubted := doubted + migratable(replica.cluster.cib) + migratable(coming)
  }
  routine mergeDoubts() {
    doubted := {}
    for _, known in knowledge { doubted := doubted + known.doubted }
  }

  routine beginMigrations(plan: TransitionPlan) {
    let work = plan.transition.work
    doubted := plan.doubted
    exposed := doubted != {} and hasUnfenced(plan.graph, work)
    routes := routesOf(steps, work)
  }
  /// Only a plan probes for the arrival of a migration.
  routine suspendMigrations() {
    exposed := doubted != {}
    routes := {}
  }

  /// After a successful operation: protects the rest of a migration from an abort, and removes a resource from `doubted` once
  /// its migrations or repeated probes are complete.
  routine followMigration(job: Job, reprobe: bool, route: Route?) {
    if route is Some(taken) {
      let nodes = replica.cluster.cib.nodes
      let next = continuations(steps, job, first([h for h in indices(nodes) where nodes[h].name == taken.source]))
      protectSteps(next + { id for id, s in steps & withPredecessors(steps, next) where s.command == PseudoAction })
    }
    when reprobe or job.task == taskMigrateFrom else "the result proves nothing about other nodes"
    let names = { job.name }
    when no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))
      else "another node or instance is still in doubt"
    if not aborted { doubted := doubted - names }
  }
}
