/// A node of the ring that has satellites.
///
/// All parents know the same of each satellite at each place of the order. Who is without a parent is due to the one that all
/// of them compute, which claims a few at a time; a claim counts where it is delivered, and that place names the bond. On a new
/// ring every parent says where it stands, and the latest knowledge goes on; it is sent only if somebody lacks it. Without
/// quorum nobody claims or keeps a satellite. What a satellite says is told as if it were a node of the ring, so that process
/// groups take it as they are.
///
/// Only a new ring, a reload, a command and the timer `again` go through all satellites.

use types: Ring, GroupPid, Payload, SyncDone, Deliver, Straggling, Transitional, Regular
use sync: Turn, Activate
use votequorum: QuorumChanged
use satellite/satellite: Place,
  Saying,
  Debt,
  Stamp,
  Processes,
  Steering,
  earlier,
  changed,
  isChange,
  isRepeated,
  furthest
use satellite/satellite: Hello, Welcome, Taken, Down, Relayed, Roster, Mark, Release, Up, Owes, Leaving, Ahead, Lost
use satellite/satellite: Adopted,
  Orphaned,
  SatelliteLost,
  SatelliteLeft,
  Linked,
  Unlinked,
  SatelliteIdTaken,
  OlderParent
use satellite/satellite: SatellitesReloaded, SteerSatellites, SatellitesSteered
use satellite/news: Directory, News, Entry, groupsOf, ownIn, nodesIn, withOwn, processesIn, byGroups
use satellite/news: groupOf, carried, weightOf, countUpTo, isFor
use satellite/placement: Room, unlimited, withRoom, choice, better
use satellite/steering: objection
use satellite/words: Whose, Known, Knowledge, Stance, Report, Arrival, Tell, Told
use satellite/words: knowsLastResort, uncounted, unknown, parentOf, furthestOf, inParts

/// A connection to a satellite that we claimed, and what it said of itself.
type Session = { bond: Place, life: int, last: Place?, debt: Debt? }

/// A long message that was begun on an earlier ring is finished on the new one, and delivered only by those who came along. A parent
/// says where it stands only after that: until all have, places are counted from here, and name their part of the ring.
const unsynchronised: int = -1_000_000_000

const nothing: Knowledge = Knowledge(known: {}, prefers: {}, drained: {})

machine Parent {
  config {
    /// The satellites, each with the parents that it is to have if they are there, the best first.
    satellites: map<Node, list<Node>>
    /// The parents with their capacities; no other member is waited for. If empty: all members, without limit.
    parents: map<Node, int> = {}
    /// So many satellites are claimed and not yet bound at a time.
    window: int = 128
    /// So many absent satellites a parent tries each time, on average: the more are absent, the longer each one waits.
    retries: int = 20
    /// At most so many news, and of so many bytes, are kept for those who change their parent.
    history: int = 8_000
    weight: int = 2_097_152
    /// After so many news, or a quarter of those bytes, satellites are told that there was nothing more for them.
    mark: int = 2_000
  }

  /// Between a new ring and the last word about it; with quorum; without.
  phases Waiting, Acting, Idle
  state {
    ring: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    index: int = 0
    part: Node? = None
    /// While places name their part: the nodes that have been told the same as we.
    alike: set<Node> = {}
    /// Between the transitional configuration and the next ring.
    ending: bool = false
    /// What is delivered now is not delivered to all members.
    straggling: bool = false
    /// Added to the ring's sequence in places. Ring ids go back if their nodes lose their state, but satellites never do.
    lead: int = 0
    quorate: bool = false
    /// The index at which parents last began to say where they stand; the configuration with which we did.
    round: int = 0
    offered: map<Node, int>? = None
    reports: map<Node, Stance> = {}
    /// Members that speak the earlier protocol.
    older: set<Node> = {}
    /// The latest place at which we knew all that a quorate ring knew.
    at: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    intact: bool = false
    /// The latest news before this round.
    came: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The latest that satellites may have missed since we last acted. A parent that was not there learns of it by `came`.
    lapsed: Place? = None

    known: map<Node, Known> = { s: unknown() for s, _ in config.satellites }
    prefers: map<Node, list<Node>> = config.satellites
    drained: set<Node> = {}
    /// Our configuration's satellites, and those that a reload took from it but that are still known.
    configured: map<Node, list<Node>> = config.satellites
    unlisted: set<Node> = {}

    sessions: map<Node, Session> = {}
    /// Those of them that have all news up to now.
    open: set<Node> = {}
    /// Those that know `Relayed`.
    stamping: set<Node> = {}
    /// They move away. Their connections stay until the next parent has them, so that they are never without one.
    parting: set<Node> = {}

    news: list<Entry> = []
    weight: int = 0
    unmarked: int = 0
    unmarkedWeight: int = 0
    /// The latest of what is kept no longer.
    dropped: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    directory: Directory = Directory(byNode: {}, byGroup: {})
    /// The processes that members list in a synchronisation.
    listed: Processes = {}
    /// The last of each satellite that was delivered on this node.
    delivered: map<Node, Stamp> = {}
    requests: set<int> = {}
  }
  state in Waiting {
    /// The first report says whose are waited for, so that all wait for the same.
    awaited: set<Node> = {}
    /// Whose knowledge is under way, and what has come of it.
    source: Node? = None
    incoming: Knowledge = nothing
  }
  state in Acting {
    load: map<Node, int> = {}
    capacity: map<Node, int> = {}
    /// Due to us, and claimed by us but not bound yet.
    queue: list<Node> = []
    pending: set<Node> = {}
    /// Of the first parent: the absent one that was tried last, how often all were, and how many have answered since.
    cursor: Node? = None
    sweep: int = 0
    found: int = 0
  }
  /// Those whom nobody reaches are tried again.
  timer again = 5s
  /// Connections that neither succeed nor fail hold up the queue for no longer than this. Any progress restarts it: else a parent
  /// that is merely slow would claim more and more.
  timer stalled = 1s
  /// Without quorum for so long a partition takes satellites for gone.
  timer grace = 10s

  fn here(): Place = Place(ring: leading(), index: index, part: part)
  /// Mostly the ring itself, which all places that are kept then share.
  fn leading(): Ring = if lead == 0 then ring else ring with { seq: ring.seq + lead }
  /// To count this delivery would put our places out of step with those of other members.
  fn uneven(): bool = straggling and index >= 0
  fn latest(): Place = if size(news) == 0 then at else news[size(news) - 1].place
  fn whose(satellite: Node): Whose = (get(known, satellite) ?? unknown()).whose
  fn room(): Room = Room(load: load, capacity: capacity)
  fn takers(): set<Node> = keys(capacity) - drained
  /// Drained parents adopt a satellite that no other parent reaches or has room for: it would otherwise be lost, and maybe fenced.
  /// All parents have to decide alike, so that needs all of them to know the rule.
  fn reserves(): set<Node> =
    if drained != {} and forall p, stance in reports: knowsLastResort(p, stance) then keys(capacity) & drained else {}
  fn nextParent(tried: set<Node>, preferred: list<Node>): Node? = match choice(room(), takers() - tried, preferred) {
    None => choice(room(), reserves() - tried, preferred)
    Some(parent) => Some(parent)
  }

  // ---------------------------------------------------------------- a new ring

  on Transitional(members: along) {
    alike := if alike == {} then along else alike & along
    part := first(alike)
    ending := true
  }
  on Straggling(now) { straggling := now }
  on Regular(ring: installed, members: all) {
    ring := installed
    members := all
    index := unsynchronised
    ending := false
    listed := {}
    older := {}
    regroup()
  }

  routine regroup() {
    become Waiting
    came := if earlier(latest(), lapsed ?? latest()) then lapsed ?? at else latest()
    round := index
    offered := None
    reports := {}
    awaited := {}
    source := None
    incoming := nothing
    cancel again
    cancel stalled
    cancel grace
    abandonRequests()
  }

  /// Behind the synchronisation of services, so that all know of their quorum.
  on SyncDone(ring: done) {
    when done == ring else "of an earlier ring"
    round := 0
    report()
  }
  routine report() {
    offered := Some(config.parents)
    let most = get(config.parents, self) ?? (if config.parents == {} then unlimited else 0)
    let stance = Stance(
      quorate: quorate,
      at: at,
      intact: intact,
      heard: came,
      keeps: open + { self },
      capacity: most,
      parents: keys(config.parents),
      lead: lead
    )
    emit Tell(word: Brings(ring, round: round, stance: stance))
  }
  on QuorumChanged(quorate: now) {
    when now != quorate else "it is as it was"
    quorate := now
    if offered is Some(_) { emit Tell(word: HasQuorum(now)) }
  }

  on Told(word, from) in Waiting {
    when not uneven() else "of an earlier ring"
    index := index + 1
    match word {
      Brings(theirs, since, stance) => {
        when theirs == ring and since == round and source == None else "of an earlier round, or not waited for"
        if reports == {} {
          awaited := if stance.parents == {} then members else members & stance.parents
        }
        reports[from] := stance
        compare()
      }
      Knows(theirs, since, some, complete) => {
        when theirs == ring and since == round and source == Some(from) else "of an earlier round"
        incoming := some with { known: incoming.known + some.known, prefers: incoming.prefers + some.prefers }
        if complete { settle(reports[from], incoming) }
      }
      Standing(theirs, report) => {
        hearOlder(theirs, report, from)
        if source == None { compare() }
      }
      HasQuorum(now) => hearQuorum(from, now)
      _ => ignore "of an earlier round: what came of it is in the reports"
    }
  }

  /// Who knows the latest place tells what goes on.
  routine compare() {
    when reports != {} and awaited - older subset keys(reports) else "not all have said where they stand"
    let best = furthestOf(reports)
    if members - older subset keys(reports) and forall _, one in reports: one.intact and one.at == reports[best].at {
      settle(reports[best], Knowledge(known: known, prefers: prefers, drained: drained))
    } else {
      source := Some(best)
      when best == self else "another one knows best"
      let parts = inParts(keys(known))
      for i in indices(parts) {
        let some = Knowledge(known: known & parts[i], prefers: prefers & parts[i], drained: drained)
        emit Tell(word: Knows(ring, round: round, part: some, complete: i + 1 == size(parts)))
      }
    }
  }

  routine settle(best: Stance, all: Knowledge) {
    if index < 0 { index := 0 }
    if not ending {
      alike := {}
      part := None
    }
    if quorum() { lead := max({ stance.lead for _, stance in reports } + { lead }) }
    // We cannot go on from a place that we do not know, or to which others came on another ring.
    if best.at != at or best.heard != came {
      forget()
      dropped := here()
    }
    for s in keys(known) + keys(all.known) {
      let ours = get(known, s) ?? unknown()
      let theirs = get(all.known, s) ?? unknown()
      // Groups on this node have missed some of what it said, so to them it has been away.
      if theirs.told > ours.told or theirs.born != ours.born { show(s, {}) }
      show(s, theirs.own)
    }
    known := { s: k with { whose: kept(s, k.whose), tried: if k.gone then k.tried else {} } for s, k in all.known }
    prefers := all.prefers
    drained := all.drained & members
    if quorum() { begin(all.known) } else { end() }
  }

  fn kept(satellite: Node, was: Whose): Whose = match was {
    Held(parent, _) where parent in keys(reports) and satellite in reports[parent].keeps => was
    _ => Nobodys
  }

  /// All members see at the same place whether they have quorum.
  fn quorum(): bool = forall _, stance in reports: stance.quorate

  routine hearQuorum(from: Node, now: bool) {
    when from in keys(reports) else "of an earlier round"
    reports[from].quorate := now
  }

  /// It hears its own report back from us, without quorum, and so releases its satellites and claims none.
  routine hearOlder(theirs: Ring, report: Report, from: Node) {
    when theirs == ring and report.at.index >= 0 else "of an earlier ring, or an answer like ours"
    if older == {} {
      let never = report.at with { ring: report.at.ring with { seq: -1 }, index: -1 }
      emit Tell(word: Standing(ring, report: Report(quorate: false, at: never, heard: never, keeps: {}, known: {})))
    }
    older := older + { from }
    emit OlderParent(node: from)
  }

  routine begin(before: map<Node, Known>) {
    become Acting
    // Recorded since we last acted, maybe on several rings, and handed to nobody yet.
    let since = drop(news, countUpTo(news, at))
    let whole = not earlier(at, dropped)
    intact := true
    lapsed := None
    capacity := { p: stance.capacity for p, stance in reports where stance.capacity > 0 }
    load := { p: 0 for p, _ in reports }
    for s, session in sessions {
      if whose(s) != Held(parent: self, bond: session.bond) { release(s) }
    }
    for s in parting { release(s) }
    if whole {
      for entry in since { hand(entry, open) }
    }
    keep(Installed(ring, members: members, directory: directory), if whole then open else {})
    if not whole {
      for s in open { snapshot(s, true) }
    }
    for s, k in known {
      match k.whose {
        Held(parent, bond) => {
          load[parent] := load[parent] + 1
          // Its connection broke meanwhile.
          if parent == self and s not in open { emit Tell(word: Unbind(s, bond: bond)) }
        }
        _ => ignore "it needs a parent"
      }
    }
    for s, k in before {
      match k.whose {
        // It may have accepted the claim that this ring has cut short, and is not to change its parent for that.
        Claimed(parent, _) where known[s].tried == {} and s not in members => placeBy(s, prefers[s] + [parent])
        _ => ignore "no claim was under way"
      }
    }
    for s, k in known {
      if k.whose == Nobodys {
        // A new ring is no reason to try thousands of absent ones.
        if k.tried == {} { place(s) } else { retryLater() }
      }
    }
    // Another parent may be back for those that a drained one has adopted.
    if reserves() != {} {
      for s, k in known {
        if k.whose is Held(_, _) and parentOf(k.whose) ?? self in drained { moveOn(s) }
      }
    }
    claim()
    announce()
  }

  /// Satellites go to where quorum is. Quorum may be back at once: only then are they gone to this partition, as lost nodes are.
  routine end() {
    become Idle
    intact := false
    for s in keys(sessions) + parting { release(s) }
    known := { s: k with { whose: Nobodys } for s, k in known }
    abandonRequests()
    arm grace
  }
  on grace in Idle {
    for s in keys(known) { show(s, {}) }
    known := { s: k with { tried: {}, own: {}, gone: true } for s, k in known }
    lapse()
  }
  ignore grace in Waiting, Acting because "a new ring came in between"

  on Told(word, from) in Idle {
    when not uneven() else "of an earlier ring"
    index := index + 1
    match word {
      HasQuorum(now) => {
        hearQuorum(from, now)
        // The grace may be over for some and not for others.
        if quorum() { startOver() }
      }
      Regroup => startOver()
      Standing(theirs, report) => hearOlder(theirs, report, from)
      _ => ignore "without quorum nothing is decided"
    }
  }
  routine startOver() {
    regroup()
    report()
  }

  /// Process groups on this node learn which processes a satellite has.
  routine show(satellite: Node, now: set<GroupPid>) {
    let was = ownIn(directory, satellite)
    when was != now else "they know"
    for p in was - now {
      emit Deliver(payload: ProcLeave(p.group, p.pid, NodeDown), from: satellite)
    }
    for p in now - was { emit Deliver(payload: ProcJoin(p.group, p.pid), from: satellite) }
    directory := withOwn(directory, satellite, now)
  }

  // ---------------------------------------------------------------- what parents decide together

  on Told(word, from) in Acting {
    when not uneven() else "of an earlier ring"
    index := index + 1
    at := here()
    match word {
      Says(s, life, saying) => hearSaying(s, life, saying)
      Claim(satellites) => for s in satellites { claimed(s, from) }
      Binds(s, bond, arrival) where whose(s) == Claimed(parent: from, bond: bond) => bound(s, from, bond, arrival)
      Unbind(s, bond) where has(from, s, bond) => {
        if whose(s) is Held(_, _) { emit Orphaned(satellite: s) }
        known[s].tried := known[s].tried + { from }
        settled(s)
        place(s)
      }
      Parts(s, bond) where has(from, s, bond) => {
        free(s)
        known[s] := known[s] with { tried: members, gone: true }
        emit SatelliteLeft(satellite: s)
        retryLater()
      }
      Overtakes(s, bond, reached) where has(from, s, bond) and part == None => overtake(s, reached)
      Retry(satellites, thorough) => for s in satellites { retry(s, thorough) }
      Lists(theirs) => {
        for s, parents in theirs { enlist(s, parents) }
        if from == self { revoke({ s for s, _ in theirs where get(configured, s) == None }) }
      }
      Unlists(satellites) => {
        for s in satellites { unlist(s) }
        if from == self { revoke({ s for s in satellites where get(configured, s) != None }) }
      }
      Steers(request, steering) => steer(request, steering, from)
      HasQuorum(now) => {
        hearQuorum(from, now)
        if not quorum() { end() }
      }
      Regroup => startOver()
      Standing(theirs, report) => hearOlder(theirs, report, from)
      _ => ignore "of an earlier round, or the satellite is another's by now"
    }
    if intact and word != Regroup { claim() }
  }

  fn has(
    parent: Node,
    satellite: Node,
    bond: Place
  ): bool = whose(satellite) in { Claimed(parent: parent, bond: bond), Held(parent: parent, bond: bond) }

  routine give(satellite: Node, now: Whose) {
    match parentOf(known[satellite].whose) {
      Some(p) => load[p] := load[p] - 1
      None => ignore "it was nobody's"
    }
    match parentOf(now) {
      Some(p) => load[p] := load[p] + 1
      None => ignore "it is nobody's"
    }
    known[satellite].whose := now
    if now == Due(self) { queue := append(queue, satellite) }
  }

  /// With a parent that has not tried yet. If there is none, the satellite is lost.
  routine place(satellite: Node) { placeBy(satellite, prefers[satellite]) }
  routine placeBy(satellite: Node, preferred: list<Node>) {
    give(satellite, Nobodys)
    if satellite in members {
      emit SatelliteIdTaken(satellite)
      return
    }
    match nextParent(known[satellite].tried, preferred) {
      Some(parent) => give(satellite, Due(parent))
      None => {
        if not known[satellite].gone { emit SatelliteLost(satellite) }
        dismiss(satellite)
        known[satellite].gone := true
        retryLater()
      }
    }
  }

  /// The next batch, once half of the window is free.
  routine claim() {
    when size(queue) > 0 else "none is due to us"
    if 2 * size(pending) <= config.window {
      let most = config.window - size(pending)
      let batch = { s for s in take(queue, most) where whose(s) == Due(self) }
      queue := drop(queue, most)
      pending := pending + batch
      emit Tell(word: Claim(batch))
      cancel stalled
    }
    if size(queue) > 0 and not armed(stalled) { arm stalled }
  }
  on stalled in Acting {
    pending := {}
    claim()
  }
  ignore stalled in Waiting, Idle because "nobody is adopted now"

  routine claimed(satellite: Node, from: Node) {
    when whose(satellite) == Due(from) else "it is not due to that parent"
    known[satellite].whose := Claimed(parent: from, bond: here())
    when from == self else "it is another's"
    cancel stalled
    if get(configured, satellite) == None {
      emit Tell(word: Unbind(satellite, bond: here()))
    } else {
      parting := parting - { satellite }
      sessions[satellite] := Session(bond: here(), life: 0, last: None, debt: None)
      send Hello(bond: here()) to satellite
    }
  }

  /// This ring has quorum and has delivered no later claim, so what the satellite has reached is of rings that are no more.
  routine overtake(satellite: Node, reached: Place) {
    if not earlier(reached, here()) { lead := reached.ring.seq + 1 - ring.seq }
    at := here()
    if get(sessions, satellite) is Some(_) { release(satellite) }
    settled(satellite)
    place(satellite)
  }

  /// A claim has come to its end, one way or the other.
  routine settled(satellite: Node) {
    if satellite in pending { cancel stalled }
    pending := pending - { satellite }
    if satellite in parting { release(satellite) }
  }

  routine bound(satellite: Node, parent: Node, bond: Place, arrival: Arrival) {
    let prior = known[satellite]
    var born: Place? = None
    var back = if arrival.resumes then uncounted else 0
    var changes: list<Saying> = []
    match arrival.debt {
      Some(debt) => {
        born := Some(debt.born)
        back := debt.settled
        changes := debt.changes
      }
      None => ignore "it is of an earlier version"
    }
    let anew = arrival.life != prior.life or born != prior.born
    // It has been further than we know. Groups see it leave and join, as a node that was on another ring.
    let doubt = arrival.resumes and (anew or back > prior.told)
    let told = if anew or doubt then back else prior.told
    var own = arrival.own
    for change in changes {
      if change.number <= told { own := changed(own, change.payload) }
    }
    if anew or doubt or prior.gone {
      dismiss(satellite)
      for p in own { tell(satellite, ProcJoin(p.group, p.pid), 0) }
    }
    known[satellite] := Known(
      Held(parent, bond),
      tried: {},
      life: arrival.life,
      told: told,
      own: known[satellite].own,
      gone: false,
      born: born
    )
    emit Adopted(satellite, parent: parent)
    settled(satellite)
    // While it was taken for gone, nothing was kept for it.
    let missed = doubt or prior.gone and own + arrival.own != {}
    if parent == self and get(sessions, satellite) is Some(_) { resume(satellite, missed) }
    if prior.gone and self == min(keys(reports)) {
      if found == 0 { arm again for 250ms }
      found := found + 1
    }
    if parent in drained {
      moveOnAmong(satellite, if reserves() == {} then takers() else takers() - prior.tried)
    }
  }

  /// Sent again to a new parent, it may come twice.
  routine hearSaying(satellite: Node, life: int, saying: Saying) {
    let k = get(known, satellite) ?? unknown()
    when k.life == life and not k.gone else "of another life, or of one that is gone"
    when saying.number == k.told + 1 or k.told == uncounted else "it was told already"
    known[satellite].told := saying.number
    tell(satellite, saying.payload, saying.number)
  }

  routine dismiss(satellite: Node) {
    for p in known[satellite].own { tell(satellite, ProcLeave(p.group, p.pid, NodeDown), 0) }
  }

  /// It is to have no parent.
  routine free(satellite: Node) {
    if get(sessions, satellite) is Some(_) { release(satellite) }
    settled(satellite)
    give(satellite, Nobodys)
    dismiss(satellite)
  }

  // ---------------------------------------------------------------- absent satellites

  routine retryLater() {
    if self == min(keys(reports)) and not armed(again) { arm again }
  }

  /// The next few in turn, and more for each that answered. Of many, mostly one parent tries each.
  on again in Acting {
    let absent = [s for s, k in known where k.whose == Nobodys and s not in members]
    let thorough = size(absent) <= config.retries or sweep == 3 and found == 0
    let most = min(2_000, 4 * found + config.retries * (if thorough then 1 else size(capacity)))
    found := 0
    when size(absent) > 0 else "all have a parent"
    arm again
    when withRoom(room(), takers() + reserves()) != {} else "no parent has room"
    let ahead = [s for s in absent where size(absent) <= most or cursor == None or s > cursor ?? s]
    cursor := if size(ahead) > most then Some(ahead[most - 1]) else None
    if size(absent) > config.retries and cursor == None { sweep := (sweep + 1) mod 4 }
    emit Tell(word: Retry(toSet(take(ahead, most)), thorough: thorough))
  }
  ignore again in Waiting, Idle because "nobody is adopted now"

  routine retry(satellite: Node, thorough: bool) {
    when get(known, satellite) is Some(_) and whose(satellite) == Nobodys else "it has a parent, or is not listed"
    let best = nextParent({}, prefers[satellite])
    known[satellite].tried := { p for p in takers() + reserves() where not thorough and Some(p) != best }
    place(satellite)
  }

  // ---------------------------------------------------------------- reloads and commands

  on SatellitesReloaded(satellites) in Acting {
    reread(satellites)
    announce()
  }
  on SatellitesReloaded(satellites) in Waiting { reread(satellites) }
  on SatellitesReloaded(satellites) in Idle {
    reread(satellites)
    if offered != Some(config.parents) { emit Tell(word: Regroup) }
  }
  routine reread(satellites: map<Node, list<Node>>) {
    unlisted := unlisted + keys(configured) - keys(satellites)
    configured := satellites
  }

  /// Only a reload removes a satellite: a parent that starts with an old file takes none from the others.
  routine announce() {
    unlisted := unlisted & keys(known)
    let added = { s for s, parents in configured where get(prefers, s) != Some(parents) }
    for some in inParts(added) {
      if some != {} { emit Tell(word: Lists(configured & some)) }
    }
    if unlisted != {} { emit Tell(word: Unlists(unlisted)) }
    if offered != Some(config.parents) { emit Tell(word: Regroup) }
  }

  /// Another reload came while our word about these was on its way.
  routine revoke(satellites: set<Node>) {
    when satellites != {} else "our word still holds"
    unlisted := unlisted + satellites - keys(configured)
    announce()
  }

  routine enlist(satellite: Node, parents: list<Node>) {
    prefers[satellite] := parents
    when get(known, satellite) == None else "it is known"
    known[satellite] := unknown()
    place(satellite)
  }

  routine unlist(satellite: Node) {
    when get(known, satellite) is Some(_) else "another parent said so first"
    free(satellite)
    known := known - { satellite }
    prefers := prefers - { satellite }
    unlisted := unlisted - { satellite }
  }

  on SteerSatellites(request, steering) in Acting {
    requests := requests + { request }
    emit Tell(word: Steers(request, steering: steering))
  }
  on SteerSatellites(
    request
  ) in Waiting {
    emit SatellitesSteered(request, moving: {}, refusal: Some("the ring is changing: try again"))
  }
  on SteerSatellites(
    request
  ) in Idle {
    emit SatellitesSteered(request, moving: {}, refusal: Some("this partition has no quorum"))
  }
  routine abandonRequests() {
    for request in requests {
      emit SatellitesSteered(request, moving: {}, refusal: Some("the ring has changed: try again"))
    }
    requests := {}
  }

  routine steer(request: int, steering: Steering, from: Node) {
    let was = known
    var refusal = objection(steering, known, room(), drained, keys(reports))
    if refusal == None {
      match steering {
        MoveSatellite(s, parent) => if parentOf(whose(s)) != Some(parent) { move(s, parent) }
        DrainParent(parent) => {
          drained := drained + { parent }
          for s, k in known {
            if parentOf(k.whose) == Some(parent) { moveOn(s) }
          }
          if exists s, k in known: k.whose is Held(_, _) and parentOf(k.whose) == Some(parent) {
            refusal := Some("the other parents have no room for all of its satellites")
          }
        }
        UndrainParent(parent) => drained := drained - { parent }
        Rebalance => for s in keys(known) { moveOn(s) }
      }
    }
    when from == self and request in requests else "another node was asked"
    requests := requests - { request }
    emit SatellitesSteered(request, moving: { s for s, k in known where k.whose != was[s].whose }, refusal: refusal)
  }

  /// To a better parent, if there is one. Who is being claimed is looked at when it is bound.
  routine moveOn(satellite: Node) { moveOnAmong(satellite, takers()) }
  routine moveOnAmong(satellite: Node, parents: set<Node>) {
    when not whose(satellite) is Claimed(_, _) else "it is being claimed"
    match parentOf(whose(satellite)) {
      Some(holder) => match better(room(), parents, prefers[satellite], holder) {
        Some(parent) => move(satellite, parent)
        None => ignore "it is best where it is"
      }
      None => ignore "it is absent"
    }
  }

  routine move(satellite: Node, parent: Node) {
    if get(sessions, satellite) is Some(_) {
      close(satellite)
      parting := parting + { satellite }
    }
    give(satellite, Due(parent))
  }

  // ---------------------------------------------------------------- what satellites are told

  /// What a satellite says is said in its name, here and to satellites.
  routine tell(satellite: Node, payload: Payload, number: int) {
    let was = known[satellite].own
    let own = changed(was, payload)
    if isChange(payload) and not groupsOf(own) subset groupsOf(was) {
      keep(Introduced(satellite, ring: ring, members: members, processes: processesIn(directory, groupsOf(own))), open)
    }
    known[satellite].own := own
    directory := withOwn(directory, satellite, own)
    let life = if number > 0 then known[satellite].born else None
    keep(Said(payload, from: satellite, number: number, born: life, audience: audience(payload, satellite)), open)
    match life {
      Some(born) => {
        let stamp = Stamp(born: born, number: number)
        when not isRepeated(get(delivered, satellite), stamp, payload) else "it was delivered here on another ring"
        delivered[satellite] := furthest(get(delivered, satellite), stamp)
      }
      None => ignore "parents say it for the satellite, or that is of an earlier version"
    }
    emit Deliver(payload, from: satellite)
  }

  on Deliver(payload, from) in Waiting {
    when from in members else "a satellite's: it was told in its place"
    hearNode(payload, from)
    when carried(payload) else "satellites do not hear of it"
    if uneven() {
      skip(payload, from)
      return
    }
    // Counted whatever we know, which may not be what others know.
    index := index + 1
    when isHeard(payload, from) else "no satellite is to hear it"
    record(Entry(here(), news: Said(payload, from: from, number: 0, born: None, audience: audience(payload, from))))
  }
  on Deliver(payload, from) in Acting {
    when from in members else "a satellite's: it was told in its place"
    hearNode(payload, from)
    when carried(payload) else "satellites do not hear of it"
    let hearers = audience(payload, from)
    when not hearers subset members else "no satellite is to hear it"
    if uneven() {
      skip(payload, from)
    } else {
      keep(Said(payload, from: from, number: 0, born: None, audience: hearers), open)
    }
  }
  on Deliver(payload, from) in Idle {
    when from in members else "a satellite's: it was told in its place"
    hearNode(payload, from)
    when carried(payload) else "satellites do not hear of it"
    if not uneven() { index := index + 1 }
    // Satellites miss this, and whatever we have is no longer all that came before.
    when isHeard(payload, from) else "no satellite is to hear it"
    lapse()
  }
  /// It has no place, so satellites are told that they have missed something.
  routine skip(payload: Payload, from: Node) {
    when isHeard(payload, from) else "no satellite is to hear it"
    forget()
    dropped := here() with { index: index + 1 }
    if phase == Acting {
      for s in open & audience(payload, from) { snapshot(s, true) }
    }
  }
  routine lapse() {
    forget()
    lapsed := Some(here())
  }

  routine hearNode(payload: Payload, from: Node) {
    match payload {
      JoinList(theirs) => listed[from] := theirs
      _ => if isChange(payload) {
        directory := withOwn(directory, from, changed(ownIn(directory, from), payload))
      }
    }
  }

  /// In their synchronisation process groups forget whom no node lists: satellites are listed here.
  on Turn(service) {
    when service == 2 else "another service has its turn"
    for s, k in known {
      if k.own != {} { emit Deliver(payload: JoinList(k.own), from: s) }
    }
  }
  on Activate(service) {
    when service == 2 else "another service had its turn"
    for n in keys(directory.byNode)
      - keys(known)
      + keys(listed) { directory := withOwn(directory, n, get(listed, n) ?? {}) }
  }

  /// Those with a process in its group, and whoever sent it.
  fn audience(payload: Payload, from: Node): set<Node> = match groupOf(payload) {
    None => keys(known)
    Some(group) => nodesIn(directory, group) + { from }
  }
  fn isHeard(payload: Payload, from: Node): bool = carried(payload) and not audience(payload, from) subset members

  /// At a place of its own, and handed to those who are there now.
  routine keep(what: News, now: set<Node>) {
    index := index + 1
    at := here()
    let entry = Entry(place: at, news: what)
    record(entry)
    hand(entry, now)
    when unmarked >= config.mark or 4 * unmarkedWeight >= config.weight else "all have a place that is still kept"
    send Mark(place: at) to now
    unmarked := 0
    unmarkedWeight := 0
  }
  routine record(entry: Entry) {
    let bytes = weightOf(entry.news)
    news := append(news, entry)
    weight := weight + bytes
    unmarked := unmarked + 1
    unmarkedWeight := unmarkedWeight + bytes
    if size(news) > config.history or weight > config.weight { trim() }
  }
  /// By a sixteenth more than is needed, so that most messages cost no trimming.
  routine trim() {
    let most = config.history - config.history div 16
    let heaviest = config.weight - config.weight div 16
    var rest = weight
    var old = 0
    while old + 1 < size(news) and (size(news) - old > most or rest > heaviest) limit 100_000 {
      rest := rest - weightOf(news[old].news)
      old := old + 1
    }
    when old > 0 else "the latest is always kept"
    weight := rest
    dropped := news[old - 1].place
    news := drop(news, old)
  }
  routine forget() {
    news := []
    weight := 0
    unmarked := 0
    unmarkedWeight := 0
  }

  routine hand(entry: Entry, whom: set<Node>) {
    match entry.news {
      Said(payload, from, number, life, all) => {
        var there = if size(all) < size(whom) then all & whom else whom & all
        match life {
          Some(born) where there meets stamping => {
            send Relayed(entry.place, payload, from, stamp: Stamp(born: born, number: number)) to there & stamping
            there := there - stamping
          }
          _ => ignore "it goes without a stamp"
        }
        if there != {} {
          send Down(place: entry.place, payload: payload, from: from, number: number) to there
        }
      }
      Installed(theirs, all, listing) => for groups, alike in byGroups(
        listing,
        whom
      ) {
        send Roster(entry.place, theirs, all, processes: processesIn(listing, groups), told: 0, gap: false) to alike
      }
      Introduced(satellite, theirs, all, processes) => if satellite in whom {
        send Roster(entry.place, theirs, all, processes: processes, told: 0, gap: false) to satellite
      }
    }
  }

  // ---------------------------------------------------------------- our own satellites

  on Owes(debt) from peer {
    when get(sessions, peer) is Some(_) and peer not in open else "it is not being bound"
    sessions[peer].debt := Some(debt)
    stamping := stamping + { peer }
  }
  on Welcome(bond, life, last, own) from peer {
    match get(sessions, peer) {
      Some(session) where session.bond == bond => {
        sessions[peer] := session with { life: life, last: last, debt: None }
        let arrival = Arrival(life: life, own: own, resumes: last is Some(_), debt: session.debt)
        emit Tell(word: Binds(satellite: peer, bond: bond, arrival: arrival))
      }
      _ => ignore "of an earlier bond"
    }
  }
  on Up(saying) from peer {
    when carried(saying.payload) else "it is not for satellites to say"
    match get(sessions, peer) {
      Some(session) where session.life > 0 => emit Tell(word: Says(peer, life: session.life, saying: saying))
      _ => ignore "it is not ours, or has not said in which life it is"
    }
  }
  on Leaving from peer {
    match get(sessions, peer) {
      Some(session) => emit Tell(word: Parts(satellite: peer, bond: session.bond))
      None => release(peer)
    }
  }
  on Taken(bond) from peer {
    when get(sessions, peer) == None or sessions[peer].bond == bond else "of an earlier bond"
    send Release to peer
    lose(peer)
  }
  on Lost(peer) { lose(peer) }
  on Ahead(bond, reached) from peer {
    when get(sessions, peer) is Some(_) and sessions[peer].bond == bond else "of an earlier bond"
    emit Tell(word: Overtakes(satellite: peer, bond: bond, reached: reached))
  }

  routine lose(satellite: Node) {
    parting := parting - { satellite }
    match get(sessions, satellite) {
      None => ignore "it is not ours"
      Some(session) => {
        close(satellite)
        emit Tell(word: Unbind(satellite, bond: session.bond))
      }
    }
  }
  routine release(satellite: Node) {
    close(satellite)
    parting := parting - { satellite }
    send Release to satellite
  }
  routine close(satellite: Node) {
    if satellite in open { emit Unlinked(satellite) }
    sessions := sessions - { satellite }
    open := open - { satellite }
    stamping := stamping - { satellite }
  }

  /// What it has not heard yet, if that is all still here; else how things are now, and that something is missing.
  routine resume(satellite: Node, missed: bool) {
    let last = sessions[satellite].last
    let had = countUpTo(news, last ?? at)
    if not missed and had > 0 and Some(news[had - 1].place) == last {
      for entry in drop(news, had) {
        if isFor(entry.news, satellite) { hand(entry, { satellite }) }
      }
      // It cannot tell by its bond that it knows this ring.
      if lead > 0 { snapshot(satellite, false) }
    } else {
      snapshot(satellite, last is Some(_))
    }
    open := open + { satellite }
    emit Linked(satellite)
  }
  routine snapshot(satellite: Node, gap: bool) {
    let processes = processesIn(directory, groupsOf(known[satellite].own))
    send Roster(latest(), ring, members, processes: processes, told: known[satellite].told, gap: gap) to satellite
  }
}
