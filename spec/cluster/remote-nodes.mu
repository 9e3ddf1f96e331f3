/// Satellites as nodes of the CIB, at the ring's end.
///
/// A satellite knows its own state, as a member does. It reports all of it at the beginning of each tenure: on a new ring, with a new
/// parent, after a restart. Nothing is sent twice. An action that a broken connection has lost is missing from the next report, and the
/// next transition has it again; one that arrived is pending there, or has its result.
///
/// While a satellite that may run something has no tenure, no transition is computed. After a moment they go on with what does not
/// depend on it, as `cluster/remote-unheard` says. After the grace period it is lost, and so fenced.

use types: Ring, Regular, Transitional
use satellite/satellite: Linked, Unlinked
use cluster: Announce,
  Announced,
  Planned,
  Synchronized,
  AllKnowSatellites,
  Expecting,
  Directed,
  RemoteFound,
  RemoteLost,
  RemoteRan,
  RemoteRetires,
  RemotesSeen,
  RemotesSettled,
  Proceed,
  satellitesOf
use cluster/fencer: SwitchedOffLate
use cluster/outcomes: Job
use cluster/recovery: Notice, noticesOn
use cluster/remote-messages: Tenure, Directive, Account, Enquire, Direct, Render
use cluster/replication: CibLoaded, SaveCib
use cluster/revisions: Revision

/// To the host of the parent: add the agent's parameters. And back, in the same order.
signal Prepare(satellite: Node, tenure: Tenure, directive: Directive, notice: Notice?)
signal Prepared(satellite: Node, tenure: Tenure, directive: Directive, notice: Notice?, call: text)
/// For the log.
signal GraceExpired(satellites: set<Node>)

type Liaison = { parent: Node, serial: int, reported: bool }

machine RemoteNodes {
  phases Dormant, Tracking
  state {
    current: Ring = Ring(rep: self, seq: 0)
    peers: set<Node> = {}
    /// Members that have shown on this ring that their release knows satellites in a CIB. Others would take them for stopped.
    capable: set<Node> = {}
    /// Satellites whose grace period has ended; none before the first ring that could have reached them. No new ring waits for those
    /// that all members name.
    overdue: set<Node>? = None
    agreed: set<Node>? = None
    /// Satellites that have settled under the present configuration, and so run nothing that it bars from them. No member can have
    /// sent them an action of a later one: all members store a configuration before that. `vouched`: what any member says so of.
    vetted: set<Node> = {}
    vouched: set<Node> = {}
    defined: map<text, Revision> = {}
    /// Those that have a connection to this node.
    linked: set<Node> = {}
  }
  state in Tracking {
    listed: set<Node> = {}
    /// The partition may fence.
    acts: bool = false
    grace: duration = 0s
    serial: int = 0
    liaisons: map<Node, Liaison> = {}
    /// Satellites without a report that may run something, and those of them that the timer runs for.
    awaited: set<Node> = {}
    timed: set<Node> = {}
    /// Those of `awaited` that transitions go on without, and whether the timer runs for others.
    excused: set<Node> = {}
    lulling: bool = false
    /// Nothing is done on a satellite before every member has stored that it is back, and voided its own fencing of it. Reports wait for
    /// a round; a round waits for members.
    unnoted: set<Node> = {}
    noting: set<Node> = {}
    silent: set<Node> = {}
    /// The configuration has changed since the last round began.
    revised: bool = false
    /// Changes of `linked` that are to be announced. One announcement is on its way at a time.
    gained: set<Node> = {}
    broken: set<Node> = {}
    announcing: bool = false
    notices: map<Node, map<Job, Notice>> = {}
    /// Satellites that reconnected while this node was fencing them, and that the device has switched off all the same.
    switchedOff: set<Node> = {}
  }
  timer patience = 20s
  /// Most satellites are back sooner, and each that returns costs another transition.
  timer lull = 2s
  /// Longer than a parent takes to notice that a satellite has fallen silent.
  timer suspicion = 30s

  on CibLoaded(stored) {
    match stored {
      Some(s) => defined := s.current.defined
      None => ignore "nothing has changed yet"
    }
  }
  on SaveCib(stored) {
    defined := stored.current.defined
    vetted := {}
    when phase == Tracking else "all members store it before they say what they miss"
    revised := true
  }
  on RemotesSettled(nodes) { vetted := vetted + nodes }

  // ---------------------------------------------------------------- a new ring

  on Transitional { suspend({}) }
  on Regular(ring, members) {
    suspend(members)
    current := ring
  }
  routine suspend(members: set<Node>) {
    become Dormant
    peers := members
    capable := {}
    agreed := None
    vouched := {}
    cancel patience
    cancel lull
    cancel suspicion
  }

  on Synchronized(cluster) {
    when satellitesOf(cluster) != {} and peers != {} else "there is nothing to agree on"
    emit Announce(word: Misses(ring: current, satellites: overdue, vetted: vetted))
  }
  on Announced(word, from) in Dormant {
    match word {
      Misses(ring, satellites, theirs) where ring == current and from in peers => {
        vouched := vouched + theirs
        if satellites != None { agreed := Some((agreed ?? satellites ?? {}) & (satellites ?? {})) }
        capable := capable + { from }
        if capable == peers { emit AllKnowSatellites }
      }
      _ => ignore "it is for another machine, or of an earlier ring"
    }
  }

  on Expecting(satellites, unclean, acting, wait, redefined) {
    if phase == Dormant {
      become Tracking
      overdue := agreed
      vetted := vouched
      // The first satellite was added on this ring.
      if capable != peers { beginRound() }
    }
    let added = satellites - listed
    listed := satellites
    acts := acting
    grace := wait
    if acts or overdue != None { overdue := Some((overdue ?? {}) & unclean) }
    // Only a new tenure tells a satellite what has other parameters now.
    for s in if redefined then keys(liaisons) else keys(liaisons) - listed { endTenure(s) }
    awaited := awaited & listed + (added & unclean - (overdue ?? {}))
    gained := (gained + added & linked) & listed
    review()
  }

  // ---------------------------------------------------------------- connections of this node

  on Linked(satellite) {
    linked := linked + { satellite }
    when phase == Tracking else "the next ring hears of it"
    gained := gained + { satellite } & listed
    announce()
  }
  on Unlinked(satellite) {
    linked := linked - { satellite }
    when phase == Tracking else "the next ring does not hear of it"
    gained := gained - { satellite }
    broken := broken + { satellite } & listed
    announce()
  }
  routine announce() {
    when not announcing and gained + broken != {} else "the next announcement has it"
    emit Announce(word: Connects(ring: current, gained: gained, broken: broken))
    announcing := true
    gained := {}
    broken := {}
  }

  on Render(tenure, account) from satellite in Tracking {
    when isHeld(satellite, tenure, self) else "of an earlier tenure"
    emit Announce(word: Relays(satellite, tenure: tenure, account: account))
  }
  ignore Render in Dormant because "the next tenure begins with all of its state"

  fn isHeld(satellite: Node, tenure: Tenure, parent: Node): bool = match get(liaisons, satellite) {
    Some(l) => l.parent == parent and tenure == Tenure(ring: current, serial: l.serial)
    None => false
  }
  fn isParentOf(satellite: Node): bool = satellite in keys(liaisons) and liaisons[satellite].parent == self

  // ---------------------------------------------------------------- what all members hear at the same point

  on Announced(word, from) in Tracking {
    match word {
      Connects(ring, more, fewer) where ring == current => connect(from, more & listed, fewer)
      Relays(satellite, tenure, account) where isHeld(satellite, tenure, from) => hear(satellite, account)
      Noted(ring) where ring == current => {
        silent := silent - { from }
        capable := capable + { from }
        if silent == {} { noting := {} }
      }
      GoesOn(ring) where ring == current and lulling => {
        lulling := false
        excused := awaited
      }
      GivesUp(ring, satellites) where ring == current and acts and satellites meets timed => {
        emit GraceExpired(satellites: satellites & timed)
        overdue := Some((overdue ?? {}) + satellites & timed)
        awaited := awaited - satellites & timed
      }
      _ => return
    }
    review()
  }

  routine connect(parent: Node, more: set<Node>, fewer: set<Node>) {
    for s in fewer & keys(liaisons) {
      if liaisons[s].parent == parent { endTenure(s) }
    }
    serial := serial + 1
    for s in more {
      if s in keys(liaisons) { forgetState(s) }
      liaisons[s] := Liaison(parent: parent, serial: serial, reported: false)
    }
    when parent == self else "another node enquires"
    announcing := false
    gained := gained - more & fewer
    send Enquire(tenure: Tenure(ring: current, serial: serial), defined: defined) to more & linked
  }

  routine forgetState(satellite: Node) {
    when liaisons[satellite].reported else "nothing was known"
    awaited := awaited + { satellite }
    emit RemoteLost(node: satellite)
  }
  /// Whoever has a connection begins the next one.
  routine endTenure(satellite: Node) {
    forgetState(satellite)
    liaisons := liaisons - { satellite }
    gained := gained + { satellite } & linked
  }

  routine hear(satellite: Node, account: Account) {
    match account {
      WholeState(own) where not liaisons[satellite].reported => {
        liaisons[satellite].reported := true
        unnoted := unnoted + { satellite }
        awaited := awaited - { satellite }
        overdue := Some((overdue ?? {}) - { satellite })
        // Others may follow, and one transition will do for all.
        if satellite in excused { excused := {} }
        // Thousands may take longer than one, and are given time as long as they keep coming.
        if satellite in timed { arm patience for grace }
        emit RemoteFound(node: satellite, own: own)
      }
      JobResult(job, ending) where liaisons[satellite].reported => emit RemoteRan(
        node: satellite,
        job: job,
        ending: ending
      )
      ShutdownWanted where liaisons[satellite].reported => emit RemoteRetires(node: satellite)
      _ => ignore "it is out of turn"
    }
  }

  routine beginRound() {
    noting := unnoted
    unnoted := {}
    silent := peers
    revised := false
    emit RemotesSeen(nodes: noting)
    emit Announce(word: Noted(ring: current))
  }

  routine review() {
    announce()
    if silent == {} and (unnoted != {} or revised) { beginRound() }
    timed := if acts then timed & awaited else {}
    if timed == {} { cancel patience }
    if acts and timed == {} and awaited != {} {
      timed := awaited
      arm patience for grace
    }
    skipGrace()
    let missing = if acts then awaited else {}
    excused := excused & missing & vetted
    let excusable = missing != excused and missing subset vetted
    if excusable and not lulling { arm lull }
    if lulling and not excusable { cancel lull }
    lulling := excusable
    if silent == {} and missing == excused { emit Proceed(without: missing) }
  }

  on SwitchedOffLate(node) in Tracking {
    when node in listed else "it is no satellite"
    switchedOff := switchedOff + { node }
    arm suspicion
    skipGrace()
  }
  ignore SwitchedOffLate in Dormant because "the next ring gives every satellite a grace period"
  on suspicion in Tracking { switchedOff := {} }

  /// A satellite that was switched off will not find another parent, so its fencing is repeated at once.
  routine skipGrace() {
    let lost = switchedOff & timed - keys(liaisons)
    when lost != {} else "none of them is missing"
    switchedOff := switchedOff - lost
    emit Announce(word: GivesUp(ring: current, satellites: lost))
  }

  on lull in Tracking {
    when self == min(peers) else "the first member says it"
    emit Announce(word: GoesOn(ring: current))
  }

  on patience in Tracking {
    when self == min(peers) else "the first member says it"
    emit Announce(word: GivesUp(ring: current, satellites: timed))
  }
  ignore patience, lull, suspicion in Dormant because "a new ring came in between"

  // ---------------------------------------------------------------- the transition

  on Planned(
    transition,
    cluster
  ) in Tracking { notices := { s: noticesOn(transition, h) for s, h in cluster.hosts & linked } }

  on Directed(node, directive) in Tracking {
    // One that has just reported may have booted since it was fenced.
    let spared = directive == Dismiss and (node in unnoted or node in noting)
    if isParentOf(node) and liaisons[node].reported and not spared {
      let notice = match directive {
        BeginJob(job, _, _) => get(get(notices, node) ?? {}, job)
        _ => None
      }
      let tenure = Tenure(ring: current, serial: liaisons[node].serial)
      emit Prepare(satellite: node, tenure: tenure, directive: directive, notice: notice)
    }
    when directive == Dismiss else "its tenure goes on"
    liaisons := liaisons - { node }
    gained := gained + { node } & linked
    awaited := awaited - { node }
    review()
  }
  ignore Planned, Directed in Dormant because "the CIB has no satellites"

  on Prepared(
    satellite,
    tenure,
    directive,
    notice,
    call
  ) {
    send Direct(tenure, directive: directive, notice: notice, call: call) to { satellite } & linked
  }
}
