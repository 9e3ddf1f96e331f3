/// The outcome of an exchange of `ViewFilter`. It depends only on messages delivered in the ring's total order, so all members reach
/// the same one. A *dirty* process has state, and its *company* is the nodes that were with it in every ring since its view.

use totem/types: Stamp, ViewId, View, Memory, Report
use groups/view-filter-messages: Outcome, Cause, Departure, later

/// What has been delivered in one exchange.
type Exchange = {
  at: Stamp,
  reports: map<Node, Report> = {},
  // The node whose part an administrator has chosen to continue.
  named: Node? = None,
  // The absent nodes that were fenced or have shut down.
  down: set<Node> = {},
  // Those of `down` that cannot have installed a view of which the members do not know.
  witnessed: set<Node> = {}
}

fn active(x: Exchange): set<Node> = { n for n, r in x.reports where r.standing == Active }

fn clean(x: Exchange): set<Node> = { n for n, r in x.reports where r.standing == Clean }

/// The part of a node: the dirty nodes with the same view and the same company.
fn partOf(x: Exchange, one: Node): set<Node> {
  let reports = x.reports
  return {
    n
    for n in active(x)
    where reports[n].view == reports[one].view and reports[n].company == reports[one].company
  }
}

/// The parts, each represented by its lowest node.
fn parts(x: Exchange): set<Node> = { n for n in active(x) where n == min(partOf(x, n)) }

/// The dirty nodes outside the part of `node`. The set is empty unless that node is dirty.
fn foreignTo(x: Exchange, node: Node): set<Node> =
  if node in active(x) then { n for n in active(x) where n not in partOf(x, node) } else {}

/// The latest view that this part installed or was about to install.
fn latest(x: Exchange, part: Node): ViewId? {
  var found = idOf(x.reports[part].view)
  for n in partOf(x, part) {
    if x.reports[n].memory is Some(m) and m.included and isLaterThan(m.view, found) {
      found := Some(m.view)
    }
  }
  return found
}

fn idOf(view: View?): ViewId? = match view {
  None => None
  Some(v) => Some(v.id)
}

fn isLaterThan(id: ViewId, known: ViewId?): bool = match known {
  None => true
  Some(k) => later(id, k)
}

/// Whether a member remembers a later view than this part's latest, so that the group continued without the part.
fn isBehind(x: Exchange, part: Node): bool =
  exists r in values(x.reports):
    match r.memory {
      None => false
      Some(m) => isLaterThan(m.view, latest(x, part))
    }

/// The parts that are not behind, and have a member whose every ring since its view was quorate.
fn steadyParts(x: Exchange): set<Node> =
  { n for n in parts(x) where not isBehind(x, n) and exists m in partOf(x, n): x.reports[m].steady }

/// The part that continues, if any. The size of a part never decides.
fn winnerOf(x: Exchange): Node? = match x.named {
  Some(n) => if n in active(x) then Some(min(partOf(x, n))) else None
  None =>
    if size(parts(x)) == 1 then first({ n for n in parts(x) where not isBehind(x, n) })
    else if size(steadyParts(x)) == 1 then first(steadyParts(x))
    else None
}

/// The absent members of the latest view that any member remembers. Unless quorum is unique, they may still be running it.
fn missing(x: Exchange): set<Node> {
  var last: Memory? = None
  for r in values(x.reports) {
    if r.memory is Some(m)
      and match last {
        None => true
        Some(l) => later(m.view, l.view)
      } {
      last := Some(m)
    }
  }
  return match last {
    None => {}
    Some(m) => m.members - keys(x.reports)
  }
}

/// The next generation of a lineage: one above all that any member has installed or stored.
fn generation(x: Exchange, lineage: Stamp): int {
  var most = 0
  for r in values(x.reports) {
    if r.memory is Some(m) and m.view.lineage == lineage { most := max(most, m.view.generation) }
    if r.view is Some(v) and v.id.lineage == lineage { most := max(most, v.id.generation) }
  }
  return most + 1
}

fn outcomeOf(x: Exchange, uniqueQuorum: bool): Outcome {
  if exists r in values(x.reports): not r.quorate { return Waits(NoQuorum) }
  if active(x) + clean(x) == {} { return Waits(Nobody) }
  let rivals = if not uniqueQuorum and x.named == None then missing(x) else {}
  if not rivals subset x.down { return Waits(Unfenced) }
  if active(x) == {} { return Goes(viewOf(x, x.at, {}, {})) }
  // A fencing ends a rival, but does not undo the views that it installed while the members' daemons were down.
  if not rivals subset x.witnessed { return Waits(Behind) }
  return match winnerOf(x) {
    None => Waits(if size(parts(x)) == 1 then Behind else SeveralDirty)
    Some(part) => continueWith(x, part)
  }
}

/// The next view of the winning part. A named part that is behind starts a new lineage, since its next generation may be taken.
fn continueWith(x: Exchange, part: Node): Outcome = match x.reports[part].view {
  None => Waits(Nobody)
  Some(old) => Goes(viewOf(x, if isBehind(x, part) then x.at else old.id.lineage, partOf(x, part), old.members))
}

fn viewOf(x: Exchange, lineage: Stamp, continuing: set<Node>, old: map<Node, int>): View {
  let together = { n: r.incarnation for n, r in x.reports where n in continuing + clean(x) }
  return View(
    id: ViewId(lineage: lineage, generation: generation(x, lineage)),
    members: together,
    joined: clean(x),
    left: { n for n, i in old where get(together, n) != Some(i) }
  )
}

/// Why the processes in `left` are not in the view `coming`. `resigned` holds the nodes whose process has asked to leave.
fn departuresFrom(x: Exchange, coming: View, resigned: set<Node>): map<Node, Departure> =
  {
    n: if n in resigned then AskedToLeave
    else if n not in x.reports then NodeLost
    else if n in active(x) or x.reports[n].standing == Evicted then WasEvicted
    else ProcessEnded
    for n in coming.left
  }

/// Why the process of `node` is evicted, if it is.
fn whyNot(x: Exchange, node: Node): Cause =
  if node not in active(x) then WasNotSteady
  else if x.named is Some(_) then WasNotNamed
  else if isBehind(x, min(partOf(x, node))) then WasBehind
  else WasNotSteady

/// Whether a process that the view `coming` excludes must discard the state of its view `own`. A state gives way only to a later state
/// of its own lineage, or to an administrator's choice. Another lineage may have begun empty, only because its process came first.
fn mustDiscard(own: View?, coming: View, cause: Cause): bool = match own {
  None => true
  Some(v) => cause == WasNotNamed or v.id.lineage == coming.id.lineage
}

/// The dirty processes that the view `coming` excludes, and that keep their state.
fn supersededBy(x: Exchange, coming: View): set<Node> =
  { n for n in active(x) - keys(coming.members) where not mustDiscard(x.reports[n].view, coming, whyNot(x, n)) }

/// Whether an administrator may choose the process of `node`.
fn isEligible(x: Exchange, node: Node): bool = node in active(x) or node in clean(x) and active(x) == {}
