/// The controller of resources: a cluster that does what its CIB says.
///
/// The CIB is a replicated state machine over the ring's one order. Nobody is elected: all members have the same CIB at the same
/// place of the order, compute the same transition graph from it, and each does its own part. The first member fences others; the
/// next one fences the first.
///
/// On a new ring every member says how far its CIB is and what it knows of itself; the one that is furthest hands its CIB to all.
/// Only with quorum does a CIB get further, so no partition without it can take anything back. It still does what the CIB says of
/// a partition without quorum, which usually is to stop everything.

use types: Ring, SyncDone, Regular
use votequorum: QuorumChanged
use policy/cib: Cib
use policy/values: Value, merged, nobody, time, truth
use cluster/outcomes: Job,
  Ending,
  Own,
  untouched,
  ownOf,
  isNews,
  isProbe,
  sameResource,
  marked,
  unfenced,
  failed,
  begun,
  ended,
  forgiven,
  forgotten,
  unwatched,
  outdated,
  busy,
  present,
  updated,
  absent,
  down
use cluster/fencer: Request, FencingWanted, FencingOver
use cluster/recovery: Notice, givenUp, noticesOn
use cluster/roster: Seating, reseated, rosterOf
use cluster/steps: Step, canonicalSteps, carriedOver, decided
use nodelist: Snapshot, ShareNodelist, NodelistShared, RosterIs, Amend

/// How far a CIB is: the last ring on which it changed with quorum, and how many changes there were on it.
type Place = { ring: Ring, index: int }

/// A fence device, and the nodes that it can fence; without any: all.
type Device = { name: text, nodes: set<text>? }

/// What all members agree on. `source` is the CIB as it was written, for whoever runs agents; `hosts` says which node of the ring
/// is which of the CIB.
type Cluster = { source: text, cib: Cib, hosts: map<Node, int>, devices: list<Device> }
type Replica = { place: Place, cluster: Cluster }

/// What a member says on a new ring. `fresh`: it has not been in a cluster since it started.
type Report = { place: Place, quorate: bool, fresh: bool, own: Own }

/// What somebody wants of the cluster.
type Order =
  // `changed`: resources whose agents are told something else now, so that they start anew
  | Configure(cluster: Cluster, changed: set<text>)
  | SetTicket(ticket: text, granted: bool, standby: bool)
  | SetStandby(node: Node, on: bool)
  | CleanUp(resource: text)
  // this node is about to stop: its resources go elsewhere
  | Retire

/// What controllers say to each other, in the ring's order.
type CibWord =
  | Brings(ring: Ring, report: Report)
  | Hands(ring: Ring, replica: Replica)
  | HasQuorum(now: bool)
  | Ran(job: Job, ending: Ending)
  | Fenced(node: Node, done: bool)
  | Unfenced(node: Node, done: bool)
  | Lists(snapshot: Snapshot)
  | Asked(id: int, order: Order)
  // the time, in seconds; nodes that are not there by now are not waited for
  | Ticks(now: int)
  | Enough

signal Announce(word: CibWord)
signal Announced(word: CibWord, from: Node)

/// To the executor: run this, and end a recurring operation of the same resource if it is in the way of a stop or a demotion. And
/// back. The task `settle` is a stop of what is stopped already; no other node hears of it.
signal Run(job: Job, notice: Notice?)
signal Ended(job: Job, ending: Ending)
/// From the executor, before a stop has ended: its agent asks for settling stops.
signal Settles(job: Job)

/// From whoever operates the cluster, with a number of his; and back, when all members have heard of it. Without quorum it is not
/// done, since nobody would know of it later.
signal Ask(id: int, order: Order)
signal Answer(id: int, done: bool)
/// From the host, now and then: how late it is, in seconds. Failures expire, and dates pass.
signal Clock(now: int)
/// This node has stopped all it had, and may leave.
signal Released

/// Whether one place comes before another.
fn earlier(
  one: Place,
  other: Place
): bool =
  if one.ring.seq != other.ring.seq then one.ring.seq < other.ring.seq
  else if one.ring.rep != other.ring.rep then one.ring.rep < other.ring.rep
  else one.index < other.index

const yes: Value = Value(text: "true", truth: Some(true), score: None, ms: None, number: None, thousandths: None)

/// What became of an operation while a ring was formed. What it means is for the CIB to say that all will have.
type Late = { from: Node, job: Job, ending: Ending }

machine Controller {
  config {
    /// What the cluster begins with, where no member has been in one before.
    initial: Cluster
    /// How long a cluster that starts waits for nodes that nobody has seen yet, before it fences them.
    joining: duration = 20s
    /// How long a fencing that failed is not tried again.
    pause: duration = 10s
  }
  phases Waiting, Acting
  durable {
    replica: Replica = Replica(place: Place(ring: Ring(rep: self, seq: 0), index: 0), cluster: config.initial)
  }
  state {
    ring: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    quorate: bool = false
    fresh: bool = true
    own: Own = untouched
    /// Operations that run here, and those that wait for one of the same resource to end.
    running: list<Job> = []
    queue: list<Job> = []
    /// Recurring operations, between their runs too.
    recurring: set<Job> = {}
    reports: map<Node, Report> = {}
    late: list<Late> = []
    /// Nodes that were fenced while a ring was formed.
    fenced: set<Node> = {}
    /// What the stops of this node are told, until they end.
    notices: map<Job, Notice> = {}
    /// Stops that announced a start here, to agents that want to hear if it is given up.
    promised: set<Job> = {}
    /// It has stopped all it had, and leaves once its agents have ended.
    released: bool = false
  }
  state in Acting {
    steps: map<int, Step> = {}
    /// How long the fencing of a node waits, in seconds, by its place in the CIB: `priority-fencing-delay`.
    delays: map<int, int> = {}
    /// Something happened that the steps do not know of.
    stale: bool = true
    /// Nothing new is begun for now.
    waits: bool = false
  }
  timer again(job: Job) = 10s
  timer enough = config.joining

  fn place(): int? = get(replica.cluster.hosts, self)
  fn quorum(): bool = members subset keys(reports) and forall _, report in reports: report.quorate

  // ---------------------------------------------------------------- a new ring

  on Regular(ring: installed, members: all) {
    become Waiting
    ring := installed
    members := all
    reports := {}
    late := []
    fenced := {}
    cancel enough
  }
  /// Behind the synchronisation of services, so that all know of their quorum.
  on SyncDone(ring: done) {
    when done == ring else "of an earlier ring"
    let report = Report(place: replica.place, quorate: quorate, fresh: fresh, own: own)
    emit Announce(word: Brings(ring, report: report))
  }
  on QuorumChanged(quorate: now) {
    when now != quorate else "it is as it was"
    quorate := now
    if self in keys(reports) { emit Announce(word: HasQuorum(now)) }
  }

  on Announced(word, from) in Waiting {
    match word {
      Brings(theirs, report) => {
        when theirs == ring else "of an earlier ring"
        reports[from] := report
        if from == self and report.quorate != quorate { emit Announce(word: HasQuorum(quorate)) }
        when members subset keys(reports) else "not all have said what they bring"
        if self == furthest() {
          emit Announce(word: Hands(ring, replica: replica with { cluster: common() }))
        }
      }
      Hands(theirs, given) => {
        when theirs == ring else "of an earlier ring"
        begin(given)
      }
      HasQuorum(now) => {
        when from in keys(reports) else "it will say so"
        reports[from].quorate := now
      }
      Ran(job, ending) => {
        when from in keys(reports) else "it will say so"
        late := append(late, Late(from: from, job: job, ending: ending))
      }
      Fenced(node, done) => {
        if done { fenced := fenced + { node } }
      }
      Unfenced(_, _) => ignore "it is unfenced anew"
      Lists(snapshot) => emit NodelistShared(snapshot, from: from)
      Asked(_, _) => ignore "whoever asked asks again"
      Ticks(_) => ignore "another one comes"
      Enough => ignore "it is counted anew"
    }
  }

  /// Without what members say of themselves: they have just done so.
  fn common(): Cluster {
    var cluster = replica.cluster
    for n, h in cluster.hosts {
      if n in members { cluster.cib.nodes[h] := present(cluster.cib.nodes[h], untouched) }
    }
    return cluster
  }

  /// Who is furthest; of several the first.
  fn furthest(): Node {
    var best = min(members)
    for n, report in reports {
      if earlier(reports[best].place, report.place) { best := n }
    }
    return best
  }

  routine begin(given: Replica) {
    become Acting
    var cluster = given.cluster
    for l in late {
      reports[l.from].own := ended(reports[l.from].own, l.job, l.ending, startIsFatal(cluster))
    }
    late := []
    for n, h in cluster.hosts {
      let known = cluster.cib.nodes[h]
      cluster.cib.nodes[h] :=
        if n in members then present(known, reports[n].own) else if n in fenced then down(known) else absent(known)
    }
    cluster.cib.quorate := quorum()
    cluster.cib.coordinator := get(cluster.hosts, min(members))
    replica := Replica(place: if quorum() then Place(ring: ring, index: 0) else given.place, cluster: cluster)
    steps := {}
    stale := true
    // Nodes of a cluster that starts come one after the other.
    waits := (forall _, report in reports: report.fresh) and not keys(cluster.hosts) subset members
    if waits { arm enough } else { fresh := false }
    go()
  }

  // ---------------------------------------------------------------- what all hear at the same place

  on Announced(word, from) in Acting {
    if quorum() { replica.place.index := replica.place.index + 1 }
    match word {
      Ran(job, ending) => ranAt(from, job, ending)
      Fenced(node, done) => fencedAt(node, done)
      Unfenced(node, done) => unfencedAt(node, done)
      Lists(snapshot) => emit NodelistShared(snapshot, from: from)
      Asked(id, order) => {
        let allowed = quorum() or order == Retire or order is CleanUp(_)
        if allowed {
          obey(order, from)
          stale := true
        }
        if from == self { emit Answer(id, done: allowed) }
      }
      HasQuorum(now) => {
        when from in keys(reports) else "of an earlier ring"
        reports[from].quorate := now
        replica.cluster.cib.quorate := quorum()
        stale := true
      }
      Ticks(now) => {
        replica.cluster.cib.now := max(replica.cluster.cib.now, now)
        stale := true
      }
      Enough => {
        waits := false
        fresh := false
        stale := true
      }
      Brings(_, _) => ignore "of an earlier ring"
      Hands(_, _) => ignore "of an earlier ring"
    }
    go()
  }

  fn startIsFatal(cluster: Cluster): bool = truth(merged(cluster.cib.settings, nobody), "start-failure-is-fatal", true)

  /// What a node says of itself, as all know it.
  fn known(host: int): Own = ownOf(replica.cluster.cib.nodes[host])
  routine learn(
    host: int,
    own: Own
  ) { replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], own) }

  routine ranAt(from: Node, job: Job, ending: Ending) {
    match get(replica.cluster.hosts, from) {
      // It may be added to the CIB later.
      None => if from in keys(reports) {
        reports[from].own := ended(reports[from].own, job, ending, startIsFatal(replica.cluster))
      }
      Some(h) => {
        learn(h, ended(known(h), job, ending, startIsFatal(replica.cluster)))
        replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)
        let mine = { id for id, s in steps where s.begun and s.deed == Runs(host: h, job: job) }
        // A probe that finds something, a failure, or what was begun before this ring: the graph did not count on it.
        if mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected {
          stale := true
        }
        steps := steps - mine
      }
    }
  }

  routine fencedAt(node: Node, done: bool) {
    match get(replica.cluster.hosts, node) {
      None => ignore "it has no part in this"
      Some(h) => {
        if done {
          when node not in members or exists _, s in steps: fences(s, h) else "it has come back since"
          replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])
          // What it was doing is over.
          steps := { id: s for id, s in steps where not s.begun or hostOf(s) != Some(h) }
        } else {
          steps := { id: s for id, s in steps where not s.begun or not fences(s, h) }
          pause()
        }
      }
    }
  }

  routine unfencedAt(node: Node, done: bool) {
    when node in keys(replica.cluster.hosts) else "it has no part in this"
    let h = replica.cluster.hosts[node]
    steps := { id: s for id, s in steps where not s.begun or s.deed != Fences(host: h, action: "on") }
    if done {
      learn(h, unfenced(known(h)))
      if node == self { own := unfenced(own) }
    } else {
      pause()
    }
  }

  routine pause() {
    stale := true
    waits := true
    arm enough for config.pause
  }

  fn hostOf(step: Step): int? = match step.deed {
    Runs(h, _) => Some(h)
    Fences(h, _) => Some(h)
    _ => None
  }
  fn fences(step: Step, host: int): bool = match step.deed {
    Fences(h, action) => h == host and action != "on"
    _ => false
  }

  on enough in Acting {
    when self == min(members) else "the first member says it"
    emit Announce(word: Enough)
  }
  ignore enough in Waiting because "a new ring came in between"

  on Clock(now) {
    when members != {} and self == min(members) else "the first member says it"
    emit Announce(word: Ticks(now))
  }

  // ---------------------------------------------------------------- what is wanted of the cluster

  on Ask(id, order) { emit Announce(word: Asked(id, order: order)) }

  routine obey(order: Order, from: Node) {
    match order {
      Configure(cluster, changed) => configure(cluster, changed)
      SetTicket(ticket, granted, standby) => {
        let others = replica.cluster.cib.tickets - { ticket }
        replica.cluster.cib.tickets := if granted then others + { ticket: standby } else others
      }
      SetStandby(node, on) => mark(node, "standby", on)
      Retire => if from == self and place() == None {
        emit Released
      } else {
        mark(from, "shutdown", true)
      }
      CleanUp(resource) => {
        own := forgotten(own, resource)
        for n in members { forget(n, resource) }
      }
    }
  }

  routine forget(node: Node, resource: text) {
    match get(replica.cluster.hosts, node) {
      None => ignore "it has no part in this"
      Some(h) => learn(h, forgotten(known(h), resource))
    }
  }

  /// Sets an attribute of a node, for as long as it lives.
  routine mark(node: Node, name: text, on: bool) {
    match get(replica.cluster.hosts, node) {
      None => ignore "it has no part in this"
      Some(h) => {
        let now = marked(known(h), name, if on then Some(yes) else None)
        replica.cluster.cib.nodes[h].transient := now.transient
        if node == self { own := own with { transient: now.transient } }
      }
    }
  }

  /// Another configuration, with what is known of the nodes.
  routine configure(given: Cluster, changed: set<text>) {
    own := outdated(own, changed)
    let before = replica.cluster
    var cluster = given
    for n, h in given.hosts {
      match get(before.hosts, n) {
        Some(old) => {
          let node = before.cib.nodes[old]
          let known = updated(node, outdated(ownOf(node), changed))
          cluster.cib.nodes[h] := given.cib.nodes[h] with {
            transient: known.transient,
            failures: known.failures,
            peer: known.peer
          }
        }
        None => ignore "it is new"
      }
    }
    cluster.cib.quorate := before.cib.quorate
    cluster.cib.now := before.cib.now
    cluster.cib.tickets := before.cib.tickets
    adopt(cluster)
  }

  /// A CIB that may have other nodes, or have them in other places.
  routine adopt(given: Cluster) {
    let before = replica.cluster.hosts
    var cluster = given
    for n, h in given.hosts - keys(before) {
      if n in members { cluster.cib.nodes[h] := present(cluster.cib.nodes[h], reports[n].own) }
    }
    cluster.cib.coordinator := get(cluster.hosts, min(members))
    steps := carriedOver(steps, { h: given.hosts[n] for n, h in before & keys(given.hosts) })
    stale := true
    replica.cluster := cluster
  }

  on ShareNodelist(snapshot) { emit Announce(word: Lists(snapshot)) }

  on Amend(added, removed) in Acting {
    let before = replica.cluster
    let now = reseated(Seating(nodes: before.cib.nodes, hosts: before.hosts), added, removed)
    adopt(before with { hosts: now.hosts, cib: before.cib with { nodes: now.nodes } })
    go()
  }
  ignore Amend in Waiting because "it answers a roster, which only a ring with a CIB has"

  // ---------------------------------------------------------------- the transition

  routine go() {
    proceed()
    emit RosterIs(roster: rosterOf(replica.cluster.cib, replica.cluster.hosts, members))
  }

  /// A graph that something came in between of is given up; a new one is made when nothing is under way any more.
  routine proceed() {
    when not waits else "nodes may still come"
    if stale and not underWay() { plan() }
    when not stale else "something is under way"
    var ready = readyNow()
    while ready != [] limit 10_000 {
      for id in ready { fire(id) }
      ready := readyNow()
    }
  }

  routine plan() {
    let transition = decided(replica.cluster.cib)
    steps := canonicalSteps(transition)
    delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }
    stale := false
    match place() {
      None => ignore "it has no part in this"
      Some(h) => {
        notices := notices & toSet(running + queue) + noticesOn(transition, h)
        for job, notice in givenUp(transition, h, promised) { settle(job, notice) }
      }
    }
  }

  fn underWay(): bool = (exists _, s in steps: s.begun) or exists node in replica.cluster.cib.nodes: busy(node)
  fn readyNow(): list<int> = [id for id, s in steps where not s.begun and not s.after meets keys(steps)]

  routine fire(id: int) {
    match steps[id].deed {
      Passes => steps := steps - { id }
      Runs(h, job) => {
        steps[id].begun := true
        learn(h, begun(known(h), job))
        if Some(h) == place() { perform(job) }
      }
      Ends(h, job) => {
        steps := steps - { id }
        learn(h, unwatched(known(h), job))
        if Some(h) == place() {
          own := unwatched(own, job)
          rest(
            { j for j in recurring where j.name == job.name and j.number == job.number and j.interval == job.interval }
          )
        }
      }
      Forgives(h, name) => {
        steps := steps - { id }
        learn(h, forgiven(known(h), name))
        if Some(h) == place() { own := forgiven(own, name) }
      }
      Forgets(h, name) => {
        steps := steps - { id }
        learn(h, forgotten(known(h), name))
        if Some(h) == place() { own := forgotten(own, name) }
      }
      Fences(h, action) => {
        steps[id].begun := true
        for n, at in replica.cluster.hosts {
          if at == h and self == fencerOf(n, action) {
            emit FencingWanted(node: n, request: requestFor(h, action))
          }
        }
      }
      Releases(h) => {
        steps := steps - { id }
        let node = replica.cluster.cib.nodes[h]
        replica.cluster.cib.nodes[h] := down(node) with { transient: node.transient }
        if Some(h) == place() {
          released := true
          release()
        }
      }
    }
  }

  // ---------------------------------------------------------------- what is done on this node

  /// A resource is not watched while something is done to it.
  routine perform(job: Job) {
    own := begun(own, job)
    if job.interval > 0 {
      recurring := recurring + { job }
    } else {
      rest({ j for j in recurring where job.task != "notify" and j.name == job.name and j.number == job.number })
    }
    run(job)
  }
  routine rest(those: set<Job>) {
    for job in those { cancel again(job) }
    recurring := recurring - those
    queue := [j for j in queue where j not in those]
  }

  /// Never two operations of one resource at once.
  routine run(job: Job) {
    if exists j in running: sameResource(j, job) and not gives(j, job) {
      queue := append(queue, job)
    } else {
      running := append(running, job)
      emit Run(job, notice: get(notices, job))
    }
  }
  /// A monitor that hangs would put off the very stop that it calls for.
  fn gives(way: Job, next: Job): bool = way.interval > 0 and next.task in { "stop", "demote" }

  on again(job) { run(job) }

  on Ended(job, ending) {
    when job in toSet(running) else "nobody asked for it"
    running := [j for j in running where j != job]
    concluded(job, ending)
    match first([j for j in queue where sameResource(j, job)]) {
      Some(next) where no j in running: sameResource(j, job) => {
        queue := [j for j in queue where j != next]
        run(next)
      }
      _ => ignore "nothing waits for it, or a stop ended it"
    }
    release()
    when job.task != "settle" else "even its failure changes nothing"
    when job.interval == 0 or job in recurring else "it was cancelled meanwhile"
    if job.interval > 0 { arm again(job) for job.interval * 1ms }
    // Only what a recurring operation has to say anew is of interest.
    when job.interval == 0 or isNews(own, job, ending) else "it is as it was"
    own := ended(own, job, ending, startIsFatal(replica.cluster))
    emit Announce(word: Ran(job, ending: ending))
  }

  routine release() {
    when released and no j in running: j.task == "settle" else "it stays"
    released := false
    emit Released
  }

  // ---------------------------------------------------------------- settling stops

  fn promises(job: Job): bool = job in keys(notices) and notices[job].planned == Local

  on Settles(job) {
    when promises(job) else "it was promised nothing"
    promised := { j for j in promised where not sameResource(j, job) } + { job }
  }

  /// A promise is over when the resource has started, or a stop has taken it back.
  routine concluded(job: Job, ending: Ending) {
    if job.task == "start" and not failed(job, ending) or job.task == "stop" and not promises(job) {
      promised := { j for j in promised where not sameResource(j, job) }
    }
    notices := notices - { job }
  }

  routine settle(stop: Job, notice: Notice) {
    let job = stop with { task: "settle" }
    promised := promised - { stop }
    notices[job] := notice
    run(job)
  }

  // ---------------------------------------------------------------- fencing

  /// The first member. Nobody fences himself where another one can: he could not tell of it, and would be fenced again. But a node
  /// unfences itself, as reservations of disks require.
  fn fencerOf(node: Node, action: text): Node {
    let others = members - { node }
    return if action == "on" and node in members then node else min(if others == {} then members else others)
  }

  fn requestFor(host: int, action: text): Request {
    let name = replica.cluster.cib.nodes[host].name
    return Request(
      name: name,
      action: action,
      timeout: time(merged(replica.cluster.cib.settings, nobody), "stonith-timeout", 60_000),
      delay: if action == "on" then 0 else 1_000 * (get(delays, host) ?? 0),
      devices: [d.name for d in replica.cluster.devices where name in d.nodes ?? { name }]
    )
  }

  on FencingOver(
    node,
    action,
    done
  ) {
    emit Announce(word: if action == "on" then Unfenced(node, done: done) else Fenced(node, done: done))
  }
}
