/// Numbers and monitors the invariants of virtual synchrony. `groups/view-filter` defines *dirty*, *company*, *part* and *lineage*.
///
/// - VS1: all processes that continue into a view come from one view, through the same rings (`oneOrigin`).
/// - VS2: a view id names one view, and a process installs views in rising order (`oneView`, `rises`).
/// - VS3: processes that move between the same two views received the same messages, each in its own view (`sameMessages`,
///   `inItsView`).
/// - VS4: only a clean process joins, and an evicted one restarts first (`joinedClean`, `evictedForGood`; in models `itself`,
///   `staysOut`).
/// - VS5: views are installed only with quorum, and each continues the latest one (`primary`, `overlaps`, `advances`, `fromTheLast`).
/// - VS6: messages flow only while a view is open (installed, with no ring change, block or eviction since), and none is lost silently
///   (`saysWhenOpen`, `receivesWhenOpen`, `inTurn`; in models `nothingLost`).
/// - VS7, VS8: a process sees all membership events in one order, even if quorum is reported separately (`oneView`, `inOrder`).
/// - VS9: if one node considers another foreign (dirty, and in another part), the reverse holds too (`symmetric`).

use totem/recording: Unrecorded
use totem/types: Stamp, ViewId, View
use groups/view-filter-messages: Position, FilterSend, FilterTransitional, ToGroup, RejoinWithState, Restarted,
  Received, Dropped, Published, ExchangeDecided

type Member = { node: Node, incarnation: int }
type Message = { from: Node, body: text }
/// The view and the company with which a node continues into a new view.
type Origin = { view: ViewId, along: set<Node> }
type Step = { old: ViewId, new: ViewId }

fn isLater(a: ViewId, b: ViewId): bool =
  a.lineage.ring.seq > b.lineage.ring.seq
    or a.lineage.ring == b.lineage.ring
      and (a.lineage.round > b.lineage.round or a.lineage.round == b.lineage.round and a.generation > b.generation)

/// Checks VS1 to VS4, and the parts of VS5 and VS6 that concern quorum, overlap and open views.
monitor Synchrony {
  state {
    views: map<ViewId, View> = {}
    origins: map<ViewId, Origin> = {}
    last: map<Node, View> = {}
    along: map<Node, set<Node>> = {}
    open: set<Node> = {}
    quorate: set<Node> = {}
    /// Incarnations that have state, with the first view that gave it to them.
    dirty: map<Member, ViewId> = {}
    evicted: map<Member, ViewId> = {}
    received: map<Node, list<Message>> = {}
    /// The messages that were received in the old view, for each change from one view to another.
    closed: map<Step, list<Message>> = {}
    /// The nodes whose view may have been installed in a gap of their trace.
    unknown: set<Node> = {}
  }

  on FilterTransitional(members) at node {
    along[node] := (get(along, node) ?? {}) & (members + { node })
  }

  on Published(event) at node {
    match event {
      Nodes(_) => {
        open := open - { node }
        quorate := quorate - { node }
      }
      QuorumIs(yes) => quorate := if yes then quorate + { node } else quorate - { node }
      Blocks(_) => open := open - { node }
      Evicts(winner, _) => {
        open := open - { node }
        if node in keys(last) {
          evicted[Member(node: node, incarnation: last[node].members[node])] := winner.id
        }
      }
      Installs(view) => install(node, view)
    }
  }

  routine install(node: Node, view: View) {
    // VS2, VS7: a view's id is given out once.
    assert oneView: get(views, view.id) ?? view == view
    views[view.id] := view
    // VS5: only a ring with quorum has a view.
    assert primary: node in quorate
    // VS4
    assert joinedClean:
      forall n in view.joined:
        match get(dirty, Member(node: n, incarnation: view.members[n])) {
          None => true
          Some(since) => since == view.id or isLater(since, view.id)
        }
    assert evictedForGood:
      no n, i in view.members:
        match get(evicted, Member(node: n, incarnation: i)) {
          None => false
          Some(winner) => not isLater(winner, view.id)
        }
    // VS5: every later view of a lineage has a member that continues.
    assert overlaps: view.id.generation == 1 or not keys(view.members) subset view.joined
    if node not in view.joined + unknown { checkContinuation(node, view) }
    unknown := unknown - { node }
    let me = Member(node: node, incarnation: view.members[node])
    dirty[me] := get(dirty, me) ?? view.id
    last[node] := view
    along[node] := keys(view.members)
    received[node] := []
    open := open + { node }
  }

  routine checkContinuation(node: Node, view: View) {
    assert comesFromOne: node in keys(last)
    when node in keys(last) else "the node has no previous view"
    let old = last[node].id
    // VS2
    assert rises: isLater(view.id, old)
    // VS1
    let origin = Origin(view: old, along: along[node])
    assert oneOrigin: get(origins, view.id) ?? origin == origin
    origins[view.id] := origin
    // VS3
    let step = Step(old: old, new: view.id)
    assert sameMessages: get(closed, step) ?? received[node] == received[node]
    closed[step] := received[node]
  }

  on FilterSend(message) at node {
    match message {
      App(_, _) => {
        // VS6
        assert saysWhenOpen: node in open
      }
      _ => ignore "the message belongs to the exchange"
    }
  }

  on Received(view, body, from) at node {
    // VS6
    assert receivesWhenOpen: node in open
    // VS3
    assert inItsView: match get(last, node) {
      None => node in unknown
      Some(v) => v.id == view
    }
    received[node] := append(get(received, node) ?? [], Message(from: from, body: body))
  }

  on crash at node {
    quorate := quorate - { node }
    forget(node)
  }
  on Restarted at node { forget(node) }
  on Unrecorded at node {
    forget(node)
    unknown := unknown + { node }
    open := open + { node }
    quorate := quorate + { node }
  }
  /// A process that rejoins has the state of that view, and only itself as company.
  on RejoinWithState(known: view) at node {
    last[node] := get(views, view) ?? View(view, members: { node: 0 }, joined: {}, left: {})
    along[node] := { node }
    received[node] := []
  }

  routine forget(node: Node) {
    open := open - { node }
    last := last - { node }
    along := along - { node }
    received := received - { node }
  }
}

/// VS5: one lineage continues at a time, always from its latest view. This holds only in models whose exchanges always complete.
monitor Lineages {
  state {
    top: ViewId? = None
    last: map<Node, ViewId> = {}
    /// The exchange of the last installation. `fruitless` holds the exchanges that evicted a process and installed no view.
    installedIn: Stamp? = None
    fruitless: set<Stamp> = {}
  }
  on Published(position, event) at node {
    match event {
      Installs(view) => {
        assert advances: match top {
          None => true
          Some(id) => id == view.id or isLater(view.id, id)
        }
        assert fromTheLast:
          view.id.generation == 1 or node in view.joined or top == Some(view.id) or get(last, node) == top
        top := Some(view.id)
        last[node] := view.id
        installedIn := Some(position.at)
        fruitless := fruitless - { position.at }
      }
      Evicts(_, _) where installedIn != Some(position.at) => fruitless := fruitless + { position.at }
      _ => ignore "no view"
    }
  }
}

/// VS7, VS8: a process receives all membership events in one order, from every source.
monitor StampOrder {
  state {
    last: map<Node, Position> = {}
  }
  on Published(position) at node {
    assert inOrder: match get(last, node) {
      None => true
      Some(l) =>
        if l.at == position.at then position.position == l.position + 1
        else position.position == 1 and follows(position.at, l.at)
    }
    last[node] := position
  }
  on Unrecorded at node { last := last - { node } }
}

fn follows(a: Stamp, b: Stamp): bool = a.ring.seq > b.ring.seq or a.ring == b.ring and a.round > b.round

/// VS9: if one node considers another foreign, the reverse holds too.
monitor SameVerdict {
  state {
    stamp: Stamp? = None
    judged: map<Node, set<Node>> = {}
  }
  on ExchangeDecided(at, foreign) at node {
    if stamp != Some(at) { judged := {} }
    stamp := Some(at)
    judged[node] := foreign
    assert symmetric: forall a, theirs in judged: forall b, others in judged: (b in theirs) == (a in others)
  }
  on Unrecorded at node { ignore "the property holds of any selection of nodes" }
}

/// VS6: each message that a process sends is delivered, still pending, or reported as dropped.
monitor Outstanding {
  state {
    outstanding: map<Node, list<text>> = {}
  }
  on ToGroup(body) at node { outstanding[node] := append(get(outstanding, node) ?? [], body) }
  on Received(from, body) at node {
    when from == node
    assert inTurn: first(get(outstanding, node) ?? []) == Some(body)
    outstanding[node] := drop(outstanding[node], 1)
  }
  on Dropped at node { outstanding := outstanding - { node } }
  on crash at node { outstanding := outstanding - { node } }
}
