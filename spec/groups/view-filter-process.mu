/// The part of `ViewFilter` that serves the local process of each group: its joins, its leave and its messages.

use totem/types: ViewId, View, Standing
use groups/view-filter-decision: idOf
use groups/view-filter-state: isInView, WithheldMessage
use groups/view-filter-messages: FilterSend, ToGroup, LeaveGroup, RejoinWithState, Restarted, Gone, Received, Dropped,
  later

part of ViewFilter {
  on Restarted(group) {
    open(group)
    when group in filters else "this node does not take part in the group"
    incarnation := incarnation + 1
    filters[group] := filters[group] with {
      incarnation: incarnation,
      standing: Clean,
      view: None,
      company: {},
      steady: false
    }
    dropPending(group)
    emit FilterSend(message: Enters, group)
  }

  /// A process that returns with state is dirty. It forms a part of its own, since it may have missed messages. It was not a member of
  /// any view stored after its own.
  on RejoinWithState(known: id, group) {
    open(group)
    when get(filters, group) is Some(f) and f.standing == Left else "only a process that left can rejoin"
    let own = if idOf(f.view) == Some(id) then f.view else Some(View(id, members: {}, joined: {}, left: {}))
    filters[group] := f with { standing: Active, view: own, company: { self }, steady: false }
    if memoryOf(group) is Some(m) and later(m.view, id) {
      remember(group, m with { included: false })
    }
    emit FilterSend(message: Enters, group)
  }

  on LeaveGroup(group, asked) {
    when get(filters, group) is Some(f) and f.standing in { Clean, Active } else "it is not in the group"
    if asked { emit FilterSend(message: Resigns(f.incarnation), group) }
    emit FilterSend(message: Leaves(f.incarnation), group)
  }

  /// Completes this process's leave. A process that was evicted in the meantime stays evicted.
  routine completeLeave(group: text) {
    if filters[group].standing != Evicted {
      filters[group].standing := Left
      dropPending(group)
    }
    emit Gone(group)
  }

  on ToGroup(body, group) {
    if get(filters, group) is Some(f) and f.standing in { Clean, Active } {
      filters[group].pending := append(f.pending, body)
      when f.view is Some(v) and isInView(f) and not closing else "it waits for the next view"
      emit FilterSend(message: App(view: v.id, body: body), group)
    } else {
      emit Dropped(bodies: [body], group)
    }
  }

  routine receiveMessage(group: text, peer: Node, id: ViewId, body: text, stable: bool) {
    let f = filters[group]
    when isInView(f) else "no view is open"
    when idOf(f.view) == Some(id) else "sent in another view"
    if stable {
      passToProcess(group, peer, id, body)
    } else {
      filters[group].withheld := append(f.withheld, WithheldMessage(from: peer, body))
    }
  }
  routine passToProcess(group: text, peer: Node, id: ViewId, body: text) {
    if peer == self { filters[group].pending := drop(filters[group].pending, 1) }
    emit Received(view: id, body: body, from: peer, group)
  }

  /// The process continues into the next view, so it gets the rest of the messages of its last one.
  routine releaseWithheld(group: text) {
    when filters[group].view is Some(last) else "the process has had no view"
    for one in filters[group].withheld { passToProcess(group, one.from, last.id, one.body) }
    filters[group].withheld := []
  }

  /// Reports the pending messages as dropped.
  routine dropPending(group: text) {
    let doubtful = size([one for one in filters[group].withheld where one.from == self])
    if filters[group].pending != [] {
      emit Dropped(bodies: filters[group].pending, group, doubtful)
    }
    filters[group].withheld := []
    filters[group].pending := []
  }
}
