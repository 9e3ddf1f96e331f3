/// The exchange of statements. A member believes a process of a peer only once that has echoed a challenge, and changes the challenge
/// then. So every statement that it believes was sent after its own start, and a late message never brings back a dead process.
///
/// A statement stays true of the past, but does not show that its sender is still there. A member therefore calls the roll at each
/// repeat of its statement, and keeps the peers that have yet to answer in `unanswered`.

use ticket/messages: MyIndex, Heartbeat
use ticket/members/lists: Statement, firstVersion, agreesOnList
use ticket/members/messages: Challenge, AskStatement, MemberStatement, Unlisted

part of RegistryMembers {
  state {
    /// The incarnations of this member, and of the peers that have a session.
    ownProcess: int = 0
    processes: map<Node, int> = {}
    statements: map<Node, Statement> = {}
    /// The count of the current challenge to each peer, and the latest challenge from each.
    sessions: map<Node, int> = {}
    echoes: map<Node, Challenge> = {}
    /// The peers that answer, but make no statement, as boothd does.
    unversioned: set<Node> = {}
    unanswered: set<Node> = {}
    /// The peers that have answered with `Unlisted`, and have made no statement since. The `objectors` have not missed a roll call.
    unlistedBy: set<Node> = {}
    objectors: set<Node> = {}
    /// Within a step: the peers that wait for a statement, and those whose own is wanted.
    owed: set<Node> = {}
    polled: set<Node> = {}
    isBusy: bool = false
  }
  timer restate = config.idleInterval

  fn challengeTo(peer: Node): Challenge = Challenge(incarnation: ownProcess, count: get(sessions, peer) ?? 0)

  on AskStatement from peer {
    if peer in keys(contacts) {
      owed := owed + { peer }
      askPeer(peer)
    } else if isAgreed() {
      send Unlisted to peer
    }
  }

  on Unlisted from peer {
    when peer in keys(contacts) - keys(statements) else "the sender is no member, or has listed this one since"
    unlistedBy := unlistedBy + { peer }
    objectors := objectors + { peer }
    unanswered := unanswered - { peer }
    review()
  }

  on MemberStatement(statement, challenge, echo, asks) from peer {
    when peer in keys(contacts) and peer != self else "the sender is no other member"
    echoes[peer] := challenge
    let isKnown = get(processes, peer) == Some(challenge.incarnation)
    let isFresh =
      if echo is Some(it) then it == challengeTo(peer) or isKnown and it.incarnation == ownProcess else false
    if not isFresh {
      polled := polled + { peer }
    } else if not isKnown or statement.agreement.version >= statements[peer].agreement.version {
      if not isKnown { sessions[peer] := challengeTo(peer).count + 1 }
      unanswered := unanswered - { peer }
      unlistedBy := unlistedBy - { peer }
      processes[peer] := challenge.incarnation
      statements[peer] := statement
      unversioned := unversioned - { peer }
    }
    if asks { owed := owed + { peer } }
    review()
  }

  on MyIndex(incarnation) from peer { notice(peer, incarnation) }

  on Heartbeat(incarnation) from peer {
    when peer in keys(contacts) else "the sender is no member"
    // An owner that speaks booth's protocol counts by its file, which this member takes to be the same as its own.
    if incarnation == 0 and agreesOnList(settings) and not isAgreed() {
      found(firstVersion, settings.members)
      review()
    }
    notice(peer, incarnation)
  }

  /// Compares the sender of a message of the ticket protocol with what is known about it.
  routine notice(peer: Node, incarnation: int) {
    when peer in keys(contacts) else "the sender is no member"
    match get(statements, peer) {
      None where incarnation != 0 => askPeer(peer)
      Some(it) where incarnation != 0 => {
        if processes[peer] != incarnation or agreesOnList(settings) and not knownPeer(peer, it).hasList {
          askPeer(peer)
        }
      }
      Some(it) where not agreesOnList(it.settings) => ignore "such a member names no incarnation"
      _ where peer in unversioned => {
        when peer in unanswered else "it is known to make no statement"
        unanswered := unanswered - { peer }
        review()
      }
      _ => {
        unversioned := unversioned + { peer }
        statements := statements - { peer }
        processes := processes - { peer }
        echoes := echoes - { peer }
        askPeer(peer)
      }
    }
  }

  routine askPeer(peer: Node) {
    polled := polled + { peer }
    review()
  }

  on restate {
    polled := keys(contacts)
    objectors := objectors - unanswered
    if config.callsRoll { unanswered := keys(contacts) - { self } }
    mayPropose := true
    review()
  }

  routine scheduleRepeat(busy: bool) {
    if busy != isBusy or not armed(restate) {
      arm restate for if busy then config.busyInterval else config.idleInterval
    }
    isBusy := busy
  }

  routine sendStatement(own: Statement, added: set<Node>) {
    let asked = polled + added - { self }
    let told = owed + (if stated == Some(own) then keys(echoes) & asked else keys(echoes))
    stated := Some(own)
    owed := {}
    polled := {}
    when actsForSite else "another partition may act for this site"
    for peer in told {
      send MemberStatement(
        statement: own,
        challenge: challengeTo(peer),
        echo: get(echoes, peer),
        asks: peer in asked
      ) to peer
    }
    if not asked subset told { send AskStatement to asked - told }
  }

  routine forgetStrangers() {
    statements := statements & keys(contacts)
    processes := processes & keys(contacts)
    echoes := echoes & keys(contacts)
    unversioned := unversioned & keys(contacts)
    unanswered := unanswered & keys(contacts)
    unlistedBy := unlistedBy & keys(contacts)
    objectors := objectors & unlistedBy
  }
}
