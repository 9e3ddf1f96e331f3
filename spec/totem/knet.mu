/// The links below a ring, compatible on the wire with kronosnet (libknet 1.x). `Links` tracks which links are up, chooses links for
/// each message and discards duplicates. `PathMtu` finds the largest datagram of each path, and `Rekeying` chooses the key. The host
/// does the encoding and cryptography: it passes a frame in as a signal (ping, pong, data or probe) after decrypting it and checking
/// its address. Retransmission is left to Totem.
///
/// A normal run: each node pings every peer on every link. After enough pongs the link is up, and the search for its MTU starts.
/// `Submit` numbers a message, and `Carry` names its paths. The receiver answers `GotData` with `Accepted`, or with `Discarded` for a
/// duplicate. A link whose pongs stop goes down, and messages take the next one.
///
/// Invariants, with their property names and models (totem/models/knet):
///
/// - No message is accepted twice, and no new one is discarded: `neverTwice` and `noneLost`, in `KnetLossy`, `KnetWraps` and
///   `KnetRestart`. `KnetReplay` and `KnetShortLife` show the exceptions around a restart.
/// - A peer notices a restart at the second ping at the latest: `noticed`, in `KnetNoticesRestart`.
/// - Messages take only links that are up, and a working link comes up: `oneThatIsUp` in `KnetPassive`, `comesUp` in `KnetComesUp`.
/// - A search on a stable path finds its exact MTU: `exact`, in `KnetMtu`.
/// - Peers can decrypt each other's frames throughout a key change: `noGap`, in `KnetRekey`.

/// One link to one peer.
type Path = { peer: Node, link: int }

/// A link comes up after `pongCount` + 1 pongs. `leastMtu` and `mostMtu` are sizes of IP packets, in bytes.
type LinkOptions = { priority: int, interval: duration, timeout: duration, pongCount: int, leastMtu: int, mostMtu: int }

/// Which of the links that are up a message takes: the best one, all, or each in turn.
type LinkMode = Passive | Active | RoundRobin

/// The reason for discarding a frame.
type Discard = Duplicate | StalePong | Unreachable

/// Down: send a message to these peers. `Carry` answers with its sequence number and its paths.
signal Submit(receivers: set<Node>)
signal Carry(seq: int, paths: list<Path>)
/// Up: a whole message. It is `Accepted` or `Discarded`.
signal GotData(path: Path, seq: int)
signal Accepted
signal Discarded(reason: Discard)

/// `stamp` rises from ping to ping, and comes back in the pong. `seq` is the number of the sender's last message, or 0.
/// `timed` marks a ping that a timer caused, as opposed to one that follows every `stride` messages.
signal SendPing(path: Path, stamp: int, seq: int, timed: bool)
signal GotPing(path: Path, stamp: int, seq: int)
signal SendPong(path: Path, stamp: int)
signal GotPong(path: Path, stamp: int)

/// Down: the host has configured other peers, links or options.
signal Relinked
signal LinkUp(path: Path)
signal LinkDown(path: Path)
/// Output: the peer has restarted its numbering, so the host must discard its earlier fragments.
signal Renumbered(peer: Node)

// ------------------------------------------------------------------ the duplicate window

/// An inclusive range of sequence numbers that were not received. Most never arrive, since a sender has one counter for all its peers.
type Gap = { low: int, high: int }
/// All numbers up to `newest` were received, except for the gaps. Unlike the numbers on the wire, these do not wrap.
type Seen = { newest: int, gaps: list<Gap> }

/// At least this many gaps are kept. A late message from a dropped gap is treated as a duplicate.
const mostGaps: int = 64

/// How far `seq` is ahead of `base` on a circle of `numbers`; negative when it is behind.
fn ahead(seq: int, base: int, numbers: int): int = (seq - base + numbers div 2) mod numbers - numbers div 2

fn isNew(seen: Seen, n: int): bool = n > seen.newest or exists gap in seen.gaps: gap.low <= n and n <= gap.high

fn newestGaps(gaps: list<Gap>): list<Gap> =
  if size(gaps) > 2 * mostGaps then drop(gaps, size(gaps) - mostGaps) else gaps

/// Advances the window to `n`, and records all numbers passed as a gap.
fn withGapUpTo(seen: Seen, n: int): Seen = Seen(newest: n, gaps: newestGaps(append(seen.gaps, Gap(seen.newest + 1, n))))

/// Records the receipt of the new number `n`.
fn withReceived(seen: Seen, n: int): Seen {
  if n == seen.newest + 1 { return seen with { newest: n } }
  if n > seen.newest { return withGapUpTo(seen, n - 1) with { newest: n } }
  let below = [Gap(gap.low, min(gap.high, n - 1)) for gap in seen.gaps where gap.low < n]
  let above = [Gap(max(gap.low, n + 1), gap.high) for gap in seen.gaps where gap.high > n]
  return seen with { gaps: newestGaps(below + above) }
}

// ------------------------------------------------------------------ links

/// Only a pong with a stamp above `answered` counts. `misses` counts the timeouts since the last pong.
type Health = { pongs: int, answered: int, misses: int }

/// The contents of a peer's latest ping.
type Heartbeat = { stamp: int, seq: int }

machine Links {
  config {
    /// The other nodes.
    peers: set<Node>
    links: map<int, LinkOptions>
    mode: LinkMode = Passive
    /// A link goes down after this many unanswered pings, spread over its timeout. libknet sends one or two.
    tries: int = 3
    /// Multiplies `tries` for the last link to a peer: there is no link to switch to, and the peer may only be busy.
    lastChance: int = 4
    /// Sequence numbers wrap here.
    numbers: int = 65_536
    /// The node pings all peers after every `stride` messages. The protocol assumes that fewer messages than this overtake a ping.
    stride: int = 8_191
    /// The initial stamp. A host without persistent state passes its monotonic clock in microseconds.
    epoch: int = 0
  }
  require size(config.links) > 0 else "there is no link"
  require 2 * config.stride < config.numbers else "stride must be less than half of the sequence number range"

  durable {
    /// The stamp of the last ping. It counts pings, not time.
    clock: int = config.epoch
  }
  state {
    /// The value of `clock` at process start. Pongs to an earlier incarnation do not count.
    startStamp as "born": int = 0
    seq: int = 0
    health: map<Path, Health> = {}
    /// By peer: the links that are up, the one to take next first.
    usable: map<Node, list<int>> = {}
    lastPing as "heard": map<Node, Heartbeat> = {}
    windows: map<Node, Seen> = {}
    /// By peer whose latest ping was behind its messages: the newest message when its pings fell behind.
    overtaking: map<Node, int> = {}
  }
  /// Both timers are armed with durations from their link's options, not with these defaults.
  timer beat(link: int) = 750ms
  timer pong(path: Path) = 250ms
  /// While this timer runs, the peer's stamps must rise. Afterwards any stamp is accepted, since a reboot resets the peer's clock.
  timer trust(peer: Node) = 2 * max([options.timeout for options in values(config.links)])
  /// While this timer runs, a ping that is behind the peer's messages may only have been overtaken by them.
  timer reordering(peer: Node) = min([options.interval for options in values(config.links)]) div 2

  /// Returns the wait for one pong. It counts from the ping, not from the last pong, so that a node that was itself delayed does not
  /// take the link down.
  fn pongTimeout(options: LinkOptions): duration =
    max(options.timeout - options.interval, options.timeout div 2) div config.tries
  fn healthOf(path: Path): Health = get(health, path) ?? Health(pongs: 0, answered: startStamp, misses: 0)
  fn linksTo(peer: Node): list<int> = get(usable, peer) ?? []
  fn isUp(path: Path): bool = path.link in linksTo(path.peer)
  fn isConfigured(path: Path): bool = path.peer in config.peers and path.link in config.links
  /// Sorts links by descending priority, then by ascending number. Link numbers are below 8.
  fn ranked(links: list<int>): list<int> = [link for link in links by link - 8 * config.links[link].priority]

  on start {
    startStamp := clock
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

  /// A removed link is no longer pinged, so no timeout would take it down. This handler does.
  on Relinked {
    health := { path: known for path, known in health where isConfigured(path) }
    for peer, links in usable {
      for link in links {
        if not isConfigured(Path(peer, link)) { markDown(Path(peer, link)) }
      }
    }
    usable := { peer: ranked(links) for peer, links in usable }
    for link in keys(config.links) { heartbeat(link) }
  }

  routine pingAll(link: int, timed: bool) {
    for peer in config.peers { ping(Path(peer, link), timed) }
  }
  routine ping(path: Path, timed: bool) {
    clock := clock + 1
    emit SendPing(path, stamp: clock, seq, timed)
    if not armed(pong(path)) { arm pong(path) for pongTimeout(config.links[path.link]) }
  }

  on GotPong(path, stamp) {
    let before = healthOf(path)
    if stamp <= before.answered or stamp > clock {
      emit Discarded(reason: StalePong)
    } else {
      let enough = config.links[path.link].pongCount + 1
      health[path] := Health(pongs: min(before.pongs + 1, enough), answered: stamp, misses: 0)
      cancel pong(path)
      if health[path].pongs == enough { markUp(path) }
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
        arm pong(path) for pongTimeout(config.links[path.link])
      }
    } else {
      health[path] := Health(pongs: 0, answered: clock, misses: 0)
      markDown(path)
    }
  }

  routine markUp(path: Path) {
    when not isUp(path) else "it is up already"
    usable[path.peer] := ranked(append(linksTo(path.peer), path.link))
    emit LinkUp(path)
  }
  routine markDown(path: Path) {
    when isUp(path) else "it is down already"
    usable[path.peer] := [link for link in linksTo(path.peer) where link != path.link]
    emit LinkDown(path)
  }

  on GotPing(path, stamp, seq: theirs) {
    emit SendPong(path, stamp)
    let peer = path.peer
    when not armed(trust(peer)) or stamp > lastPing[peer].stamp else "the ping is older than the peer's last one"
    if hasRestarted(peer, theirs) {
      windows[peer] := Seen(newest: theirs, gaps: [])
      emit Renumbered(peer)
    } else if lead(peer, theirs) >= config.stride {
      windows[peer] := withGapUpTo(windows[peer], windows[peer].newest + lead(peer, theirs))
    }
    if lead(peer, theirs) >= 0 {
      overtaking := overtaking - { peer }
      cancel reordering(peer)
    } else if not isStillBehind(peer, theirs) {
      overtaking[peer] := windows[peer].newest
      arm reordering(peer)
    }
    lastPing[peer] := Heartbeat(stamp, seq: theirs)
    arm trust(peer)
  }
  ignore trust because "the timer is only read with armed()"
  ignore reordering because "the timer is only read with armed()"

  fn lead(peer: Node, theirs: int): int = ahead(theirs, windows[peer].newest, config.numbers)

  fn isStillBehind(peer: Node, theirs: int): bool =
    peer in overtaking and ahead(theirs, overtaking[peer], config.numbers) < 0

  /// Frames carry no incarnation number, so a restart is detected by a sequence number that went backwards: from that of the previous
  /// ping, or from that of a message which is too old to have overtaken this ping.
  fn hasRestarted(peer: Node, theirs: int): bool {
    if peer not in windows or lead(peer, theirs) < -config.stride { return true }
    if isStillBehind(peer, theirs) and not armed(reordering(peer)) { return true }
    if peer not in lastPing { return false }
    let before = lastPing[peer].seq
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
    // Pings carry 0 until the first message is sent, which lets peers detect a restart.
    if paths != [] { seq := seq mod (config.numbers - 1) + 1 }
    emit Carry(seq, paths)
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
        windows[peer] := withGapUpTo(Seen(newest: theirs - config.stride, gaps: []), theirs)
      }
      let n = windows[peer].newest + lead(peer, theirs)
      if isNew(windows[peer], n) {
        windows[peer] := withReceived(windows[peer], n)
        // The peer has the link up and expects a reply, so this node brings it up too (as libknet does since 1.27).
        if linksTo(peer) == [] { markUp(path) }
        emit Accepted
      } else {
        emit Discarded(reason: Duplicate)
      }
    }
  }
}

// ------------------------------------------------------------------ path MTU discovery

/// `bytes` is the size of the whole IP packet.
signal SendProbe(path: Path, bytes: int)
signal GotProbe(path: Path, bytes: int)
signal SendProbeReply(path: Path, bytes: int)
signal GotProbeReply(path: Path, bytes: int)
/// Output: a search has ended with a different MTU.
signal MtuChanged(path: Path, bytes: int)

/// A binary search: size `good` passes, `bad` does not, and `trying` is being probed. `before` was the MTU when the search began.
type Search = { good: int, bad: int, trying: int, before: int }

/// Probes the largest size first, and then bisects. Each path has its own search, so an unresponsive path delays no other.
machine PathMtu {
  config {
    links: map<int, LinkOptions>
    every: duration = 30s
  }
  state {
    /// The largest packet to send on each path that is up.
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
/// Down: a message on the ring has announced that every member has loaded the new generation.
signal KeyActivated
/// Up: a peer's frame was decrypted with this generation.
signal KeyUsed(peer: Node, generation: int)
/// Output: from now on the host decrypts only with the newest generation.
signal KeysRetired

/// Nodes load a new key one by one. The host encrypts for each peer with the newest generation that the peer has used, and also pings
/// with the newest generation of all. Older generations are retired once no reachable peer needs them.
machine Rekeying {
  config {
    /// How long older generations are kept for frames in flight.
    linger: duration = 3s
  }
  state {
    oldest: int = 0
    newest: int = 0
    /// The generation to encrypt with for each peer, where it is not `oldest`.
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
    when oldest < newest else "no new key was loaded"
    for path in paths { using[path.peer] := newest }
    review()
  }
  on KeyUsed(peer, generation) {
    when generation > get(using, peer) ?? oldest else "the peer already uses this generation or a later one"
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
