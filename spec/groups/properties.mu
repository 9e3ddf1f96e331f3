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
///   (`saysWhenOpen`, `receivesWhenOpen`, `inTurn`; in models `nothingLost`). The last messages of a view may instead directly precede
///   the process's next view.
/// - VS7, VS8: a process sees all membership events in one order, even if quorum is reported separately (`oneView`, `inOrder`).
/// - VS9: if one node considers another foreign (dirty, and in another part), the reverse holds too (`symmetric`).
/// - VS10: a process must discard its state only for a later view of its own lineage, or by an administrator's choice (`keepsState`).
/// - VS11: the processes that continue from a view receive every message that any process receives in it (`reachesSurvivors`).

use totem/recording: Unrecorded
use totem/types: Stamp, ViewId, View
use groups/view-filter-messages: Position, FilterSend, FilterTransitional, ToGroup, RejoinWithState, Restarted,
  Received, Dropped, Published, ExchangeDecided

type Member = { node: Node, incarnation: int }
/// A node's place in a group.
type Seat = { group: text, node: Node }
type Message = { from: Node, body: text }
/// The view and the company with which a node continues into a new view.
type Origin = { view: ViewId, along: set<Node> }
type Step = { old: ViewId, new: ViewId }

fn isLater(a: ViewId, b: ViewId): bool =
  a.lineage.ring.seq > b.lineage.ring.seq
    or a.lineage.ring == b.lineage.ring
      and (a.lineage.round > b.lineage.round or a.lineage.round == b.lineage.round and a.generation > b.generation)

/// What the processes of one group have seen.
type GroupHistory = {
  views: map<ViewId, View> = {},
  origins: map<ViewId, Origin> = {},
  last: map<Node, View> = {},
  along: map<Node, set<Node>> = {},
  open: set<Node> = {},
  quorate: set<Node> = {},
  // The nodes that have received a message since their view closed.
  finishing: set<Node> = {},
  // Incarnations that have state, with the first view that gave it to them.
  dirty: map<Member, ViewId> = {},
  evicted: map<Member, ViewId> = {},
  received: map<Node, list<Message>> = {},
  // The messages that were received in the old view, for each change from one view to another.
  closed: map<Step, list<Message>> = {},
  // The nodes whose view may have been installed in a gap of their trace.
  unknown: set<Node> = {}
}

fn forget(inout h: GroupHistory, node: Node) {
  h := h with {
    open: h.open - { node },
    finishing: h.finishing - { node },
    last: h.last - { node },
    along: h.along - { node },
    received: h.received - { node }
  }
}

/// Checks VS1 to VS4, and the parts of VS5 and VS6 that concern quorum, overlap and open views, in each group.
monitor Synchrony {
  state {
    groups: map<text, GroupHistory> = { "": GroupHistory(unknown: {}) }
    /// The nodes whose trace has had a gap, in which they may have joined any group.
    gaps: set<Node> = {}
  }

  /// The first group, as properties read it.
  fn views(): map<ViewId, View> = groups[""].views
  fn last(): map<Node, View> = groups[""].last
  fn evicted(): map<Member, ViewId> = groups[""].evicted
  fn received(): map<Node, list<Message>> = groups[""].received

  fn historyOf(group: text): GroupHistory = get(groups, group) ?? GroupHistory(open: gaps, quorate: gaps, unknown: gaps)

  on FilterTransitional(members) at node {
    for group, h in groups {
      groups[group].along[node] := (get(h.along, node) ?? {}) & (members + { node })
    }
  }

  on Published(event, group) at node {
    let h = historyOf(group)
    // VS6
    assert receivesWhenOpen: node not in h.finishing or event is Installs(_)
    groups[group] := h with { finishing: h.finishing - { node } }
    match event {
      Nodes(_) => groups[group] := h with { open: h.open - { node }, quorate: h.quorate - { node } }
      QuorumIs(yes) => groups[group].quorate := if yes then h.quorate + { node } else h.quorate - { node }
      Blocks(_) => groups[group].open := h.open - { node }
      Evicts(winner, _) => {
        groups[group].open := h.open - { node }
        if node in keys(h.last) {
          groups[group].evicted[Member(node: node, incarnation: h.last[node].members[node])] := winner.id
        }
      }
      Installs(view) => install(group, node, view)
    }
  }

  routine install(group: text, node: Node, view: View) {
    let before = groups[group]
    var h = before
    // VS2, VS7: a view's id is given out once.
    assert oneView: get(h.views, view.id) ?? view == view
    h.views[view.id] := view
    // VS5: only a ring with quorum has a view.
    assert primary: node in h.quorate
    // VS4
    assert joinedClean:
      forall n in view.joined:
        match get(h.dirty, Member(node: n, incarnation: view.members[n])) {
          None => true
          Some(since) => since == view.id or isLater(since, view.id)
        }
    assert evictedForGood:
      no n, i in view.members:
        match get(h.evicted, Member(node: n, incarnation: i)) {
          None => false
          Some(winner) => not isLater(winner, view.id)
        }
    // VS5: every later view of a lineage has a member that continues.
    assert overlaps: view.id.generation == 1 or not keys(view.members) subset view.joined
    let me = Member(node: node, incarnation: view.members[node])
    h.dirty[me] := get(h.dirty, me) ?? view.id
    h.last[node] := view
    h.along[node] := keys(view.members)
    h.received[node] := []
    groups[group] := h with { open: h.open + { node }, unknown: h.unknown - { node } }
    if node not in view.joined + before.unknown { checkContinuation(group, node, view, before) }
  }

  routine checkContinuation(group: text, node: Node, view: View, before: GroupHistory) {
    assert comesFromOne: node in keys(before.last)
    when node in keys(before.last) else "the node has no previous view"
    let old = before.last[node].id
    // VS2
    assert rises: isLater(view.id, old)
    // VS1
    let origin = Origin(view: old, along: before.along[node])
    assert oneOrigin: get(before.origins, view.id) ?? origin == origin
    groups[group].origins[view.id] := origin
    // VS3
    let step = Step(old: old, new: view.id)
    assert sameMessages: get(before.closed, step) ?? before.received[node] == before.received[node]
    groups[group].closed[step] := before.received[node]
  }

  on FilterSend(message, group) at node {
    when message is App(_, _) else "the message belongs to the exchange"
    // VS6
    assert saysWhenOpen: node in historyOf(group).open
  }

  on Received(view, body, from, group) at node {
    var h = historyOf(group)
    // VS6
    assert receivesWhenOpen: node in h.open + h.quorate
    if node not in h.open { h.finishing := h.finishing + { node } }
    // VS3
    assert inItsView: match get(h.last, node) {
      None => node in h.unknown
      Some(v) => v.id == view
    }
    h.received[node] := append(get(h.received, node) ?? [], Message(from: from, body: body))
    groups[group] := h
  }

  on crash at node {
    groups := { group: forget(h, node) with { quorate: h.quorate - { node } } for group, h in groups }
  }
  on Restarted(group) at node { groups[group] := forget(historyOf(group), node) }
  on Unrecorded at node {
    gaps := gaps + { node }
    for group, h in groups {
      groups[group] := forget(
        h,
        node
      ) with { unknown: h.unknown + { node }, open: h.open + { node }, quorate: h.quorate + { node } }
    }
  }
  /// A process that rejoins has the state of that view, and only itself as company.
  on RejoinWithState(known: view, group) at node {
    var h = historyOf(group)
    h.last[node] := get(h.views, view) ?? View(view, members: { node: 0 }, joined: {}, left: {})
    h.along[node] := { node }
    h.received[node] := []
    groups[group] := h
  }
}

/// VS5 and VS10, in the first group: one lineage continues at a time, always from its latest view, and evicts only processes of its own.
/// This holds only in models whose exchanges always complete.
monitor Lineages {
  state {
    top: ViewId? = None
    last: map<Node, ViewId> = {}
    /// The exchange of the last installation. `fruitless` holds the exchanges that evicted a process and installed no view.
    installedIn: Stamp? = None
    fruitless: set<Stamp> = {}
  }
  on Published(position, event, group) at node {
    when group == "" else "it is a further group"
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
      Evicts(winner, cause) => {
        assert keepsState: cause == WasNotNamed or node not in last or last[node].lineage == winner.id.lineage
        if installedIn != Some(position.at) { fruitless := fruitless + { position.at } }
      }
      _ => ignore "no view"
    }
  }
}

/// VS7, VS8: a process receives all membership events in one order, from every source.
monitor StampOrder {
  state {
    last: map<Seat, Position> = {}
  }
  on Published(position, group) at node {
    assert inOrder: match get(last, Seat(group, node)) {
      None => true
      Some(l) =>
        if l.at == position.at then position.position == l.position + 1
        else position.position == 1 and follows(position.at, l.at)
    }
    last[Seat(group, node)] := position
  }
  on Unrecorded at node { last := { seat: p for seat, p in last where seat.node != node } }
}

fn follows(a: Stamp, b: Stamp): bool = a.ring.seq > b.ring.seq or a.ring == b.ring and a.round > b.round

/// VS9: if one node considers another foreign, the reverse holds too.
monitor SameVerdict {
  state {
    /// For each group, the latest exchange, and whom each node considered foreign in it.
    stamps: map<text, Stamp> = {}
    verdicts: map<text, map<Node, set<Node>>> = {}
  }
  on ExchangeDecided(at, foreign, group) at node {
    if get(stamps, group) != Some(at) { verdicts[group] := {} }
    stamps[group] := at
    verdicts[group][node] := foreign
    let all = verdicts[group]
    assert symmetric: forall a, theirs in all: forall b, others in all: (b in theirs) == (a in others)
  }
  on Unrecorded at node { ignore "the property holds of any selection of nodes" }
}

/// VS6: each message that a process sends is delivered, still pending, or reported as dropped.
monitor Outstanding {
  state {
    unconfirmed: map<Seat, list<text>> = {}
  }
  /// The first group, as properties read it.
  fn outstanding(): map<Node, list<text>> = { seat.node: bodies for seat, bodies in unconfirmed where seat.group == "" }

  on ToGroup(body, group) at node {
    unconfirmed[Seat(group, node)] := append(get(unconfirmed, Seat(group, node)) ?? [], body)
  }
  on Received(from, body, group) at node {
    when from == node
    let bodies = get(unconfirmed, Seat(group, node)) ?? []
    assert inTurn: first(bodies) == Some(body)
    unconfirmed[Seat(group, node)] := drop(bodies, 1)
  }
  on Dropped(group) at node { unconfirmed := unconfirmed - { Seat(group, node) } }
  on crash at node {
    unconfirmed := { seat: bodies for seat, bodies in unconfirmed where seat.node != node }
  }
}
