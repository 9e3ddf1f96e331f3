/// The links below a ring, as kronosnet (libknet 1.x) has them on the wire: which are up, which one a message takes, which
/// message is a duplicate, how large a datagram may be, and which key seals it. Bytes and cryptography are the host's: a frame
/// comes here once it is opened and its address is checked. Nothing is ever sent again; that is left to Totem.

/// One link to one peer.
type Path = { peer: Node, link: int }

/// `pongCount`: a link is up with one pong more than this. `leastMtu`, `mostMtu`: sizes of IP packets, in bytes.
type LinkOptions = { priority: int, interval: duration, timeout: duration, pongCount: int, leastMtu: int, mostMtu: int }

/// Which of the links that are up a message takes: the best one, all, or each in turn.
type LinkMode = Passive | Active | RoundRobin

/// Why a frame goes no further.
type Discard = Duplicate | StalePong | Unreachable

/// Down: a message for these peers. `Carry` says with which number and over what.
signal Submit(receivers: set<Node>)
signal Carry(seq: int, paths: list<Path>, overUdpu: set<Node>)
/// Up: a whole message. It is `Accepted` or `Discarded`.
signal GotData(path: Path, seq: int)
signal Accepted
signal Discarded(reason: Discard)
/// Up: a message without a frame of knet, as earlier releases of Muster send whatever their configuration says.
signal GotUdpu(peer: Node)

/// `stamp` rises from ping to ping, and comes back in the pong. `seq` is the number of the sender's last message, or 0.
signal SendPing(path: Path, stamp: int, seq: int, timed: bool)
signal GotPing(path: Path, stamp: int, seq: int)
signal SendPong(path: Path, stamp: int)
signal GotPong(path: Path, stamp: int)

/// Down: the host has configured other peers, links or options.
signal Relinked
signal LinkUp(path: Path)
signal LinkDown(path: Path)
/// Out: the peer counts anew, and fragments that it sent before belong to nothing.
signal Renumbered(peer: Node)

// ------------------------------------------------------------------ the duplicate window

/// Numbers that did not come, both ends included. Most never will: a sender has one counter for all its peers.
type Gap = { low: int, high: int }
/// Everything up to `newest` came, but for the gaps. These numbers do not wrap; those on the wire do.
type Seen = { newest: int, gaps: list<Gap> }

/// A message that is overtaken by more gaps than these is taken for a duplicate.
const mostGaps: int = 64

/// How far `seq` is ahead of `base` on a circle of `numbers`; negative when it is behind.
fn ahead(seq: int, base: int, numbers: int): int = (seq - base + numbers div 2) mod numbers - numbers div 2

fn isNew(seen: Seen, n: int): bool = n > seen.newest or exists gap in seen.gaps: gap.low <= n and n <= gap.high

fn latest(gaps: list<Gap>): list<Gap> = if size(gaps) > 2 * mostGaps then drop(gaps, size(gaps) - mostGaps) else gaps

/// The sender has got as far as `n`, and none of these came.
fn skipped(seen: Seen, n: int): Seen = Seen(newest: n, gaps: latest(append(seen.gaps, Gap(seen.newest + 1, n))))

/// After a number that is new.
fn marked(seen: Seen, n: int): Seen {
  if n == seen.newest + 1 { return seen with { newest: n } }
  if n > seen.newest { return skipped(seen, n - 1) with { newest: n } }
  let below = [Gap(gap.low, min(gap.high, n - 1)) for gap in seen.gaps where gap.low < n]
  let above = [Gap(max(gap.low, n + 1), gap.high) for gap in seen.gaps where gap.high > n]
  return seen with { gaps: latest(below + above) }
}

// ------------------------------------------------------------------ links

/// Only a pong with a stamp above `answered` counts. `misses`: how often the wait for one has run out since the last.
type Health = { pongs: int, answered: int, misses: int }

/// What the latest ping of a peer said.
type Heartbeat = { stamp: int, seq: int }

machine Links {
  config {
    /// Without this node.
    peers: set<Node>
    links: map<int, LinkOptions>
    mode: LinkMode = Passive
    /// So many pings go unanswered within a link's timeout before it is down. libknet sends one or two.
    tries: int = 3
    /// The last link to a peer has so many times as long: there is none to switch to, and the peer may only be busy.
    lastChance: int = 4
    /// Sequence numbers wrap here.
    numbers: int = 65_536
    /// No ping is overtaken by so many messages, and no peer is left without a ping for more.
    stride: int = 8_191
    /// The stamp to begin with. A host that keeps nothing on disk gives its monotonic clock in microseconds.
    epoch: int = 0
  }
  require size(config.links) > 0 else "there is no link"
  require 2 * config.stride < config.numbers else "peers could not tell a later number from an earlier one"

  durable {
    clock: int = config.epoch
  }
  state {
    /// Pongs to an earlier life do not count.
    born: int = 0
    seq: int = 0
    health: map<Path, Health> = {}
    /// By peer: the links that are up, the one to take next first.
    usable: map<Node, list<int>> = {}
    heard: map<Node, Heartbeat> = {}
    windows: map<Node, Seen> = {}
    udpu: set<Node> = {}
  }
  /// Both are armed for what the options of their link say.
  timer beat(link: int) = 750ms
  timer pong(path: Path) = 250ms
  /// Runs while a peer's stamps rise. After it any stamp is believed: a machine that boots begins its clock anew.
  timer trust(peer: Node) = 2 * max([options.timeout for options in values(config.links)])

  /// The timeout counts from the last pong, this from the ping after it: a node that was held up itself blames no link.
  fn patience(options: LinkOptions): duration =
    max(options.timeout - options.interval, options.timeout div 2) div config.tries
  fn healthOf(path: Path): Health = get(health, path) ?? Health(pongs: 0, answered: born, misses: 0)
  fn linksTo(peer: Node): list<int> = get(usable, peer) ?? []
  fn isUp(path: Path): bool = path.link in linksTo(path.peer)
  fn isConfigured(path: Path): bool = path.peer in config.peers and path.link in config.links
  /// The highest priority first, and of equals the lowest number.
  fn ranked(links: list<int>): list<int> = [link for link in links by link - 8 * config.links[link].priority]

  on start {
    born := clock
    for link in keys(config.links) { heartbeat(link) }
  }
  on beat(link) {
    when link in config.links else "the link was removed"
    heartbeat(link)
  }
  routine heartbeat(link: int) {
    pingAll(link, true)
    arm beat(link) for config.links[link].interval
  }

  /// What was removed is not pinged, so no missing pong would take it down.
  on Relinked {
    health := { path: known for path, known in health where isConfigured(path) }
    for peer, links in usable {
      for link in links {
        if not isConfigured(Path(peer, link)) { lower(Path(peer, link)) }
      }
    }
    usable := { peer: ranked(links) for peer, links in usable }
    udpu := udpu & config.peers
    for link in keys(config.links) { heartbeat(link) }
  }

  routine pingAll(link: int, timed: bool) {
    for peer in config.peers { ping(Path(peer, link), timed) }
  }
  routine ping(path: Path, timed: bool) {
    clock := clock + 1
    emit SendPing(path, stamp: clock, seq, timed)
    if not armed(pong(path)) { arm pong(path) for patience(config.links[path.link]) }
  }

  on GotPong(path, stamp) {
    let before = healthOf(path)
    if stamp <= before.answered or stamp > clock {
      emit Discarded(reason: StalePong)
    } else {
      let enough = config.links[path.link].pongCount + 1
      health[path] := Health(pongs: min(before.pongs + 1, enough), answered: stamp, misses: 0)
      cancel pong(path)
      if health[path].pongs == enough { raise(path) }
    }
  }

  on pong(path) {
    when isConfigured(path) else "the link or the peer was removed"
    let misses = healthOf(path).misses + 1
    let allowed = if linksTo(path.peer) == [path.link] then config.tries * config.lastChance else config.tries
    if misses < allowed {
      health[path] := healthOf(path) with { misses: misses }
      if isUp(path) {
        ping(path, true)
      } else {
        arm pong(path) for patience(config.links[path.link])
      }
    } else {
      health[path] := Health(pongs: 0, answered: clock, misses: 0)
      lower(path)
    }
  }

  routine raise(path: Path) {
    when not isUp(path) else "it is up already"
    usable[path.peer] := ranked(append(linksTo(path.peer), path.link))
    udpu := udpu - { path.peer }
    emit LinkUp(path)
  }
  routine lower(path: Path) {
    when isUp(path) else "it is down already"
    usable[path.peer] := [link for link in linksTo(path.peer) where link != path.link]
    emit LinkDown(path)
  }

  on GotPing(path, stamp, seq: theirs) {
    emit SendPong(path, stamp)
    let peer = path.peer
    when not armed(trust(peer)) or stamp > heard[peer].stamp else "an old ping says nothing of the peer's numbers"
    if countsAnew(peer, theirs) {
      windows[peer] := Seen(newest: theirs, gaps: [])
      emit Renumbered(peer)
    } else if lead(peer, theirs) >= config.stride {
      windows[peer] := skipped(windows[peer], windows[peer].newest + lead(peer, theirs))
    }
    heard[peer] := Heartbeat(stamp, seq: theirs)
    arm trust(peer)
  }
  ignore trust because "it is only asked whether it runs"

  fn lead(peer: Node, theirs: int): int = ahead(theirs, windows[peer].newest, config.numbers)

  /// Nothing on the wire names a life: a restart shows as a number that went back.
  fn countsAnew(peer: Node, theirs: int): bool {
    if peer not in windows or lead(peer, theirs) < -config.stride { return true }
    if peer not in heard { return false }
    let before = heard[peer].seq
    return if theirs == 0 then before != 0 else ahead(theirs, before, config.numbers) < 0
  }

  on Submit(receivers) {
    var paths: list<Path> = []
    for peer in receivers {
      let links = linksTo(peer)
      for link in links {
        if config.mode == Active or link == links[0] { paths := append(paths, Path(peer, link)) }
      }
      if config.mode == RoundRobin and size(links) > 1 {
        usable[peer] := append(drop(links, 1), links[0])
      }
    }
    // Pings say 0 until a message has left: by that the peers know of a restart.
    if paths != [] { seq := seq mod (config.numbers - 1) + 1 }
    emit Carry(seq, paths, overUdpu: udpu & receivers)
    if paths != [] and seq mod config.stride == 0 {
      for link in keys(config.links) { pingAll(link, false) }
    }
  }

  on GotData(path, seq: theirs) {
    let peer = path.peer
    if linksTo(peer) == [] and healthOf(path).pongs == 0 {
      emit Discarded(reason: Unreachable)
    } else {
      if peer not in windows {
        windows[peer] := skipped(Seen(newest: theirs - config.stride, gaps: []), theirs)
      }
      let n = windows[peer].newest + lead(peer, theirs)
      if isNew(windows[peer], n) {
        windows[peer] := marked(windows[peer], n)
        // The peer has counted enough pongs, and waits for an answer (as libknet from 1.27 on).
        if linksTo(peer) == [] { raise(path) }
        emit Accepted
      } else {
        emit Discarded(reason: Duplicate)
      }
    }
  }

  /// Nobody is spoken to over udpu first: corosync would log each datagram as an error.
  on GotUdpu(peer) {
    when linksTo(peer) == [] else "it speaks knet"
    udpu := udpu + { peer }
    emit Accepted
  }
}

// ------------------------------------------------------------------ path MTU discovery

/// `bytes`: of the whole IP packet.
signal SendProbe(path: Path, bytes: int)
signal GotProbe(path: Path, bytes: int)
signal SendProbeReply(path: Path, bytes: int)
signal GotProbeReply(path: Path, bytes: int)
/// Out: a search has ended with another size than it began with.
signal MtuChanged(path: Path, bytes: int)

/// `good` gets through, `bad` does not, `trying` is under way; `before` was the MTU when the search began.
type Search = { good: int, bad: int, trying: int, before: int }

/// Tries the largest size first, and then halves. Each path is searched by itself, so a silent one holds up no other.
machine PathMtu {
  config {
    links: map<int, LinkOptions>
    every: duration = 30s
  }
  state {
    /// Of the paths that are up: the largest packet to send.
    mtu: map<Path, int> = {}
    searches: map<Path, Search> = {}
  }
  timer reply(path: Path) = 1500ms
  timer again(path: Path) = config.every

  on LinkUp(path) {
    mtu[path] := config.links[path.link].leastMtu
    begin(path)
  }
  on again(path) { begin(path) }
  on LinkDown(path) {
    mtu := mtu - { path }
    searches := searches - { path }
    cancel reply(path)
    cancel again(path)
  }

  on GotProbe(path, bytes) { emit SendProbeReply(path, bytes) }
  on GotProbeReply(path, bytes) {
    when path in searches and searches[path].trying == bytes else "no probe of this size is under way"
    cancel reply(path)
    mtu[path] := max(mtu[path], bytes)
    narrow(path, searches[path] with { good: bytes })
  }
  on reply(path) {
    let search = searches[path]
    if search.trying <= mtu[path] { mtu[path] := search.good }
    narrow(path, search with { bad: search.trying })
  }

  routine begin(path: Path) {
    let options = config.links[path.link]
    probe(path, Search(good: options.leastMtu, bad: options.mostMtu + 1, trying: options.mostMtu, before: mtu[path]))
  }
  routine narrow(path: Path, search: Search) {
    if search.bad - search.good > 1 {
      probe(path, search with { trying: (search.good + search.bad) div 2 })
    } else {
      searches := searches - { path }
      arm again(path)
      if mtu[path] != search.before { emit MtuChanged(path, bytes: mtu[path]) }
    }
  }
  routine probe(path: Path, search: Search) {
    searches[path] := search
    emit SendProbe(path, bytes: search.trying)
    arm reply(path) for config.links[path.link].timeout
  }
}

// ------------------------------------------------------------------ another key or cipher

/// Down: the host has read another key, cipher or hash. Each such generation has the next number; the first is 0.
signal KeyLoaded
/// Down: corosync says over the ring that every member has read it.
signal KeyActivated
/// Up: a peer's frame opened with this generation.
signal KeyUsed(peer: Node, generation: int)
/// Out: from now on only the newest generation opens anything.
signal KeysRetired

/// Nodes read a new key one by one. A peer is sent what it was last heard to use, and pings with the newest generation as
/// well; the older ones go once no peer that is reachable needs them.
machine Rekeying {
  config {
    /// For what is still under way with an older generation.
    linger: duration = 3s
  }
  state {
    oldest: int = 0
    newest: int = 0
    /// By peer, where it is not `oldest`: the generation to seal with.
    using: map<Node, int> = {}
    paths: set<Path> = {}
  }
  timer linger = config.linger

  fn allFollow(): bool = forall path in paths: get(using, path.peer) == Some(newest)

  on LinkUp(path) {
    paths := paths + { path }
    review()
  }
  on LinkDown(path) {
    paths := paths - { path }
    review()
  }
  on KeyLoaded {
    newest := newest + 1
    review()
  }
  on KeyActivated {
    when oldest < newest else "nothing new was read"
    for path in paths { using[path.peer] := newest }
    review()
  }
  on KeyUsed(peer, generation) {
    when generation > get(using, peer) ?? oldest else "no peer goes back"
    using[peer] := generation
    review()
  }

  routine review() {
    when oldest < newest else "there is one generation"
    if not allFollow() { cancel linger } else if not armed(linger) { arm linger }
  }
  on linger {
    oldest := newest
    using := {}
    emit KeysRetired
  }
}

stack Knet = Links, PathMtu, Rekeying
