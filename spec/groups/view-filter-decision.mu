/// The part of `ViewFilter` that computes the outcome of an exchange. The outcome depends only on messages delivered in the ring's
/// total order, so all members reach the same one. A *dirty* process has state, and its *company* is the nodes that were with it in every
/// ring since its view. `at` identifies the exchange, and `named` is the node that an administrator or fencer chose to continue.

use totem/types: Stamp, ViewId, View, Memory
use groups/view-filter-messages: Outcome, Cause, later

part of ViewFilter {
  fn active(): set<Node> = { n for n, r in reports where r.standing == Active }

  fn clean(): set<Node> = { n for n, r in reports where r.standing == Clean }

  /// The part of a node: the dirty nodes with the same view and the same company.
  fn partOf(one: Node): set<Node> =
    { n for n in active() where reports[n].view == reports[one].view and reports[n].company == reports[one].company }

  /// The parts, each represented by its lowest node.
  fn parts(): set<Node> = { n for n in active() where n == min(partOf(n)) }

  /// The dirty nodes outside this node's part. The set is empty unless this node is dirty.
  fn foreign(): set<Node> = if self in active() then { n for n in active() where n not in partOf(self) } else {}

  /// The latest view that this part installed or was about to install.
  fn latest(part: Node): ViewId? {
    var found = idOf(part)
    for n in partOf(part) {
      if reports[n].memory is Some(m) and m.included and isLaterThan(m.view, found) {
        found := Some(m.view)
      }
    }
    return found
  }

  fn idOf(one: Node): ViewId? = match reports[one].view {
    None => None
    Some(v) => Some(v.id)
  }

  fn isLaterThan(id: ViewId, known: ViewId?): bool = match known {
    None => true
    Some(k) => later(id, k)
  }

  /// Whether a member remembers a later view than this part's latest, so that the group continued without the part.
  fn isBehind(part: Node): bool =
    exists r in values(reports):
      match r.memory {
        None => false
        Some(m) => isLaterThan(m.view, latest(part))
      }

  /// The parts that are not behind, and have a member whose every ring since its view was quorate.
  fn steadyParts(): set<Node> =
    { n for n in parts() where not isBehind(n) and exists m in partOf(n): reports[m].steady }

  /// The part that continues, if any. The size of a part never decides.
  fn winner(): Node? = match named {
    Some(n) => if n in active() then Some(min(partOf(n))) else None
    None =>
      if size(parts()) == 1 then first({ n for n in parts() where not isBehind(n) })
      else if size(steadyParts()) == 1 then first(steadyParts())
      else None
  }

  /// The absent members of the latest view that any member remembers. Unless quorum is unique, they may still be running it.
  fn missing(): set<Node> {
    var last: Memory? = None
    for r in values(reports) {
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
      Some(m) => m.members - keys(reports)
    }
  }

  /// The next generation of a lineage: one above all that any member has installed or stored.
  fn generation(lineage: Stamp): int {
    var most = 0
    for r in values(reports) {
      if r.memory is Some(m) and m.view.lineage == lineage { most := max(most, m.view.generation) }
      if r.view is Some(v) and v.id.lineage == lineage { most := max(most, v.id.generation) }
    }
    return most + 1
  }

  fn outcome(): Outcome {
    if exists r in values(reports): not r.quorate { return Waits(NoQuorum) }
    if active() + clean() == {} { return Waits(Nobody) }
    if not config.uniqueQuorum and named == None and missing() != {} { return Waits(Unfenced) }
    if active() == {} { return Goes(viewOf(at, {}, {})) }
    return match winner() {
      None => Waits(if size(parts()) == 1 then Behind else SeveralDirty)
      Some(part) => continueWith(part)
    }
  }

  /// The next view of the winning part. A named part that is behind starts a new lineage, since its next generation may be taken.
  fn continueWith(part: Node): Outcome = match reports[part].view {
    None => Waits(Nobody)
    Some(old) => Goes(viewOf(if isBehind(part) then at else old.id.lineage, partOf(part), old.members))
  }

  fn whyNot(): Cause =
    if named is Some(_) then WasNotNamed
    else if self in active() and isBehind(min(partOf(self))) then WasBehind
    else WasNotSteady

  fn viewOf(lineage: Stamp, continuing: set<Node>, old: map<Node, int>): View {
    let together = { n: r.incarnation for n, r in reports where n in continuing + clean() }
    return View(
      id: ViewId(lineage: lineage, generation: generation(lineage)),
      members: together,
      joined: clean(),
      left: { n for n, i in old where get(together, n) != Some(i) }
    )
  }
}
