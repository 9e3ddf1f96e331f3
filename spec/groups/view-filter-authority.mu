/// The part of `ViewFilter` that stores a decided view, and confirms that with `Ready`.
///
/// On a node with a CIB this waits until the partition may act (`AuthorityChanged`), and until the absent members of the previous view
/// are fenced. No member installs a view without the `Ready` of all, so one node that waits is enough. The view is not stored before,
/// because it would replace the only record of those members. An administrator's choice does not wait.
///
/// `Views3Fenced` (groups/models/view-filter-fencing) checks both conditions.

use totem/saves: AwaitSave, SaveEnded
use totem/types: Ring, View, Memory
use votequorum/messages: AuthorityChanged
use groups/view-filter-decision: missing
use groups/view-filter-messages: FilterSend, FencingDue
use groups/view-filter-state: Postponement, UnsavedView

part of ViewFilter {
  state {
    /// The ring on which this partition may act, if any.
    authorisedRing: Ring? = None
    /// The nodes that the controller is to fence, or `None` until it has said so on this ring.
    unfencedNodes: set<Node>? = None
  }

  on AuthorityChanged(ring, mayAct) {
    when config.hasCib else "quorum alone decides"
    authorisedRing := if mayAct then Some(ring) else None
    reviewPostponed()
  }
  on FencingDue(ring, nodes) {
    when config.hasCib and ring == filterRing else "no view of that ring waits"
    unfencedNodes := Some(nodes)
    reviewPostponed()
  }

  fn postponementOf(group: text, coming: View): Postponement? {
    if not config.hasCib { return None }
    let lost = missing(filters[group].exchange) + coming.left - ringNodes
    if config.awaitsFencing and lost meets (unfencedNodes ?? {}) - downNodes {
      return Some(ForFencing)
    }
    return if authorisedRing == Some(filterRing) and unfencedNodes != None then None else Some(ForAuthority)
  }

  routine storeWhenPermitted(group: text, coming: View) {
    let reason = postponementOf(group, coming)
    if reason == Some(ForFencing) and reason != filters[group].postponed {
      publish(group, Blocks(Unfenced))
    }
    filters[group].postponed := reason
    if reason == None { storeView(group, coming) }
  }
  routine reviewPostponed() {
    for group, f in filters {
      if f.stage is Storing(coming, _, _, _) and f.postponed != None {
        storeWhenPermitted(group, coming)
      }
    }
  }

  routine storeView(group: text, coming: View) {
    let at = filters[group].exchange.at
    let included = get(coming.members, self) == Some(filters[group].incarnation)
    remember(group, Memory(view: coming.id, members: keys(coming.members), included))
    if not config.uniqueQuorum { witnessedGroups := witnessedGroups + { group } }
    if config.awaitsSaves {
      unsavedViews := append(unsavedViews, UnsavedView(group, at))
      emit AwaitSave(owner: "ViewFilter", number: 0)
    } else {
      emit FilterSend(message: Ready(at), group)
    }
  }

  on SaveEnded(owner) {
    when owner == "ViewFilter" and unsavedViews != [] else "another machine waits for it"
    let saved = unsavedViews[0]
    unsavedViews := drop(unsavedViews, 1)
    when get(filters, saved.group) is Some(f) and f.exchange.at == saved.at else "another exchange has begun"
    emit FilterSend(message: Ready(saved.at), group: saved.group)
  }
}
