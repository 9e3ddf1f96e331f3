/// Satellites: nodes beyond the ring. A satellite has no vote and is in no membership. One node of the ring, its parent, hands it
/// what process groups say, in the ring's one order, and says for it what its own processes have to say.
///
/// Between a parent and a satellite is a connection that keeps the order and loses nothing until it breaks (`Lost`). The
/// satellite listens and parents connect: an orphan knows nobody, and chooses among two that want it.
///
/// All parents know the same of each satellite at each place of the order. Who is without a parent is claimed by the one that
/// all of them compute; a claim counts where it is delivered, and that place names the bond. On a new ring every parent says
/// what it knows, and the latest knowledge goes on; without quorum nobody claims or keeps a satellite. What a satellite says is
/// told as if it were a node of the ring, so that process groups take it as they are.

use types: Ring, GroupPid, Payload, SyncDone, Multicast, Deliver, Transitional, Regular
use sync: Turn, Activate
use votequorum: QuorumChanged, RingQuorum

/// A place in the order of what the nodes of a ring were told, counted from its installation. What a node was told after it had
/// lost members others may have been told differently: `part` is the least of those who were told the same.
type Place = { ring: Ring, index: int, part: Node? }

/// What a satellite's processes said: `number` counts it in this life of the satellite, from 1.
type Saying = { number: int, payload: Payload }

/// Which processes there are, by node.
type Processes = map<Node, set<GroupPid>>

// ------------------------------------------------------------------ between a parent and a satellite

/// From a parent: it has claimed the satellite at this place of the order, which names their bond.
message Hello(bond: Place)
/// To the parent: the satellite is its own. `life` tells one start of it from the next, `last` is the last place of which it
/// has everything, `own` are its processes as it knows them.
message Welcome(bond: Place, life: int, last: Place?, own: set<GroupPid>)
/// To a parent that comes too late: a later claim has the satellite.
message Taken(bond: Place)
/// From the parent: what a node said, the satellite itself included; then with the number that it gave it, otherwise with 0.
message Down(place: Place, payload: Payload, from: Node, number: int)
/// From the parent: the ring and all processes at this place, and how much of what the satellite said has been told. With `gap`
/// something before this place is missing.
message Roster(place: Place, ring: Ring, members: set<Node>, processes: Processes, told: int, gap: bool)
/// From the parent: up to this place there was nothing more for the satellite.
message Mark(place: Place)
/// From the parent: it has no quorum any more, or another one has the satellite.
message Release
/// To the parent: say this to all.
message Up(saying: Saying)

/// To both: the connection with this node broke, or could not be made.
signal Lost(peer: Node)

// ------------------------------------------------------------------ to whoever watches a satellite

/// It has a parent, under this bond.
signal Attached(parent: Node, bond: Place)
/// It has none: what it knows is of the past, and it has no part in a quorate partition.
signal Detached
/// Quorum, for clients. Only a quorate parent claims a satellite or sends it a ring, so no message of its own is needed.
signal QuorumForwarded(verdict: RingQuorum)
/// It has heard all that was for it up to this place.
signal Reached(place: Place)
/// What was said between the last delivery and this place is missing, for good.
signal Missed(place: Place)

/// Whether one place comes before another.
fn earlier(
  one: Place,
  other: Place
): bool =
  if one.ring.seq != other.ring.seq then one.ring.seq < other.ring.seq
  else if one.ring.rep != other.ring.rep then one.ring.rep < other.ring.rep
  else one.index < other.index

/// A fragment travels in the form in which the ring delivers one, which parents and satellites of all releases read.
fn asDelivered(payload: Payload): Payload = match payload {
  GroupFragmentOf(_, group, pid, place, body, bytes) => GroupFragment(group, pid, place, body, bytes)
  _ => payload
}

machine Satellite {
  phases Alone, Bound
  durable {
    life: int = 0
    /// The latest bond: no earlier one is accepted again, also after a restart.
    bond: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
  }
  state {
    parent: Node? = None
    last: Place? = None
    /// The ring and its members, as they were told last.
    latest: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    /// Processes of this satellite that are in groups.
    own: set<GroupPid> = {}
    /// What its processes said, and what of that has not come back yet.
    count: int = 0
    owed: list<Saying> = []
  }

  on start { life := life + 1 }

  on Hello(bond: theirs) from peer {
    if earlier(bond, theirs) {
      bond := theirs
      // On a later ring it waits for the roster.
      if parent == None and theirs.ring == latest { forward(true) }
      parent := Some(peer)
      become Bound
      send Welcome(bond: theirs, life: life, last: last, own: own) to peer
      emit Attached(parent: peer, bond: theirs)
      for saying in owed { say(saying) }
    } else {
      send Taken(bond: theirs) to peer
    }
  }

  on Release from peer in Bound {
    when parent == Some(peer) else "an earlier parent"
    leave()
  }
  ignore Release in Alone because "it is free"
  on Lost(peer) in Bound {
    when parent == Some(peer) else "an earlier parent"
    leave()
  }
  ignore Lost in Alone because "it is free"

  routine leave() {
    parent := None
    become Alone
    emit Detached
    forward(false)
  }

  routine forward(
    quorate: bool
  ) { emit QuorumForwarded(verdict: RingQuorum(ring: latest, members: members, quorate: quorate)) }

  // ---------------------------------------------------------------- what is said here

  /// Kept until it has come back: whoever is the parent then says it, and what comes twice is dropped by all.
  on Multicast(payload) {
    count := count + 1
    let saying = Saying(number: count, payload: asDelivered(payload))
    owed := append(owed, saying)
    say(saying)
  }

  routine say(saying: Saying) {
    match parent {
      Some(p) => send Up(saying) to p
      None => ignore "the next parent will have it"
    }
  }

  // ---------------------------------------------------------------- what the ring says

  on Down(place, payload, from, number) from peer in Bound {
    when parent == Some(peer) else "an earlier parent"
    last := Some(place)
    emit Reached(place)
    if from == self { settle(payload, number) }
    emit Deliver(payload, from: from)
  }
  ignore Down in Alone because "it is not of our parent"

  routine settle(payload: Payload, number: int) {
    owed := [s for s in owed where s.number != number]
    match payload {
      ProcJoin(group, pid) => own := own + { GroupPid(group: group, pid: pid) }
      ProcLeave(group, pid, _) => own := own - { GroupPid(group: group, pid: pid) }
      _ => ignore "it changes no process"
    }
  }

  on Mark(place) from peer in Bound {
    when parent == Some(peer) else "an earlier parent"
    last := Some(place)
  }
  ignore Mark in Alone because "it is not of our parent"

  /// Groups are synchronised here in one step, with what the nodes of the ring found out in theirs.
  on Roster(place, ring, members: all, processes, told, gap) from peer in Bound {
    when parent == Some(peer) else "an earlier parent"
    last := Some(place)
    if gap { emit Missed(place) }
    // Others have heard these, with something before and after them that is missing here.
    for saying in owed {
      if saying.number <= told {
        settle(saying.payload, saying.number)
        emit Deliver(payload: saying.payload, from: self)
        if gap { emit Missed(place) }
      }
    }
    emit Transitional(ring, members: members & all)
    latest := ring
    members := all
    emit Regular(ring, members: all)
    for n, theirs in processes { emit Deliver(payload: JoinList(theirs), from: n) }
    emit Activate(service: 2)
    forward(true)
    emit SyncDone(ring)
    for saying in owed { say(saying) }
  }
  ignore Roster in Alone because "it is not of our parent"
}

// ------------------------------------------------------------------ among parents

/// Whose a satellite is: with this parent, which has claimed it or has it, under the bond that the claim's place names.
type Whose = Nobodys | Claimed(parent: Node, bond: Place) | Held(parent: Node, bond: Place)

/// What all parents know of a satellite: whose it is, who tried to reach it in vain since it had a parent, in which life it is,
/// how much of what it said in this life was told, and which processes it has. `gone`: those were told as gone, as nobody
/// reached it.
type Known = { whose: Whose, tried: set<Node>, life: int, told: int, own: set<GroupPid>, gone: bool }

/// What a parent brings to a new ring: whether it has quorum, what it knows and since which place, the latest news, and which satellites it has.
type Report = { quorate: bool, at: Place, heard: Place, keeps: set<Node>, known: map<Node, Known> }

/// What parents say to each other, in the ring's order: on a new ring what each brings; that its quorum changed; whom it claims; that a satellite is its own, and no longer; that those whom nobody
/// reached are to be tried again; and what a satellite says.
type Word =
  | Standing(ring: Ring, report: Report)
  | Quorate(quorate: bool)
  | Claim(satellites: set<Node>)
  | Bind(satellite: Node, bond: Place, life: int, own: set<GroupPid>)
  | Unbind(satellite: Node, bond: Place)
  | Again
  | Says(satellite: Node, life: int, saying: Saying)

/// Down: say this to all nodes of the ring, ourselves included. Up: one said it.
signal Tell(word: Word)
signal Told(word: Word, from: Node)

/// To whoever watches: which node has a satellite now, and that it has none.
signal Adopted(satellite: Node, parent: Node)
signal Orphaned(satellite: Node)

/// What satellites are told, with its place: that a node said something, or that a ring was installed.
type News =
  | Said(payload: Payload, from: Node, number: int, audience: set<Node>)
  | Installed(ring: Ring, members: set<Node>, processes: Processes)
type Entry = { place: Place, news: News }

/// A connection to a satellite that we claimed: what it said of itself, and whether it has all up to now.
type Session = { bond: Place, life: int, last: Place?, open: bool }

fn unknown(): Known = Known(whose: Nobodys, tried: {}, life: 0, told: 0, own: {}, gone: false)

/// What satellites hear of: process groups, and notes in models. Nothing else may come from them either.
fn carried(payload: Payload): bool = match payload {
  ProcJoin(_, _) => true
  ProcLeave(_, _, _) => true
  GroupMcast(_, _, _, _) => true
  GroupFragment(_, _, _, _, _) => true
  Note(_) => true
  _ => false
}

/// The group that a message is for; what changes processes is for all.
fn groupOf(payload: Payload): text? = match payload {
  GroupMcast(group, _, _, _) => Some(group)
  GroupFragment(group, _, _, _, _) => Some(group)
  _ => None
}

fn changed(own: set<GroupPid>, payload: Payload): set<GroupPid> = match payload {
  ProcJoin(group, pid) => own + { GroupPid(group: group, pid: pid) }
  ProcLeave(group, pid, _) => own - { GroupPid(group: group, pid: pid) }
  _ => own
}

/// In bytes; what has no body weighs next to nothing.
fn weightOf(news: News): int = match news {
  Said(GroupMcast(_, _, _, bytes), _, _, _) => bytes
  Said(GroupFragment(_, _, _, _, bytes), _, _, _) => bytes
  _ => 0
}

machine Parent {
  config {
    /// The satellites, each with the parents that it is to have if they are there, the best first.
    satellites: map<Node, list<Node>>
    /// So many news, and of so many bytes, are kept for those who change their parent.
    history: int = 1_000
    weight: int = 2_097_152
    /// After so many places satellites are told that there was nothing more for them.
    mark: int = 200
  }

  /// Between a new ring and the last word about it; with quorum; without.
  phases Waiting, Acting, Idle
  state {
    ring: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    index: int = 0
    part: Node? = None
    quorate: bool = false
    /// The latest place at which we knew all that a quorate ring knew.
    at: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The latest news before this ring.
    came: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    known: map<Node, Known> = { s: unknown() for s, _ in config.satellites }
    sessions: map<Node, Session> = {}
    news: list<Entry> = []
    weight: int = 0
    /// The latest of what is kept no longer.
    dropped: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// Processes of the ring's nodes, and those that they list in a synchronisation.
    processes: Processes = {}
    listed: Processes = {}
    reports: map<Node, Report> = {}
  }
  /// Those whom nobody reaches are tried again.
  timer again = 5s
  /// Without quorum for so long a partition takes satellites for gone.
  timer grace = 10s

  fn here(): Place = Place(ring: ring, index: index, part: part)
  fn latest(): Place = if news == [] then at else news[size(news) - 1].place
  fn open(): set<Node> = { s for s, session in sessions where session.open }

  // ---------------------------------------------------------------- a new ring

  on Transitional(members: along) { part := first(along) }
  on Regular(ring: installed, members: all) {
    become Waiting
    came := latest()
    ring := installed
    members := all
    index := 0
    part := None
    listed := {}
    reports := {}
    cancel again
    cancel grace
  }

  /// Behind the synchronisation of services, so that all know of their quorum.
  on SyncDone(ring: done) {
    when done == ring else "of an earlier ring"
    let report = Report(quorate: quorate, at: at, heard: came, keeps: open(), known: known)
    emit Tell(word: Standing(ring, report: report))
  }
  on QuorumChanged(quorate: now) {
    when now != quorate else "it is as it was"
    quorate := now
    if self in keys(reports) { emit Tell(word: Quorate(now)) }
  }

  /// All members have said what they bring. Who knows the latest place tells what goes on; of several the first, since they
  /// may have parted there.
  routine settle() {
    var best = reports[min(members)]
    for _, report in reports {
      if earlier(best.at, report.at) or best.at == report.at and earlier(best.heard, report.heard) {
        best := report
      }
    }
    // We cannot go on from a place that we do not know, or to which others came on another ring.
    if best.at != at or best.heard != came {
      forget()
      dropped := here()
    }
    for s, k in best.known { show(s, k.own) }
    known := { s: k with { whose: kept(s, k.whose), tried: {} } for s, k in best.known }
  }

  fn kept(satellite: Node, whose: Whose): Whose = match whose {
    Held(parent, _) where parent in members and satellite in reports[parent].keeps => whose
    _ => Nobodys
  }

  /// All members see at the same place whether they have quorum.
  fn quorum(): bool = members subset keys(reports) and forall _, report in reports: report.quorate

  routine begin() {
    become Acting
    // Recorded since we last acted, maybe on several rings, and handed to nobody yet.
    let since = [e for e in news where earlier(at, e.place)]
    let whole = not earlier(at, dropped)
    at := here()
    keep(Installed(ring, members: members, processes: everybody()))
    for s, session in sessions {
      if known[s].whose != Held(parent: self, bond: session.bond) {
        release(s)
      } else if whole {
        for entry in since + [news[size(news) - 1]] { hand(entry, { s }) }
      } else {
        snapshot(s, true)
      }
    }
    for s, k in known {
      match k.whose {
        // Its connection broke meanwhile.
        Held(parent, bond) where parent == self and s not in keys(sessions) => emit Tell(word: Unbind(s, bond: bond))
        _ => ignore "it is where it was"
      }
    }
    adopt(keys(known))
  }

  /// Satellites go to where quorum is. Quorum may be back at once: only then are they gone to this partition, as lost nodes are.
  routine end() {
    become Idle
    for s in keys(sessions) { release(s) }
    known := { s: k with { whose: Nobodys } for s, k in known }
    arm grace
  }
  on grace in Idle {
    for s in keys(known) { show(s, {}) }
    known := { s: k with { own: {}, gone: true } for s, k in known }
    forget()
  }
  ignore grace in Waiting, Acting because "a new ring came in between"

  routine release(satellite: Node) {
    sessions := sessions - { satellite }
    send Release to satellite
  }

  /// Process groups on this node learn which processes a satellite has.
  routine show(satellite: Node, now: set<GroupPid>) {
    for p in known[satellite].own
      - now {
      emit Deliver(payload: ProcLeave(group: p.group, pid: p.pid, reason: NodeDown), from: satellite)
    }
    for p in now - known[satellite].own {
      emit Deliver(payload: ProcJoin(group: p.group, pid: p.pid), from: satellite)
    }
  }

  // ---------------------------------------------------------------- what parents say to each other

  on Told(word, from) in Waiting {
    index := index + 1
    match word {
      Standing(theirs, report) => {
        when theirs == ring else "of an earlier ring"
        reports[from] := report
        when members subset keys(reports) else "not all have said what they bring"
        settle()
        if quorum() { begin() } else { end() }
      }
      Quorate(now) => hearQuorum(from, now)
      _ => ignore "of an earlier ring: what came of it is in the reports"
    }
  }
  on Told(word, from) in Idle {
    index := index + 1
    match word {
      Quorate(now) => {
        hearQuorum(from, now)
        if quorum() { begin() }
      }
      _ => ignore "without quorum nothing is decided"
    }
  }
  routine hearQuorum(from: Node, now: bool) {
    when from in keys(reports) else "of an earlier ring"
    reports[from].quorate := now
  }

  on Told(word, from) in Acting {
    index := index + 1
    at := here()
    match word {
      Claim(satellites) => for s in satellites { claimed(s, from) }
      Bind(s, bond, life, own) => {
        when known[s].whose == Claimed(parent: from, bond: bond) else "it is another's by now"
        // While it was taken for gone, nothing was kept for it.
        let missed = known[s].gone and own != {}
        bound(s, Held(parent: from, bond: bond), life, own)
        emit Adopted(satellite: s, parent: from)
        if from == self and s in keys(sessions) { resume(s, missed) }
      }
      Unbind(s, bond) => {
        when known[s].whose in { Claimed(parent: from, bond: bond), Held(parent: from, bond: bond) }
          else "it is another's by now"
        unbound(s, from)
      }
      Again => {
        let lonely = { s for s, k in known where k.whose == Nobodys }
        known := { s: if s in lonely then k with { tried: {} } else k for s, k in known }
        adopt(lonely)
      }
      Says(s, life, saying) => {
        // Sent again to a new parent, it may come twice.
        when known[s].life == life and saying.number == known[s].told + 1 else "it was told already"
        known[s].told := saying.number
        tell(s, saying.payload, saying.number)
      }
      Quorate(now) => {
        hearQuorum(from, now)
        if not quorum() { end() }
      }
      Standing(_, _) => ignore "of an earlier ring"
    }
  }

  routine claimed(satellite: Node, from: Node) {
    when known[satellite].whose == Nobodys else "another claim came first"
    known[satellite].whose := Claimed(parent: from, bond: here())
    if from == self {
      sessions[satellite] := Session(bond: here(), life: 0, last: None, open: false)
      send Hello(bond: here()) to satellite
    }
  }

  routine bound(satellite: Node, whose: Whose, life: int, own: set<GroupPid>) {
    let prior = known[satellite]
    if life != prior.life {
      // It started anew: its processes are others.
      dismiss(satellite)
      known[satellite].told := 0
      known[satellite].life := life
    } else if prior.gone {
      for p in own { tell(satellite, ProcJoin(group: p.group, pid: p.pid), 0) }
    }
    known[satellite] := known[satellite] with { whose: whose, tried: {}, gone: false }
  }

  routine unbound(satellite: Node, from: Node) {
    if known[satellite].whose is Held(_, _) { emit Orphaned(satellite) }
    known[satellite].whose := Nobodys
    known[satellite].tried := known[satellite].tried + { from }
    if members subset known[satellite].tried {
      dismiss(satellite)
      known[satellite].gone := true
      arm again
    } else {
      adopt({ satellite })
    }
  }

  routine dismiss(satellite: Node) {
    for p in known[satellite].own {
      tell(satellite, ProcLeave(group: p.group, pid: p.pid, reason: NodeDown), 0)
    }
  }

  on again in Acting {
    when self == min(members) else "the first member says it"
    emit Tell(word: Again)
  }
  ignore again in Waiting, Idle because "nobody is adopted now"

  /// Every parent computes for all who takes whom: who is preferred, else who has the fewest, else the first. Each claims its own.
  routine adopt(which: set<Node>) {
    var load = { p: size({ s for s, k in known where parentOf(k.whose) == Some(p) }) for p in members }
    var mine: set<Node> = {}
    for s in which {
      let free = members - known[s].tried
      if known[s].whose == Nobodys and free != {} {
        let fewest = min({ n for p, n in load where p in free })
        let preferred = first([p for p in get(config.satellites, s) ?? [] where p in free])
        let chosen = preferred ?? min({ p for p, n in load where p in free and n == fewest })
        load[chosen] := load[chosen] + 1
        if chosen == self { mine := mine + { s } }
      }
    }
    if mine != {} { emit Tell(word: Claim(mine)) }
  }

  fn parentOf(whose: Whose): Node? = match whose {
    Nobodys => None
    Claimed(parent, _) => Some(parent)
    Held(parent, _) => Some(parent)
  }

  // ---------------------------------------------------------------- what satellites are told

  /// What a satellite says is said in its name, here and to satellites.
  routine tell(satellite: Node, payload: Payload, number: int) {
    known[satellite].own := changed(known[satellite].own, payload)
    record(payload, satellite, number, open())
    emit Deliver(payload, from: satellite)
  }

  on Deliver(payload, from) in Waiting {
    when from in members else "a satellite's: it was told in its place"
    hearNode(payload, from)
    when carried(payload) else "satellites do not hear of it"
    index := index + 1
    record(payload, from, 0, {})
  }
  on Deliver(payload, from) in Acting {
    when from in members else "a satellite's: it was told in its place"
    hearNode(payload, from)
    when carried(payload) else "satellites do not hear of it"
    index := index + 1
    at := here()
    record(payload, from, 0, open())
    if index mod config.mark == 0 { send Mark(place: at) to open() }
  }
  on Deliver(payload, from) in Idle {
    when from in members else "a satellite's: it was told in its place"
    hearNode(payload, from)
    when carried(payload) else "satellites do not hear of it"
    index := index + 1
    // Satellites miss this, and whatever we have is no longer all that came before.
    forget()
  }

  routine hearNode(payload: Payload, from: Node) {
    match payload {
      JoinList(theirs) => listed[from] := theirs
      _ => processes[from] := changed(get(processes, from) ?? {}, payload)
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
    processes := listed
  }

  fn everybody(): Processes = { n: own for n, own in processes + { s: k.own for s, k in known } where own != {} }

  /// Messages are for satellites with a process in their group, and for whoever sent them.
  fn audience(payload: Payload, from: Node): set<Node> = match groupOf(payload) {
    None => keys(known)
    Some(group) => { s for s, k in known where s == from or exists p in k.own: p.group == group }
  }

  /// Kept for those who are to hear it, and handed to those of them who are there now.
  routine record(payload: Payload, from: Node, number: int, now: set<Node>) {
    let all = audience(payload, from)
    when all != {} else "no satellite is to hear it"
    keep(Said(payload, from: from, number: number, audience: all))
    hand(news[size(news) - 1], now)
  }
  routine keep(what: News) {
    news := append(news, Entry(place: here(), news: what))
    weight := weight + weightOf(what)
    while size(news) > 1 and (size(news) > config.history or weight > config.weight) limit 100_000 {
      weight := weight - weightOf(news[0].news)
      dropped := news[0].place
      news := drop(news, 1)
    }
  }
  routine forget() {
    news := []
    weight := 0
  }

  routine hand(entry: Entry, whom: set<Node>) {
    match entry.news {
      Said(payload, from, number, audience) => {
        send Down(place: entry.place, payload: payload, from: from, number: number) to whom & audience
      }
      Installed(ring, members, processes) => {
        send Roster(place: entry.place, ring: ring, members: members, processes: processes, told: 0, gap: false) to whom
      }
    }
  }

  // ---------------------------------------------------------------- our own satellites

  on Welcome(bond, life, last, own) from peer {
    match get(sessions, peer) {
      Some(session) where session.bond == bond => {
        sessions[peer] := session with { life: life, last: last }
        emit Tell(word: Bind(satellite: peer, bond: bond, life: life, own: own))
      }
      _ => ignore "of an earlier bond"
    }
  }
  on Up(saying) from peer {
    match get(sessions, peer) {
      Some(session) where carried(
        saying.payload
      ) => { emit Tell(word: Says(satellite: peer, life: session.life, saying: saying)) }
      _ => ignore "it is not ours, or not for satellites to say"
    }
  }
  on Taken(bond) from peer {
    send Release to peer
    lose(peer)
  }
  on Lost(peer) { lose(peer) }

  routine lose(satellite: Node) {
    match get(sessions, satellite) {
      None => ignore "it is not ours"
      Some(session) => {
        sessions := sessions - { satellite }
        emit Tell(word: Unbind(satellite, bond: session.bond))
      }
    }
  }

  /// What it has not heard yet, if that is all still here; else how things are now, and that something is missing.
  routine resume(satellite: Node, missed: bool) {
    match sessions[satellite].last {
      Some(last) where not missed and exists e in news: e.place == last => {
        for entry in news {
          if earlier(last, entry.place) { hand(entry, { satellite }) }
        }
      }
      last => snapshot(satellite, last is Some(_))
    }
    sessions[satellite].open := true
  }
  routine snapshot(
    satellite: Node,
    gap: bool
  ) {
    send Roster(
      place: news[size(news) - 1].place,
      ring: ring,
      members: members,
      processes: everybody(),
      told: known[satellite].told,
      gap: gap
    ) to satellite
  }
}
