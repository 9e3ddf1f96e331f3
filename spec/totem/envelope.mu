/// Replay protection for datagrams that are encrypted and authenticated (`Sealed`, as in AEAD interfaces). The machine decides when to
/// challenge a peer and which datagrams to admit. The host does the cryptography, and passes in the authenticated content of each
/// datagram: a `Hello` of the handshake, or `Data`.
///
/// A normal run:
///
/// 1. At process start a node draws a random session number.
/// 2. The first `Outgoing` for a peer sends a `Hello` with a random challenge. The peer answers it and adds its own challenge.
/// 3. A correct answer proves the peer's session (`SessionProved`). The protocol needs no clocks.
/// 4. Data is then encrypted for both session numbers and a counter. The receiver checks the counter against a sliding window.
///
/// Invariants, checked in `Envelope2`, `Envelope2Reboot`, `Envelope2Rekey` and `Envelope3` (totem/models/envelope):
///
/// - No datagram is admitted twice (`once`), and no counter is used twice under one key (`counterOnce`).
/// - No datagram for an earlier incarnation of the receiver is admitted (`ofThisLife`).
/// - No datagram from an earlier incarnation of the sender is admitted once a later one is proved (`ofItsLatest`, `onwards`).
/// - Liveness, in `EnvelopeHeals`: both nodes eventually prove their current sessions (`acquainted`).

/// A session number or a challenge: 16 unpredictable bytes, one character below U+0100 for each.
type Nonce = text

/// The values that a data datagram is bound to: the key id, both nodes, both sessions, and the sender's counter.
type Sealed = { key: int, sender: Node, receiver: Node, sending: Nonce, receiving: Nonce, counter: int }

/// The authenticated content of a datagram. `Data` holds None if it does not decrypt under the sender's last proved session and this
/// node's session. `Garbled` is malformed or has an invalid tag.
type Content = Hello(receiver: Node, session: Nonce, challenge: Nonce?, answer: Nonce?) | Data(of: Sealed?) | Garbled

/// The reason why a datagram is not passed up. `Greeting` is no error: the handshake has consumed the datagram.
type Reason = Greeting | UnknownKey | NotAuthentic | SentAgain | NotOfASession

/// The use of a random number: this incarnation's session, or a challenge for a peer. `answer` is the peer's own challenge, if any.
type Purpose = Session | Challenge(peer: Node, answer: Nonce?)

/// Down: the host has data for a peer. `Seal` follows, unless the peer has not proved its session yet.
signal Outgoing(receiver: Node)
/// Up: a datagram that claims this sender and key. `Admitted` or `Dropped` follows.
signal Arrived(sender: Node, key: int, content: Content)
/// Replaces the key ids. The first key encrypts, and all keys decrypt.
signal Rekey(keys: list<int>)
/// Output: asks the host for a fresh random number, which arrives as `Drawn`.
signal Draw(purpose: Purpose)
signal Drawn(purpose: Purpose, value: Nonce)
/// Output: the host must send a `Hello` to a peer.
signal SendHello as "Greet"(key: int, receiver: Node, session: Nonce, challenge: Nonce?, answer: Nonce?)
/// Output: the host must encrypt and authenticate the outgoing data with these values.
signal Seal(of: Sealed)
signal Admitted(of: Sealed)
signal Dropped(reason: Reason)
/// Out: a peer proved a session that it had not proved before.
signal SessionProved as "Acquainted"(peer: Node, session: Nonce)

/// A sliding anti-replay window (RFC 4303, section 3.4.3). `highest` is the highest counter received, and `missing` lists the lower
/// ones in the window that were not received.
type Window = { highest: int, missing: list<int> }

/// The empty window. Counters begin at 1.
const unused: Window = Window(highest: 0, missing: [])

/// Tests whether a counter is new. A counter that is `width` or more below the highest is refused, since it may be a replay.
fn admits(window: Window, width: int, counter: int): bool {
  if counter > window.highest { return true }
  return counter > window.highest - width and counter in window.missing
}

/// Records an admitted counter. Counters that have left the window are pruned only when `missing` has reached `width` entries, so the
/// list stays shorter than twice `width`.
fn withCounter(window: Window, width: int, counter: int): Window {
  let missing = window.missing
  if counter < window.highest {
    return window with { missing: [n for n in missing where n != counter] }
  }
  // This is the common case: the datagram arrives in order.
  if counter == window.highest + 1 { return window with { highest: counter } }
  let kept = if size(missing) < width then missing else [n for n in missing where n > counter - width]
  return Window(highest: counter, missing: kept + [max(window.highest, counter - width) + 1 .. counter - 1])
}

machine Sessions {
  config {
    /// The nodes to communicate with. Other senders get no answer.
    peers: set<Node>
    keys: list<int>
    /// The shortest interval between two unsolicited `Hello`s to one peer.
    patience: duration = 50ms
    /// The size of the anti-replay window.
    width: int = 1_024
  }

  require config.width >= 1 else "the window must hold at least one counter"

  phases Starting, Running
  state {
    keys: list<int> = config.keys
  }
  state in Running {
    session: Nonce = ""
    /// By peer: the session that it proved last, and the challenge that it must answer to prove one.
    proved: map<Node, Nonce> = {}
    challenges: map<Node, Nonce> = {}
    /// By peer: the last counter sent in its session, and the window of the counters received from it.
    sent: map<Node, int> = {}
    windows: map<Node, Window> = {}
  }
  timer patience(peer: Node) = config.patience

  fn isPeer(n: Node): bool = n in config.peers and n != self

  on start { emit Draw(purpose: Session) }
  on Drawn(purpose, value) in Starting {
    when purpose is Session else "no challenge is drawn before the session"
    become Running
    session := value
  }
  on Drawn(purpose, value) in Running {
    match purpose {
      Session => ignore "a node has one session"
      Challenge(peer, answer) => {
        challenges[peer] := value
        sendHello(peer, answer, true)
      }
    }
  }

  on Rekey(keys: next) { keys := next }

  ignore any in Starting because "it has no session yet"

  // ---------------------------------------------------------------- greetings

  /// Sends a `Hello` with an answer, a challenge (if `asks`) or both. The same challenge is repeated until it is answered.
  routine sendHello(peer: Node, answer: Nonce?, asks: bool) {
    when first(keys) is Some(key) else "there is no key to greet with"
    if asks and peer not in challenges {
      emit Draw(purpose: Challenge(peer, answer))
    } else {
      let challenge = if asks then get(challenges, peer) else None
      emit SendHello(key, receiver: peer, session, challenge, answer)
    }
  }

  /// Sends an unsolicited challenge. The rate limit keeps forged datagrams from causing a flood of them.
  routine sendChallenge(peer: Node) {
    when not armed(patience(peer)) else "the peer was challenged too recently"
    arm patience(peer)
    sendHello(peer, None, true)
  }
  ignore patience in Running because "from now on another greeting may go out"

  routine receiveHello(peer: Node, theirs: Nonce, challenge: Nonce?, answer: Nonce?) {
    if answer is Some(_) and answer == get(challenges, peer) {
      // A challenge is used up by its first answer, so it cannot prove another session later.
      challenges := challenges - { peer }
      // The counters are kept if the peer proves the same session again.
      if get(proved, peer) != Some(theirs) {
        proved[peer] := theirs
        sent[peer] := 0
        windows[peer] := unused
        emit SessionProved(peer, session: theirs)
      }
    }
    if challenge is Some(_) { sendHello(peer, challenge, get(proved, peer) != Some(theirs)) }
  }

  // ---------------------------------------------------------------- datagrams

  on Outgoing(receiver: peer) in Running {
    when isPeer(peer) else "no peer"
    when keys != [] else "there is no key to seal with"
    match get(proved, peer) {
      None => sendChallenge(peer)
      Some(theirs) => {
        let counter = sent[peer] + 1
        sent[peer] := counter
        emit Seal(of: Sealed(key: keys[0], sender: self, receiver: peer, sending: session, receiving: theirs, counter))
      }
    }
  }

  on Arrived(sender, key, content) in Running {
    if key not in keys {
      emit Dropped(reason: UnknownKey)
    } else if not isPeer(sender) {
      emit Dropped(reason: NotAuthentic)
    } else {
      match content {
        Hello(receiver, theirs, challenge, answer) where receiver == self => {
          receiveHello(sender, theirs, challenge, answer)
          emit Dropped(reason: Greeting)
        }
        Data(of) => open(sender, key, of)
        _ => emit Dropped(reason: NotAuthentic)
      }
    }
  }

  on Arrived in Starting { emit Dropped(reason: NotOfASession) }

  routine open(peer: Node, key: int, what: Sealed?) {
    match get(proved, peer) {
      None => {
        sendChallenge(peer)
        emit Dropped(reason: NotOfASession)
      }
      Some(theirs) => {
        match what {
          Some(of) where of.key == key
            and of.sender == peer
            and of.receiver == self
            and of.sending == theirs
            and of.receiving == session => take(of)
          _ => {
            // The datagram may come from a new incarnation of the peer, which the challenge lets it prove.
            sendChallenge(peer)
            emit Dropped(reason: NotAuthentic)
          }
        }
      }
    }
  }

  /// Only an authenticated datagram advances the window.
  routine take(of: Sealed) {
    let window = windows[of.sender]
    if admits(window, config.width, of.counter) {
      windows[of.sender] := withCounter(window, config.width, of.counter)
      emit Admitted(of)
    } else {
      emit Dropped(reason: SentAgain)
    }
  }
}
