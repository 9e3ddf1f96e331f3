/// Looks for the resources that the previous daemon may have left active, as `cluster/inheritance` has reported them.

use cluster/messages: Inherited, RunInherited
use cluster/outcomes: Job, isConfigured, sameResource
use cluster/rejoining: ResetUnproven

part of Controller {
  state {
    /// Local. The probes from `Inherited` whose resources have had no operation yet.
    inherited: map<Job, bool> = {}
    /// Local. The machine has not been reset since some of them were active, and that has not been reported yet.
    survived: bool = false
    /// Local. `ResetUnproven` has come, and has not been reported yet.
    resetUnproven: bool = false
  }

  on Inherited(probes, sameBoot) {
    inherited := probes
    survived := sameBoot
  }
  on ResetUnproven {
    resetUnproven := true
    doubtOwnRoles()
  }

  /// The CIB that comes later may have other parameters.
  on RunInherited(job) {
    execute(job, None, -1)
    outdateOwn({ job.name })
  }

  routine outdateInherited(changed: set<text>) {
    inherited := { job: was or job.name in changed for job, was in inherited }
  }
  routine forgetInherited(job: Job) {
    inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }
  }

  /// Runs the probes of resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes
  /// only configured resources, with their current parameters.
  routine probeInherited() {
    for job, changed in inherited {
      if changed or not isConfigured(job, replica.cluster.cib) {
        execute(job, None, -1)
        outdateOwn({ job.name })
        if mayBeOutdated and not isConfigured(job, replica.cluster.cib) { recordStray(job) }
      }
    }
  }

  /// Marks this node's history for its report, if the machine may have been isolated without a reset (see `cluster/rejoining`).
  routine reportSurvival() {
    if survived and tracksSurvivors() { markOwnSurvivor() }
    survived := false
    if resetUnproven and fresh and tracksSurvivors() {
      markOwnProbeFirst(false)
      resetUnproven := false
    }
  }
}
