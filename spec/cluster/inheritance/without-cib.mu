/// Resources outlive a damaged state folder, and another site may take over their ticket. A daemon without a CIB knows of no grant, so it
/// stops the resources of tickets that its records list, with or without quorum. First it waits briefly for members that have both.
///
/// It probes these resources, and then runs the rounds of `cluster/ticket-stops`. It can fence no node, so it continues after a failure.
/// As soon as the ring has a CIB, the scheduler takes over. The cluster simulation checks this as `once`.

use policy/ocf: exitOk, roleShownBy, taskDemote
use policy/state: promoted, started
use cluster/messages: Finished, RunInherited, Synchronized
use cluster/outcomes: Job, failed, isProbe, sameResource
use cluster/replication/introductions: CibWanted, Described
use cluster/ticket-stops: TicketStop

/// From the runtime, at startup: the stops that the previous daemon recorded, and the probes of the resources that may be active.
signal TicketStopsFound(stops: list<set<TicketStop>>, probes: set<Job>)
/// For the log.
signal StoppingWithoutCib(names: set<text>)

/// It allows for links to come up and for rings to merge.
const searchForCib: duration = 5s

part of Inheritance {
  state {
    /// The rounds that have not begun, and the operations in flight.
    stopRounds: list<set<Job>> = []
    inRound: set<Job> = {}
    /// The nodelist has other ring nodes.
    hasPeers: bool = true
    isSearching: bool = false
  }
  timer cibSearch = searchForCib

  on TicketStopsFound(stops, probes) {
    var due: set<text> = {}
    for round in stops {
      var jobs: set<Job> = {}
      for one in round {
        jobs :=
          jobs
            + {
              p with { task: one.task, timeout: one.timeout, expected: exitOk }
              for p in probes
              where p.name == one.name
            }
      }
      stopRounds := append(stopRounds, jobs)
      due := due + { job.name for job in jobs }
    }
    stopRounds := if due == {} then [] else [{ p for p in probes where p.name in due }] + stopRounds
  }
  on Described(description) {
    hasPeers := size([n for n, one in description.file.names where not one.satellite]) > 1
  }

  on CibWanted {
    when stopRounds != [] and not isSearching else "nothing has to stop, or this has been seen on an earlier ring"
    isSearching := true
    if hasPeers { arm cibSearch } else { beginStops() }
  }
  on cibSearch { beginStops() }
  on Synchronized {
    stopRounds := []
    inRound := {}
    cancel cibSearch
  }

  routine beginStops() {
    emit StoppingWithoutCib(names: { job.name for job in stopRounds[0] })
    beginRound()
  }
  routine beginRound() {
    stopRounds := [round for round in stopRounds where round != {}]
    when first(stopRounds) is Some(round) else "all have ended"
    inRound := round
    stopRounds := drop(stopRounds, 1)
    for job in round { emit RunInherited(job) }
  }

  on Finished(job, ending) {
    when job in inRound else "the operation is the controller's"
    inRound := inRound - { job }
    if isProbe(job) and not failed(job, ending) {
      let role = roleShownBy(ending.code)
      stopRounds := [
        { j for j in round where not sameResource(j, job) or role >= roleEndedBy(j) }
        for round in stopRounds
      ]
    }
    if inRound == {} { beginRound() }
  }
  fn roleEndedBy(job: Job): int = if job.task == taskDemote then promoted else started
}
